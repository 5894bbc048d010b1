package defaults;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import dev.ariadne.sim.effects.Table;
import dev.ariadne.sim.harness.Sim;
import dev.ariadne.sim.junit.SimTest;
import dev.ariadne.sim.nemesis.Faults;
import dev.ariadne.sim.stub.HttpStub;
import dev.ariadne.sim.workload.HttpScript;
import dev.ariadne.sim.workload.Workload;
import java.io.IOException;
import java.net.HttpURLConnection;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.http.HttpRequest;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executors;
import java.util.concurrent.locks.LockSupport;

/** These scripts follow the release's manual, and their service is correct. Later versions compare responses, read forms and replace cookies. */
class ResponsesTest {
    /** Prints each write, so that the test can observe the data. */
    public static final class Wiki {
        private static final Map<String, String> pages = new ConcurrentHashMap<>();
        private static final Map<String, Cached> cache = new ConcurrentHashMap<>();

        private record Cached(String text, long expiry) {}

        public static void main(String[] arguments) throws IOException {
            HttpServer server = HttpServer.create(new InetSocketAddress(8080), 0);
            server.setExecutor(Executors.newFixedThreadPool(2));
            server.createContext("/pages/", Wiki::page);
            server.createContext("/orders/", Wiki::order);
            server.createContext("/session", call -> {
                call.getResponseHeaders().add("Set-Cookie", "user=ada");
                respond(call, 200, "welcome");
            });
            server.createContext("/greeting", call -> {
                String cookies = String.valueOf(call.getRequestHeaders().getFirst("Cookie"));
                String name = cookies.contains("user=ada") ? "Ada" : "guest";
                respond(call, 200, (cookies.contains("language=de") ? "Hallo " : "Hello ") + name);
            });
            server.start();
        }

        /** The last write wins, and its status says whether the page existed when the request arrived. A read is up to five minutes old. */
        private static void page(HttpExchange call) throws IOException {
            String name = call.getRequestURI().getPath();
            if (call.getRequestMethod().equals("PUT")) {
                String text = new String(call.getRequestBody().readAllBytes(), UTF_8);
                boolean isNew = !pages.containsKey(name);
                LockSupport.parkNanos(1_000_000);
                save(name, text);
                cache.remove(name);
                respond(call, isNew ? 201 : 200, "saved");
                return;
            }
            Cached cached = cache.get(name);
            if (cached == null || cached.expiry < System.currentTimeMillis()) {
                cached = new Cached(pages.getOrDefault(name, "empty"), System.currentTimeMillis() + 300_000);
                LockSupport.parkNanos(5_000_000);
                cache.put(name, cached);
            }
            respond(call, 200, cached.text + " (request at " + System.nanoTime() + ")");
        }

        /** If the charge fails, the service refunds it in the provider's format, and cancels the order. */
        private static synchronized void order(HttpExchange call) throws IOException {
            String name = call.getRequestURI().getPath();
            if (!pages.containsKey(name)) {
                boolean isPaid = post("/charges", "order=" + name + "&amount=19.9&time=" + System.nanoTime());
                while (!isPaid && !post("/refunds", "order=" + name + "&fee=1&refund%5Bamount%5D=-19.90")) {
                    LockSupport.parkNanos(100_000_000);
                }
                save(name, isPaid ? "PAID" : "CANCELLED");
            }
            respond(call, pages.get(name).equals("PAID") ? 200 : 503, pages.get(name));
        }

        private static boolean post(String path, String form) throws IOException {
            var request = (HttpURLConnection)
                    URI.create("http://provider" + path).toURL().openConnection();
            request.setDoOutput(true);
            request.getOutputStream().write(form.getBytes(UTF_8));
            boolean hasSucceeded = request.getResponseCode() == 201;
            request.disconnect();
            return hasSucceeded;
        }

        private static synchronized void save(String name, String text) {
            pages.put(name, text);
            System.out.println(name + " " + text);
        }

        private static void respond(HttpExchange call, int status, String body) throws IOException {
            try (call) {
                call.sendResponseHeaders(status, body.length());
                call.getResponseBody().write(body.getBytes(UTF_8));
            }
        }
    }

    private final HttpScript script = HttpScript.to("http://wiki:8080");

    /** The release's manual excuses a misleading response with right data. */
    @SimTest(seeds = 1)
    void two_racing_writes_both_report_a_new_page(Sim sim) {
        check(sim, script.put("/pages/{id}", "draft").put("/pages/{id}", "final"));
        sim.run();
    }

    @SimTest(seeds = 1)
    void cached_page_expires_within_the_recovery_limit(Sim sim) {
        check(sim, script.put("/pages/{id}", "draft").get("/pages/{id}"));
        sim.run();
    }

    @SimTest(seeds = 2, sweep = false)
    void refund_in_a_form_has_other_members_than_its_charge(Sim sim) {
        HttpStub provider = HttpStub.on(sim, "provider")
                .respond("POST", "/*", 201, "{}")
                .idempotent();
        check(sim, script.put("/orders/{id}", "{}"));
        sim.run(Faults.of().during(Duration.ofSeconds(3)).plus(provider.errorAfterActing()));
    }

    @SimTest(seeds = 1, strict = true)
    void cookie_of_one_request_adds_to_the_session(Sim sim) {
        sim.server("wiki", Wiki.class).readyOnPort(8080);
        script.post("/session", "{}")
                .get("/greeting")
                .withHeader("Cookie", "language=de")
                .expect("Hallo Ada");
        Workload load = sim.workload("user", script).threads(1);
        sim.run();
        assertThat(load.acknowledged()).isNotEmpty();
    }

    @SimTest(seeds = 1)
    void cookie_of_a_final_request_adds_to_the_session(Sim sim) {
        sim.server("wiki", Wiki.class).readyOnPort(8080);
        script.post("/session", "{}")
                .afterRecovery()
                .get("/greeting")
                .withHeader("Cookie", "language=de")
                .expect("Hallo Ada");
        sim.workload("user", script).threads(1);
        sim.run();
    }

    @SimTest(seeds = 1)
    void other_clients_still_reject_restricted_headers(Sim sim) {
        sim.server("wiki", Wiki.class).readyOnPort(8080);
        sim.workload("user", script.get("/greeting").withHeader("X-Forwarded-Host", "wiki.example"));
        sim.workload(
                "browser",
                id -> assertThatIllegalArgumentException()
                        .isThrownBy(() -> HttpRequest.newBuilder().header("Host", "wiki.example")));
        sim.run();
    }

    private static void check(Sim sim, HttpScript requests) {
        Map<String, Map<String, String>> rows = new LinkedHashMap<>();
        sim.server("wiki", Wiki.class).readyOnPort(8080).onPrint(line -> {
            String[] parts = line.strip().split(" ");
            rows.put(parts[0], Map.of("name", parts[0], "status", parts[1]));
        });
        sim.workload("user", requests)
                .threads(1)
                .checkingEffects()
                .observing(() -> List.of(Table.of("page", List.copyOf(rows.values()))));
    }
}
