package workloads;

import static org.assertj.core.api.Assertions.assertThat;
import static searching.Launches.find;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import dev.ariadne.sim.effects.Table;
import dev.ariadne.sim.harness.Sim;
import dev.ariadne.sim.harness.Simulator;
import dev.ariadne.sim.junit.SimTest;
import dev.ariadne.sim.machine.Machine;
import dev.ariadne.sim.nemesis.FaultKind;
import dev.ariadne.sim.nemesis.Faults;
import dev.ariadne.sim.workload.HttpScript;
import dev.ariadne.sim.workload.Workload;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.locks.LockSupport;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIf;
import searching.Launches;

/** Shrinks a double charge, which needs a crash between two writes. */
@Tag("live")
@Tag("rotated")
class BriefPlansTest {
    private static final Launches SAMPLES = new Launches(Samples.class);
    private static final String DOUBLE_CHARGE = "left extra rows in charge";
    private static final int FIRST_NUMBER = 10_001;
    private static final String SHORTENED = "This run is shortened";

    /** This property replaces the number of orders that the shop writes safely. */
    private static final String FIX = "brief.safe-orders";

    @EnabledIf(Launches.IS_LAUNCHED)
    static class Samples {
        private final List<Map<String, String>> charges = new CopyOnWriteArrayList<>();
        private final List<Map<String, String>> orders = new CopyOnWriteArrayList<>();

        /** For this number of first customers, the shop looks for an earlier charge. */
        private int safeOrders = Integer.getInteger(FIX, 0);

        private void serve() throws Exception {
            HttpServer server = HttpServer.create(new InetSocketAddress(8080), 0);
            server.createContext("/", this::order);
            server.start();
            Thread.sleep(Long.MAX_VALUE);
        }

        private void order(HttpExchange exchange) throws IOException {
            Map<String, String> row =
                    Map.of("customer", exchange.getRequestURI().getPath().substring(1));
            if (!orders.contains(row)) {
                int number = Integer.parseInt(row.get("customer").substring("user-".length())) - FIRST_NUMBER;
                if (number >= safeOrders || !charges.contains(row)) {
                    charges.add(row);
                }
                LockSupport.parkNanos(200_000_000);
                orders.add(row);
            }
            exchange.sendResponseHeaders(204, -1);
            exchange.close();
        }

        private Workload run(Sim sim) {
            Machine shop = sim.server("shop", this::serve).readyOnPort(8080);
            Workload load = sim.workload(
                            "user", HttpScript.to("http://shop:8080").put("/{id}", "{}"))
                    .threads(1)
                    .every(Duration.ofMillis(1_700))
                    .checkingEffects()
                    .observing(() -> List.of(Table.of("charge", charges), Table.of("orders", orders)));
            sim.run(Faults.of(FaultKind.KILL).on(shop).during(Duration.ofSeconds(20)));
            return load;
        }

        @SimTest(seeds = 7)
        void any_order(Sim sim) {
            run(sim);
        }

        @SimTest(seeds = 30, regressions = 2)
        void costly(Sim sim) {
            Simulator.of(sim).declareCost(sim.client("report", () -> {}), 5_500_000);
            run(sim);
        }

        @SimTest(seeds = 7)
        void late_order(Sim sim) {
            safeOrders = 15;
            run(sim);
        }

        @SimTest(seeds = 7)
        void counted_orders(Sim sim) {
            run(sim);
            assertThat(orders).hasSizeGreaterThan(12);
        }
    }

    @AfterEach
    void removeFix() {
        System.clearProperty(FIX);
    }

    private static String verifyOption(String method) {
        return "verify=" + find("-Dsim.verify=([^\\s']+)", SAMPLES.report(method, "failures=1"));
    }

    private static String outputOfPassing(String method, String option) {
        ByteArrayOutputStream console = new ByteArrayOutputStream();
        PrintStream original = System.out;
        System.setOut(new PrintStream(console, true, StandardCharsets.UTF_8));
        try {
            assertThat(SAMPLES.failures(method, option)).isEmpty();
        } finally {
            System.setOut(original);
        }
        return console.toString(StandardCharsets.UTF_8);
    }

    private static double timeOfFault(String report) {
        return Double.parseDouble(find("Minimal faults \\(1 of \\d+\\):\\s+([\\d.]+) s", report));
    }

    @Test
    void fault_moves_to_the_first_turn_and_its_plan_replays() {
        String report = SAMPLES.report("any_order", "failures=1");

        assertThat(report).contains(DOUBLE_CHARGE, "only 1 turn");
        assertThat(timeOfFault(report)).isLessThan(1.7);
        assertThat(SAMPLES.report("any_order", "plan=" + find("-Dsim.plan=([^\\s']+)", report)))
                .contains(DOUBLE_CHARGE, find("(hash \\w+)", report));
    }

    @Test
    void first_report_of_a_test_with_a_deadline_is_brief_too() {
        assertThat(SAMPLES.report("any_order", "failures=1", "time=1h")).contains(DOUBLE_CHARGE, "only 1 turn");
    }

    @Test
    void bug_that_needs_earlier_operations_keeps_their_turns() {
        String report = SAMPLES.report("late_order", "failures=1");

        assertThat(report).contains(DOUBLE_CHARGE, SHORTENED).doesNotContain("only 1 turn");
        assertThat(timeOfFault(report)).isGreaterThan(1.7);
    }

    @Test
    void test_that_cannot_pass_with_a_brief_load_is_shrunk_with_its_whole_load() {
        assertThat(SAMPLES.report("counted_orders", "failures=1"))
                .contains(DOUBLE_CHARGE, "Minimal faults")
                .doesNotContain(SHORTENED);
    }

    @Test
    void verification_of_a_brief_plan_repeats_its_fault_under_the_whole_load() {
        String verify = verifyOption("any_order");
        System.setProperty(FIX, "6");

        assertThat(SAMPLES.report("any_order", verify, "shrink=0")).contains("fails if its faults are repeated");
    }

    @Test
    void verification_of_a_costly_test_rejects_a_wrong_fix_and_lists_its_omissions() {
        String verify = verifyOption("costly");

        System.setProperty(FIX, "15");
        assertThat(SAMPLES.report("costly", verify, "shrink=0")).contains("not verified", DOUBLE_CHARGE);

        System.setProperty(FIX, "1000000");
        assertThat(outputOfPassing("costly", verify))
                .contains("the fix is verified", "has omitted", "8 of 10 runs with other delays", "21 of 29 seeds")
                .doesNotContain("Dense runs:", "The sweep did not begin");
    }
}
