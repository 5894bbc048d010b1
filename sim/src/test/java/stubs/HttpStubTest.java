package stubs;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.ariadne.sim.harness.Sim;
import dev.ariadne.sim.harness.Simulator;
import dev.ariadne.sim.junit.SimTest;
import dev.ariadne.sim.stub.HttpStub;
import java.io.IOException;
import java.io.OutputStream;
import java.net.HttpURLConnection;
import java.net.URI;
import java.util.List;
import java.util.Map;
import java.util.zip.GZIPOutputStream;

class HttpStubTest {
    static String send(String method, String path, String key) throws IOException {
        var connection =
                (HttpURLConnection) URI.create("http://provider" + path).toURL().openConnection();
        connection.setConnectTimeout(1000);
        connection.setReadTimeout(1000);
        connection.setRequestMethod(method);
        connection.setRequestProperty("Key", key);
        try {
            int status = connection.getResponseCode();
            return status >= 400
                    ? "" + status
                    : new String(connection.getInputStream().readAllBytes(), UTF_8);
        } finally {
            connection.disconnect();
        }
    }

    private static List<Map<String, String>> rows(Sim sim) {
        return Simulator.of(sim)
                .effects()
                .stores
                .get("provider")
                .tables()
                .get(0)
                .rows();
    }

    @SimTest(seeds = 1)
    void repeated_key_has_one_effect_even_after_a_crash(Sim sim) {
        HttpStub provider = HttpStub.on(sim, "provider")
                .respond("POST", "/cards/*/charges", 201, "{uuid}")
                .respond("GET", "/*", 200, "up")
                .deduplicatingBy("key");
        String first = sim.call(() -> send("POST", "/cards/1/charges?n=1", "a"));
        provider.machine().powerOff();
        provider.machine().start();
        assertThat(sim.call(() -> List.of(
                        send("POST", "/cards/1/charges?n=1", "a"),
                        send("GET", "/health", "b"),
                        send("POST", "/other", "c"))))
                .containsExactly(first, "up", "404");
        assertThat(rows(sim))
                .containsExactly(
                        Map.of("method", "POST", "path", "/cards/1/charges?n=1", "body", "", "response", first));
        assertThat(sim.warnings())
                .contains("The stub provider returned 404 for POST /other. Declare a response with respond().");
        assertThat(sim.call(() -> send("POST", "/cards/1/charges?n=1", "b")))
                .hasSize(36)
                .isNotEqualTo(first);
    }

    @SimTest(seeds = 1)
    void stub_sends_headers_and_records_requests_without_effects(Sim sim) {
        HttpStub provider = HttpStub.on(sim, "provider")
                .respond("POST", "/token", 200, "ok")
                .withoutEffects()
                .respond("POST", "/charges", 201, "{uuid}")
                .withHeader("Location", "/charges/{uuid}")
                .withHeader("content-type", "text/xml");
        List<String> response = sim.call(() -> {
            send("POST", "/token?scope=all", "a");
            var connection = (HttpURLConnection)
                    URI.create("http://provider/charges").toURL().openConnection();
            connection.setDoOutput(true);
            try (OutputStream out = new GZIPOutputStream(connection.getOutputStream())) {
                out.write("amount=5".getBytes(UTF_8));
            }
            String id = new String(connection.getInputStream().readAllBytes(), UTF_8);
            return List.of(connection.getHeaderField("Location").replace(id, "ID"), connection.getContentType());
        });
        assertThat(response).containsExactly("/charges/ID", "text/xml");
        assertThat(provider.requests())
                .map(each ->
                        each.method() + " " + each.path() + " " + each.headers().get("KEY") + " " + each.body())
                .containsExactly("POST /token?scope=all a ", "POST /charges null amount=5");
        assertThat(rows(sim)).map(row -> row.get("body")).containsExactly("amount=5");
    }

    @SimTest(seeds = 1)
    void error_after_acting_keeps_the_effect(Sim sim) {
        HttpStub provider = HttpStub.on(sim, "provider").respond("POST", "/*", 200, "ok");
        provider.errorAfterActing().begin(() -> {});
        assertThat(sim.call(() -> List.of(send("POST", "/a", ""), send("POST", "/a", ""))))
                .contains("503");
        assertThat(rows(sim)).hasSize(2);
        provider.idempotent();
        sim.call(() -> send("POST", "/b", "") + send("POST", "/b", ""));
        assertThat(rows(sim)).hasSize(3);
    }
}
