package workloads;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import dev.ariadne.sim.effects.Table;
import dev.ariadne.sim.harness.Sim;
import dev.ariadne.sim.junit.SimTest;
import dev.ariadne.sim.workload.HttpScript;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.Executors;
import java.util.concurrent.locks.LockSupport;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIf;
import searching.Launches;

/** Races the requests of a service whose rows stay right, although its clients see something else. */
@Tag("live")
@Tag("rotated")
class ClientViewRacesTest {
    private static final Launches SAMPLES = new Launches(Samples.class);

    /** Each request is right by itself, so the service is correct if it has one thread. */
    static final class Documents {
        private final Map<String, String> titles = new ConcurrentSkipListMap<>();
        private final Map<String, String> cache = new ConcurrentHashMap<>();

        void serve(int threads) throws Exception {
            HttpServer server = HttpServer.create(new InetSocketAddress(8080), 0);
            server.setExecutor(Executors.newFixedThreadPool(threads));
            server.createContext("/", this::handle);
            server.start();
            Thread.sleep(Long.MAX_VALUE);
        }

        /** A GET fills the cache, a PUT evicts it before its write, and a POST sets the title only if there is none. */
        private void handle(HttpExchange exchange) throws IOException {
            String id = exchange.getRequestURI().getPath();
            String title = exchange.getRequestURI().getQuery();
            String method = exchange.getRequestMethod();
            if (method.equals("GET")) {
                respond(exchange, 200, cache.computeIfAbsent(id, any -> titles.getOrDefault(id, "none")));
            } else if (method.equals("POST") && titles.containsKey(id)) {
                respond(exchange, 412, "taken");
            } else {
                cache.remove(id);
                LockSupport.parkNanos(20_000_000);
                titles.put(id, title);
                respond(exchange, 200, "stored");
            }
        }

        private static void respond(HttpExchange exchange, int status, String text) throws IOException {
            byte[] body = text.getBytes(StandardCharsets.UTF_8);
            exchange.sendResponseHeaders(status, body.length);
            exchange.getResponseBody().write(body);
            exchange.close();
        }

        List<Table> tables() {
            return List.of(Table.of(
                    "document",
                    titles.entrySet().stream()
                            .map(each -> Map.of("name", each.getKey(), "title", each.getValue()))
                            .toList()));
        }
    }

    @EnabledIf(Launches.IS_LAUNCHED)
    static class Samples {
        private static HttpScript claims() {
            return HttpScript.to("http://app:8080")
                    .post("/{id}?red", "")
                    .expectStatus(200, 412)
                    .post("/{id}?blue", "")
                    .expectStatus(200, 412);
        }

        private static void run(Sim sim, int threads, HttpScript script) {
            Documents documents = new Documents();
            sim.server("app", () -> documents.serve(threads)).readyOnPort(8080);
            sim.workload("user", script)
                    .threads(1)
                    .recoveringWithin(Duration.ofSeconds(30))
                    .checkingEffects()
                    .observing(documents::tables);
            sim.run();
        }

        @SimTest(seeds = 1)
        void early_eviction(Sim sim) {
            run(sim, 2, HttpScript.to("http://app:8080").put("/{id}?red", "").get("/{id}"));
        }

        @SimTest(seeds = 1)
        void two_claims(Sim sim) {
            run(sim, 2, claims());
        }

        @SimTest(seeds = 1, strict = true)
        void one_thread(Sim sim) {

            run(sim, 1, claims().put("/{id}?green", "").get("/{id}"));
        }
    }

    @Test
    void read_that_fills_a_cache_during_a_write_fails() {
        assertThat(SAMPLES.report("early_eviction", "failures=1", "shrink=0"))
                .contains("GET /{id} contradicts the rows after a race of PUT /{id}?red");
    }

    @Test
    void two_successes_that_exclude_each_other_fail_although_the_script_accepts_both_statuses() {
        assertThat(SAMPLES.report("two_claims", "failures=1", "shrink=0"))
                .contains("A race of POST /{id}?red and POST /{id}?blue had statuses that no serial order has");
    }

    @Test
    void service_that_serializes_its_requests_passes() {
        assertThat(SAMPLES.failures("one_thread")).isEmpty();
    }
}
