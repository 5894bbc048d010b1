package searching;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;
import static org.junit.jupiter.api.Assertions.assertEquals;

import com.sun.net.httpserver.HttpServer;
import dev.ariadne.sim.check.GenericCheck;
import dev.ariadne.sim.effects.Table;
import dev.ariadne.sim.harness.Sim;
import dev.ariadne.sim.junit.SimTest;
import dev.ariadne.sim.nemesis.FaultKind;
import dev.ariadne.sim.nemesis.Faults;
import dev.ariadne.sim.workload.HttpScript;
import java.io.IOException;
import java.io.OutputStream;
import java.math.BigDecimal;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.condition.EnabledIf;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Each sample has two different bugs that fail the same check. A team that has accepted one of them must still notice the other one.
 * {@code FindingIdTest} has the pairs that need no agent.
 */
@Tag("live")
@Tag("rotated")
class EvidencePairsTest {
    private static final String IS_NEW = "pairs.new";
    private static final Launches SAMPLES = new Launches(Samples.class);

    /** Seeds 1 and 11 of a sample have no bug, because one seed of each job must reach the end of the test. */
    @EnabledIf(Launches.IS_LAUNCHED)
    static class Samples {
        private final boolean isNew = Boolean.getBoolean(IS_NEW);

        private <T> T result(Sim sim, T correct, T ofKnownBug, T ofNewBug) {
            return sim.seed() % 10 == 1 ? correct : isNew ? ofNewBug : ofKnownBug;
        }

        private static void run(Sim sim) {
            sim.client("app", () -> {});
            sim.run();
        }

        /** @param replies maps a path to the status, followed by the body */
        private static void serve(Sim sim, UnaryOperator<String> replies) {
            sim.server("shop", () -> {
                        HttpServer server = HttpServer.create(new InetSocketAddress(80), 0);
                        server.createContext("/", exchange -> {
                            String reply =
                                    replies.apply(exchange.getRequestURI().getPath());
                            byte[] body = reply.substring(3).getBytes(StandardCharsets.UTF_8);
                            exchange.sendResponseHeaders(Integer.parseInt(reply.substring(0, 3)), body.length);
                            exchange.getResponseBody().write(body);
                            exchange.close();
                        });
                        server.start();
                    })
                    .readyOnPort(80);
        }

        private static HttpScript finalRead() {
            return HttpScript.to("http://shop")
                    .put("/orders/{id}", "{}")
                    .afterRecovery()
                    .get("/stored/{id}");
        }

        @SimTest(seeds = 2)
        void lost_or_doubled_deposit(Sim sim) {
            run(sim);
            BigDecimal deposit = BigDecimal.valueOf(105 * sim.seed(), 1);
            assertEquals(deposit, result(sim, deposit, BigDecimal.ZERO, deposit.add(deposit)));
        }

        @SimTest(seeds = 2)
        void total_too_low_or_too_high(Sim sim) {
            run(sim);
            assertThat(result(sim, 100.0, 99.0 - sim.seed(), 101.0 + sim.seed()))
                    .isCloseTo(100, within(0.01));
        }

        @SimTest(seeds = 2)
        void order_listed_never_or_twice(Sim sim) {
            int copies = result(sim, 1, 0, 2);
            serve(sim, path -> "200[" + ("\"" + path + "\" ").repeat(copies) + "]");
            sim.workload("app", finalRead().expectCount("{id}", 1)).threads(1);
            sim.run();
        }

        @SimTest(seeds = 2)
        void order_unpaid_or_refunded(Sim sim) {
            String state = result(sim, "paid", "open", "refunded");
            serve(sim, path -> "200{\"state\": \"" + state + "\"}");
            sim.workload("app", finalRead().expectJson("/state", "paid")).threads(1);
            sim.run();
        }

        @SimTest(seeds = 2)
        void one_or_another_endpoint_stays_down(Sim sim) {
            String broken = result(sim, "/none", "/cart", "/prices");
            serve(sim, path -> path.startsWith(broken) && !path.matches(".*-[1-3]") ? "503busy" : "200ok");
            sim.workload("app", HttpScript.to("http://shop").get("/cart/{id}").get("/prices/{id}"))
                    .threads(1)
                    .recoveringWithin(Duration.ofSeconds(30));
            sim.run();
        }

        @SimTest(seeds = 1)
        void race_corrupts_one_or_another_column(Sim sim) {
            Map<String, Map<String, String>> rows = new ConcurrentSkipListMap<>();
            sim.workload("app", id -> {
                        if (!rows.containsKey(id)) {
                            Thread.sleep(1);
                            boolean isSecond = rows.containsKey(id);
                            String quantity = isSecond && !isNew ? "2" : "1";
                            String cents = isSecond && isNew ? "1000" : "500";
                            rows.put(id, new TreeMap<>(Map.of("name", id, "quantity", quantity, "cents", cents)));
                        }
                    })
                    .threads(1)
                    .checkingEffects()
                    .observing(() -> List.of(Table.of("item", List.copyOf(rows.values()))));
            sim.run();
        }

        @SimTest(seeds = 1)
        void race_adds_a_short_or_a_doubled_charge(Sim sim) {
            List<Map<String, String>> rows = new CopyOnWriteArrayList<>();
            sim.workload("app", id -> {
                        Map<String, String> charge = Map.of("name", id, "cents", "500");
                        if (!rows.contains(charge)) {
                            Thread.sleep(1);
                            synchronized (rows) {
                                rows.add(
                                        rows.contains(charge)
                                                ? Map.of("name", id, "cents", isNew ? "1000" : "5")
                                                : charge);
                            }
                        }
                    })
                    .threads(1)
                    .checkingEffects()
                    .observing(() -> List.of(Table.of("charge", rows)));
            sim.run();
        }

        @SimTest(seeds = 2)
        @SuppressWarnings({"ModifiedButNotUsed", "AddressSelection"}) // the list keeps the leaked files reachable
        void one_or_another_file_leaks(Sim sim) {
            String leaked = result(sim, "", "journal", "export");
            sim.failOn(GenericCheck.LEAK);
            List<OutputStream> open = new ArrayList<>();
            serve(sim, path -> "200ok");
            sim.workload("app", id -> {
                        try {
                            new Socket("shop", 80).close();
                        } catch (IOException e) {
                            if (!leaked.isEmpty()) {
                                open.add(Files.newOutputStream(Path.of(leaked + "-" + id)));
                            }
                            throw e;
                        }
                    })
                    .threads(1);
            sim.run(Faults.of(FaultKind.KILL).during(Duration.ofSeconds(20)));
        }
    }

    @AfterEach
    void restoreKnownBug() {
        System.clearProperty(IS_NEW);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "lost_or_doubled_deposit",
                "total_too_low_or_too_high",
                "order_listed_never_or_twice",
                "order_unpaid_or_refunded",
                "one_or_another_endpoint_stays_down",
                "race_corrupts_one_or_another_column",
                "race_adds_a_short_or_a_doubled_charge",
                "one_or_another_file_leaks"
            })
    void accepted_bug_stays_accepted_on_new_seeds_and_does_not_hide_the_other_one(String sample, @TempDir Path top)
            throws IOException {
        String project = "top=" + top;
        assertThat(SAMPLES.failures(sample, "shrink=0", project, "accept=true")).isEmpty();
        assertThat(SAMPLES.summary(sample)).contains("Added ");
        assertThat(SAMPLES.failures(sample, "shrink=0", project, "seeds=11..13"))
                .isEmpty();

        System.setProperty(IS_NEW, "true");
        assertThat(SAMPLES.failures(sample, "shrink=0", project, "failures=1"))
                .singleElement()
                .asString()
                .contains("Findings: failure ");
    }
}
