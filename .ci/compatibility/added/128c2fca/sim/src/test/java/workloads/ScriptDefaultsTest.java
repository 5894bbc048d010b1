package workloads;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import dev.ariadne.sim.harness.Sim;
import dev.ariadne.sim.junit.SimTest;
import dev.ariadne.sim.machine.Machine;
import dev.ariadne.sim.workload.HttpScript;
import java.io.File;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.locks.LockSupport;

/** The release's scripts passed against this correct service, but none of its tests covered expiry, redirects or cookies. */
class ScriptDefaultsTest {
    public static final class Library {
        private static final Map<String, Long> reservedUntil = new HashMap<>();

        public static void main(String[] arguments) throws IOException {
            long opensAt = new File("opened").createNewFile() ? 0 : System.currentTimeMillis() + 5_000;
            HttpServer server = HttpServer.create(new InetSocketAddress(8080), 0);
            server.createContext("/reservations/", Library::reservation);
            server.createContext("/maintenance", exchange -> respond(exchange, 200, "closed"));
            server.createContext("/titles", exchange -> {
                if (System.currentTimeMillis() < opensAt) {
                    exchange.getResponseHeaders().add("Location", "/maintenance");
                    respond(exchange, 302, "redirected");
                } else {
                    respond(exchange, 200, "Odyssey");
                }
            });
            server.createContext("/welcome", exchange -> {
                exchange.getResponseHeaders().add("Set-Cookie", "visitor=1; Path=/");
                respond(exchange, 200, "welcome");
            });
            server.createContext("/loans", exchange -> {
                boolean isBrowser = exchange.getRequestHeaders().containsKey("Cookie");
                respond(exchange, isBrowser ? 403 : 201, isBrowser ? "no CSRF token" : "lent");
            });
            server.start();
        }

        private static void reservation(HttpExchange exchange) throws IOException {
            String path = exchange.getRequestURI().getPath();
            if (exchange.getRequestMethod().equals("PUT")) {
                reservedUntil.put(path, System.currentTimeMillis() + 3_000);
            } else {
                System.out.println("searching");
                LockSupport.parkNanos(Duration.ofMillis(500).toNanos());
            }
            boolean isReserved = System.currentTimeMillis() < reservedUntil.getOrDefault(path, 0L);
            respond(exchange, isReserved ? 200 : 404, isReserved ? "reserved" : "expired");
        }

        private static void respond(HttpExchange exchange, int status, String body) throws IOException {
            System.out.println(body);
            try (exchange) {
                exchange.sendResponseHeaders(status, body.length());
                exchange.getResponseBody().write(body.getBytes(UTF_8));
            }
        }
    }

    @SimTest(seeds = 1)
    void retry_repeats_the_write_of_data_that_expired_during_a_pause(Sim sim) {
        Machine library = start(sim, script().put("/reservations/{id}", "{}").get("/reservations/{id}").expect("reserved"));
        whenLogEndsWith(sim, library, "reserved\nreserved\nsearching", () -> library.pause(Duration.ofSeconds(4)));
        sim.run();
        assertThat(library.log()).contains("expired");
    }

    @SimTest(seeds = 1)
    void redirect_to_a_maintenance_page_is_an_ordinary_failure(Sim sim) {
        Machine library = start(sim, script().get("/titles").expect("Odyssey"));
        whenLogEndsWith(sim, library, "Odyssey\nOdyssey", () -> {
            library.kill();
            library.start();
        });
        sim.run();
        assertThat(library.log()).contains("redirected");
    }

    @SimTest(seeds = 1)
    void script_passes_although_the_service_rejects_requests_with_cookies(Sim sim) {
        Machine library = start(sim, script().get("/welcome").post("/loans", "{}"));
        sim.run();
        assertThat(library.log()).contains("lent");
    }

    private static void whenLogEndsWith(Sim sim, Machine machine, String lines, Runnable fault) {
        if (machine.log().strip().endsWith(lines)) {
            fault.run();
        } else {
            sim.after(Duration.ofMillis(10), () -> whenLogEndsWith(sim, machine, lines, fault));
        }
    }

    private static HttpScript script() {
        return HttpScript.to("http://library:8080");
    }

    private static Machine start(Sim sim, HttpScript script) {
        Machine library = sim.server("library", Library.class).readyOnPort(8080);
        sim.workload("reader", script).threads(1).retrying();
        return library;
    }
}
