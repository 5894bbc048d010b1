package stubs;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.ariadne.sim.harness.Sim;
import dev.ariadne.sim.harness.Simulator;
import dev.ariadne.sim.junit.SimTest;
import dev.ariadne.sim.stub.HttpStub;
import java.io.IOException;
import java.net.HttpURLConnection;
import java.net.URI;
import java.util.List;
import java.util.Map;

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
        return Simulator.of(sim).stores().get("provider").tables().get(0).rows();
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
