package workloads;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import dev.ariadne.sim.effects.Table;
import dev.ariadne.sim.engine.run.OutputFolder;
import dev.ariadne.sim.harness.Sim;
import dev.ariadne.sim.junit.SimTest;
import dev.ariadne.sim.nemesis.FaultKind;
import dev.ariadne.sim.nemesis.Faults;
import dev.ariadne.sim.workload.HttpScript;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.Executors;
import java.util.concurrent.locks.LockSupport;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.condition.EnabledIf;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import searching.Launches;

/** Each sample has wrong data that version 0.7.0 reported under another ID. The entries that it wrote must still accept that data. */
@Tag("live")
class FormerDataFindingsTest {
    private static final Launches SAMPLES = new Launches(Samples.class);

    /** Version 0.7.0 wrote these entries. Their IDs depend on the statement that declares the script. */
    private static final Path ENTRIES = Path.of("src/test/resources/workloads/accepted-data-0.7.0.txt");

    enum Bug {
        VERSION,
        TOKEN,
        STATUS,
        SHORT_CHARGE,
        FURTHER_DATABASE,
        NUMBER,
        RESTART
    }

    /** Checks whether an order exists, and stores it later. The second of two racing copies then shows the bug. */
    static final class Shop {
        private final Bug bug;
        private final Map<String, Map<String, Object>> orders = new TreeMap<>();
        private final List<Map<String, Object>> charges = new ArrayList<>();
        private int requests;

        Shop(Bug bug) {
            this.bug = bug;
        }

        void serve() throws IOException {
            if (bug == Bug.RESTART) {
                orders.values().forEach(order -> order.put("status", "NEW"));
            }
            HttpServer server = HttpServer.create(new InetSocketAddress(8080), 0);
            server.setExecutor(Executors.newFixedThreadPool(2));
            server.createContext("/", this::handle);
            server.start();
        }

        private void handle(HttpExchange exchange) throws IOException {
            String id = exchange.getRequestURI().getPath();
            String response = exchange.getRequestMethod().equals("GET") ? show(id) : place(id);
            byte[] body = response.substring(3).getBytes(UTF_8);
            exchange.sendResponseHeaders(Integer.parseInt(response.substring(0, 3)), body.length);
            exchange.getResponseBody().write(body);
            exchange.close();
        }

        private synchronized String show(String id) {
            return orders.containsKey(id) ? "200{\"version\": " + orders.get(id).get("version") + "}" : "404{}";
        }

        private String place(String id) {
            if (show(id).startsWith("200")) {
                return "409{}";
            }
            LockSupport.parkNanos(20_000_000);
            return store(id);
        }

        private synchronized String store(String id) {
            if (!orders.containsKey(id)) {
                int revision = bug == Bug.NUMBER ? orders.size() : 0;
                orders.put(id, new HashMap<>(Map.of("name", id, "status", "PAID", "version", 1, "revision", revision)));
                charges.add(Map.of("name", id, "cents", 500));
                return bug == Bug.TOKEN ? token() : "201{}";
            }
            switch (bug) {
                case VERSION -> orders.get(id).put("version", 2);
                case NUMBER -> orders.get(id).put("revision", 20);
                case SHORT_CHARGE, FURTHER_DATABASE -> charges.add(Map.of("name", id, "cents", 5));
                default -> {}
            }
            return bug == Bug.TOKEN ? token() : bug == Bug.STATUS ? "200{}" : "409{}";
        }

        private String token() {
            return "201{\"token\": " + ++requests + "}";
        }

        List<Table> tables() {
            return List.of(
                    Table.of("orders", List.copyOf(orders.values())).withKey("name"),
                    bug == Bug.FURTHER_DATABASE
                            ? Table.of("billing.charge", charges).withOrigin(Table.Origin.FURTHER_DATABASE)
                            : Table.of("charge", charges));
        }
    }

    @EnabledIf(Launches.IS_LAUNCHED)
    static class Samples {
        private static void run(Sim sim, Bug bug) {
            Shop shop = new Shop(bug);
            sim.server("shop", shop::serve).readyOnPort(8080);
            HttpScript script =
                    HttpScript.to("http://shop:8080").put("/{id}", "").get("/{id}");
            sim.workload("user", script)
                    .threads(1)
                    .recoveringWithin(Duration.ofSeconds(30))
                    .checkingEffects()
                    .observing(shop::tables);
            if (bug == Bug.RESTART) {
                sim.run(Faults.of(FaultKind.KILL).during(Duration.ofSeconds(2)));
            } else {
                sim.run();
            }
        }

        @SimTest(seeds = 1, sweep = false)
        void version(Sim sim) {
            run(sim, Bug.VERSION);
        }

        @SimTest(seeds = 1, sweep = false)
        void token(Sim sim) {
            run(sim, Bug.TOKEN);
        }

        @SimTest(seeds = 1, sweep = false)
        void status(Sim sim) {
            run(sim, Bug.STATUS);
        }

        @SimTest(seeds = 1, sweep = false)
        void short_charge(Sim sim) {
            run(sim, Bug.SHORT_CHARGE);
        }

        @SimTest(seeds = 1, sweep = false)
        void further_database(Sim sim) {
            run(sim, Bug.FURTHER_DATABASE);
        }

        @SimTest(seeds = 1, sweep = false)
        void number(Sim sim) {
            run(sim, Bug.NUMBER);
        }

        @SimTest(seeds = 1, sweep = false)
        void restart(Sim sim) {
            run(sim, Bug.RESTART);
        }
    }

    @ParameterizedTest
    @CsvSource({
        "version, left wrong values in orders",
        "token, succeeded with different responses",
        "status, 'returned 200, but without faults and races'",
        "short_charge, left extra rows in charge",
        "further_database, left extra rows in billing.charge",
        "number, left wrong values in orders",
        "restart, A restart changes orders.status in existing rows"
    })
    void old_entry_still_accepts_its_finding(String sample, String finding, @TempDir Path top) throws IOException {
        // A scope names the test's module relative to the folder of the file.
        String scope = new OutputFolder("any").inPackage("workloads", top).scope();
        Files.writeString(
                top.resolve("ariadne-accepted.txt"), Files.readString(ENTRIES).replace("in=workloads", "in=" + scope));

        assertThat(SAMPLES.failures(sample, "shrink=0", "top=" + top)).isEmpty();
        assertThat(SAMPLES.summary(sample)).containsSubsequence("accepted", "Wrong data", finding);
    }
}
