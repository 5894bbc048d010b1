package workloads;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.base.Throwables;
import com.google.common.primitives.Bytes;
import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import dev.ariadne.sim.harness.Sim;
import dev.ariadne.sim.junit.OnMachine;
import dev.ariadne.sim.junit.SimTest;
import dev.ariadne.sim.workload.HttpScript;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.URLEncoder;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Base64;
import java.util.HexFormat;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIf;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.opentest4j.TestAbortedException;
import searching.Launches;

class SecretsInReportsTest {
    private static final Launches SAMPLES = new Launches(Samples.class);

    /** Matches the first and the last characters of each secret. */
    private static final String FRAGMENT = "Zq81-\\w|b52n9R|Ym9iOlpx|5a7138312d";

    /** The pages show source lines, so these contain no secret. */
    static String secret(String kind) {
        return "Zq" + "81-" + kind + "-Vb52" + "n9Rw";
    }

    @EnabledIf(Launches.IS_LAUNCHED)
    static class Samples {
        private static void serve(Sim sim) {
            sim.server("shop", () -> {
                        HttpServer server = HttpServer.create(new InetSocketAddress(80), 0);
                        server.createContext("/", Samples::handle);
                        server.start();
                    })
                    .environment("DB_PASSWORD", secret("variable"))
                    .environment("REGION", secret("région/+"))
                    .property("webhook", "https://hooks.test/services/" + secret("hook"))
                    .readyOnPort(80);
        }

        /** Repeats every value that it receives, without its name. */
        private static void handle(HttpExchange exchange) throws IOException {
            String request = new String(exchange.getRequestBody().readAllBytes(), UTF_8);
            String values = (exchange.getRequestHeaders().values() + " " + exchange.getRequestURI() + " " + request)
                    .replaceAll("\\w+=|\"\\w+\":|Bearer |Basic ", " ");
            System.out.println(values + System.getenv("DB_PASSWORD"));
            boolean isLogin = exchange.getRequestURI().getPath().equals("/login");
            byte[] body = (isLogin
                            ? "{\"data\":\"" + secret("saved") + "\",\"refresh_token\":\"" + secret("refresh") + "\"}"
                            : values)
                    .getBytes(UTF_8);
            exchange.getResponseHeaders().add("Set-Cookie", "id=" + secret("cookie") + "; Path=/");
            exchange.sendResponseHeaders(200, body.length);
            exchange.getResponseBody().write(body);
            exchange.close();
        }

        @SimTest(seeds = 1)
        void script(Sim sim) {
            serve(sim);
            String basic = Base64.getEncoder().encodeToString(("bob:" + secret("basic")).getBytes(UTF_8));
            HttpScript script = HttpScript.to("http://shop")
                    .post("/login", "{\"user\":\"bob\",\"password\":\"" + secret("j\\\"s<on") + "\"}")
                    .saveJson("token", "/data")
                    .post("/login", "user=bob&password=" + secret("f%26rm"))
                    .withHeader("Content-Type", "application/x-www-form-urlencoded")
                    .get("/orders/{id}?api_key=" + secret("query"))
                    .withHeader("Authorization", "Bearer {token}")
                    .withHeader("Proxy-Authorization", "Basic " + basic)
                    .withHeader("X-Api-Key", secret("key" + "x7".repeat(150)))
                    .expect("planted failure");
            sim.workload("user", script).threads(1);
            sim.run();
        }

        /** No name suggests that these values are secrets. */
        @SimTest(seeds = 1)
        void settings(Sim sim) {
            serve(sim);
            System.setProperty("outer", secret("outer"));
            sim.client("user", () -> {
                        System.setProperty("inner", secret("inner"));
                        String all = String.join(
                                " ", secret("inner"), secret("outer"), System.getenv("OWN"), secret("région/+"));
                        System.clearProperty("inner");
                        System.getProperties().put("loaded", secret("loaded"));
                        System.out.println(secret("loaded"));
                        byte[] bytes = all.getBytes(UTF_8);
                        System.out.println(HexFormat.of().formatHex(bytes));
                        Files.write(Path.of("/tmp/copy"), Bytes.concat(new byte[91], bytes, new byte[91]));
                        URI.create("http://shop/services/" + secret("hook") + "?q=" + URLEncoder.encode(all, UTF_8))
                                .toURL()
                                .openStream()
                                .close();
                        throw new AssertionError("planted failure " + all.repeat(20), new IOException(all));
                    })
                    .environment("OWN", secret("own variable"));
            try {
                sim.run();
            } finally {
                System.clearProperty("outer");
            }
        }

        @Test
        @OnMachine
        void assumption() {
            System.setProperty("skipped", secret("skipped"));
            Assumptions.abort("not with " + secret("skipped"));
        }

        @SimTest(seeds = 2)
        void own_client(Sim sim) {
            serve(sim);
            sim.client("user", () -> {
                HttpRequest request = HttpRequest.newBuilder(URI.create("http://shop/orders"))
                        .header("Authorization", "Bearer " + secret("own"))
                        .build();
                String body = HttpClient.newHttpClient()
                        .send(request, HttpResponse.BodyHandlers.ofString())
                        .body();
                throw new IllegalStateException("planted failure", new IOException(body));
            });
            sim.run();
        }
    }

    @Test
    void reason_for_an_aborted_test_has_no_secret() {
        assertThat(SAMPLES.exceptions("assumption"))
                .singleElement()
                .isInstanceOf(TestAbortedException.class)
                .satisfies(thrown -> assertThat(Throwables.getStackTraceAsString(thrown))
                        .contains("not with ***skipped***")
                        .doesNotContainPattern(FRAGMENT));
    }

    @ParameterizedTest
    @ValueSource(strings = {"script", "own_client", "settings"})
    void no_output_has_a_credential(String sample, @TempDir Path results) throws IOException {
        Map<String, String> outputs = new TreeMap<>();
        ByteArrayOutputStream console = new ByteArrayOutputStream();
        PrintStream out = System.out;
        System.setOut(new PrintStream(console, true, UTF_8));
        try {
            SAMPLES.exceptions(sample, "shrink=0", "results=" + results, "progress=" + results)
                    .forEach(thrown -> outputs.put("exception", Throwables.getStackTraceAsString(thrown)));
        } finally {
            System.setOut(out);
        }
        outputs.put("console", console.toString(UTF_8));
        Path folder = Path.of("target/sim/SecretsInReportsTest$Samples." + sample);
        try (Stream<Path> own = Files.walk(folder);
                Stream<Path> copies = Files.walk(results)) {
            for (Path file :
                    Stream.concat(own, copies).filter(Files::isRegularFile).toList()) {
                outputs.put(file.getFileName().toString(), Files.readString(file, ISO_8859_1));
            }
        }

        assertThat(outputs.get("exception")).contains("planted failure", "***");
        assertThat(String.join(" ", outputs.keySet())).contains(".html", ".trace", ".perfetto.json", ".log", ".tsv");
        outputs.forEach((name, text) -> assertThat(text.lines())
                .as(name)
                .filteredOn(line -> line.matches("(?s).*(" + FRAGMENT + ").*"))
                .isEmpty());
    }
}
