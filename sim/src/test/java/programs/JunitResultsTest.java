package programs;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;
import static org.junit.jupiter.api.DynamicContainer.dynamicContainer;
import static org.junit.jupiter.api.DynamicTest.dynamicTest;

import com.google.common.collect.Iterables;
import dev.ariadne.sim.harness.Sim;
import dev.ariadne.sim.harness.Simulator;
import dev.ariadne.sim.junit.OnMachine;
import dev.ariadne.sim.junit.SimTest;
import dev.ariadne.sim.nemesis.FaultKind;
import dev.ariadne.sim.nemesis.Faults;
import java.io.IOException;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Random;
import java.util.concurrent.locks.LockSupport;
import org.junit.jupiter.api.DynamicNode;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.EnabledIf;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import searching.Launches;

/** Checks the results that JUnit shows for simulated tests that fail, are skipped or are rejected. */
@SuppressWarnings("AddressSelection") // a machine has one address
class JunitResultsTest {
    @Test
    void failed_assumption_skips_the_test() {
        assertThat(onlyResult("assumes_on_a_machine")).startsWith("ABORTED");
        assertThat(onlyResult("assumes_in_every_seed")).startsWith("ABORTED 2 seeds");
    }

    @Test
    void failure_on_a_machine_names_the_seed_and_the_trace_file() throws IOException {
        assertThat(onlyResult("fails_after_an_hour"))
                .contains(
                        "(seed 3, at 3000.0",
                        "too late",
                        "Trace:  sim/target/sim/JunitResultsTest$Samples.fails_after_an_hour/3.trace");
        assertThat(read("fails_after_an_hour/3.trace")).contains("an hour is over");
    }

    @Test
    void seed_count_runs_consecutive_seeds() {
        assertThat(onlyResult("fails_in_the_last_of_three_seeds")).contains("FAILED", "(seed 7");
        assertThat(onlyResult("ends_before_the_failing_seed")).startsWith("SUCCESSFUL");
    }

    @Test
    void test_on_a_machine_must_run_its_clients() {
        assertThat(onlyResult("forgets_its_client")).contains("FAILED", "writer never ran");
    }

    @Test
    void failed_assumption_skips_only_its_seed() throws IOException {
        assertThat(run("assumes_an_even_seed")).containsExactly("SUCCESSFUL 4 seeds: ");
        assertThat(read("assumes_an_even_seed/report.txt")).contains("2 seeds passed", "An assumption skipped 2 seeds");
    }

    @Test
    void dynamic_tests_run_on_the_machine_and_have_their_own_results() {
        assertThat(run("factory"))
                .satisfiesExactly(
                        first -> assertThat(first).isEqualTo("SUCCESSFUL simulated: "),
                        second -> assertThat(second)
                                .startsWith("FAILED broken: Assertion failed at JunitResultsTest.java:")
                                .contains("(seed 1)", "planted", "Trace: "),
                        third -> assertThat(third).startsWith("ABORTED skipped"));
    }

    @Test
    void impossible_combinations_are_rejected() {
        assertThat(onlyResult("both_annotations")).contains("remove @OnMachine or @SimTest");
        assertThat(onlyResult("no_seeds")).contains("at least one seed");
    }

    @Test
    @Tag("live")
    void watchdog_ends_a_test_that_never_waits() {
        assertThat(onlyResult("spins")).contains("FAILED", "Hang", "hangSeconds");
    }

    @Test
    @Tag("live")
    void timeout_ends_a_batch_without_starting_it_again() {
        assertThat(onlyResult("times_out")).contains("FAILED", "timed out");
    }

    @Test
    void code_that_never_started_fails_the_test() {
        assertThat(run("never_starts").get(0)).contains("FAILED", "NeverStarted", "sim.runFor");
        assertThat(run("would_throw").get(0)).contains("FAILED", "planted", "had not started");
    }

    @Test
    void unfinished_client_is_a_finding_but_a_server_is_not() {
        assertThat(run("ends_early"))
                .singleElement()
                .asString()
                .startsWith("FAILED")
                .contains("The code on client was still running")
                .doesNotContain("on server");
    }

    @Test
    void failure_report_and_page_show_notes() throws IOException {
        assertThat(run("would_throw").get(0)).contains("note: The code on app had not started");
        assertThat(read("would_throw/1.html")).contains("<p class=\"remark\">The code on app");
    }

    @Test
    void machines_that_the_class_files_do_not_show_are_detected() {
        assertThat(new Launches(HiddenUse.class).results("calls_a_helper_by_reflection"))
                .containsExactly("SUCCESSFUL 2 seeds: ");
    }

    @Test
    void passing_test_lists_its_faults_and_operations() throws IOException {
        assertThat(run("has_faults")).containsExactly("SUCCESSFUL 3 seeds: ");
        assertThat(read("has_faults/report.txt"))
                .contains("3 seeds passed", "Operations: ", "completed operations")
                .containsPattern("Injected faults: \\d+ CRASH\n")
                .contains("These faults never happened: SYNC_FAILURE");
    }

    @Test
    void test_fails_if_none_of_its_faults_happened() {
        assertThat(onlyResult("has_no_effective_fault"))
                .contains("FAILED", "None of the requested faults happened in 3 seeds", "SYNC_FAILURE");
    }

    @Test
    void test_whose_operations_all_fail_does_not_pass() {
        assertThat(onlyResult("has_no_completed_operation"))
                .contains("FAILED", "Every client operation failed in 2 seeds");
    }

    @ParameterizedTest
    @ValueSource(strings = {"sends_the_real_time", "writes_the_real_time", "sleeps_for_a_real_random_time"})
    void nondeterministic_machine_shows_the_source_line_of_the_first_difference(String test) {
        assertThat(onlyResult(test))
                .containsSubsequence(
                        "not deterministic", "First event that differs", "lambda$" + test, "Usual remedies");
    }

    @Test
    void first_run_that_differs_is_reported_with_the_source_line_of_the_difference() throws IOException {
        assertThat(onlyResult("sleeps_longer_in_the_first_run")).startsWith("SUCCESSFUL");
        assertThat(read("sleeps_longer_in_the_first_run/report.txt"))
                .containsSubsequence(
                        "note: The first run of seed 1 differs",
                        "First event that differs",
                        "lambda$sleeps_longer_in_the_first_run");
    }

    @Test
    void failure_of_only_the_first_run_fails_the_test() {
        assertThat(onlyResult("fails_in_the_first_run"))
                .containsSubsequence("FAILED", "planted", "only the first run of seed 1 failed");
    }

    @Test
    void failure_that_passes_alone_gets_no_replay_command() {
        assertThat(onlyResult("fails_in_the_batch"))
                .containsSubsequence("FAILED", "planted", "passed twice when it ran alone")
                .doesNotContain("Replay:");
    }

    @Test
    void failure_that_differs_in_the_batch_is_reported_as_it_runs_alone() {
        assertThat(onlyResult("fails_earlier_in_the_batch"))
                .contains("FAILED", "(seed 2, at 2.000 s)", "Replay:", "this report shows the run alone");
    }

    private static String read(String file) throws IOException {
        return Files.readString(Path.of("target/sim/JunitResultsTest$Samples." + file));
    }

    private static String onlyResult(String name) {
        return Iterables.getOnlyElement(run(name));
    }

    private static List<String> run(String name) {
        return new Launches(Samples.class).results(name, "shrink=0");
    }

    @EnabledIf(Launches.IS_LAUNCHED)
    static class Samples {
        private volatile boolean isDone;

        @Test
        @OnMachine
        void assumes_on_a_machine() {
            assumeTrue(false);
        }

        @Test
        @OnMachine(from = 3)
        void fails_after_an_hour() throws InterruptedException {
            Thread.sleep(3_000_000);
            System.out.println("an hour is over");
            throw new AssertionError("too late");
        }

        @Test
        @OnMachine
        void forgets_its_client(Sim sim) {
            sim.client("writer", () -> {});
        }

        @SimTest(seeds = 2)
        void assumes_in_every_seed(Sim sim) {
            assumeTrue(false);
        }

        @SimTest(seeds = 4)
        void assumes_an_even_seed(Sim sim) {
            boolean isEven = sim.seed() % 2 == 0;
            Simulator.of(sim).machine("app").run(() -> assumeTrue(isEven));
            sim.runFor(Duration.ofSeconds(1));
        }

        @TestFactory
        @OnMachine
        List<DynamicNode> factory() {
            return List.of(
                    dynamicTest(
                            "simulated",
                            () -> assertThat(System.getProperty("user.name")).isEqualTo("ariadne")),
                    dynamicContainer("group", List.of(dynamicTest("broken", () -> {
                        throw new AssertionError("planted");
                    }))),
                    dynamicTest("skipped", () -> assumeTrue(false)));
        }

        @SimTest
        @OnMachine
        void both_annotations(Sim sim) {}

        @Test
        @OnMachine(from = 5, seedCount = 3)
        void fails_in_the_last_of_three_seeds(Sim sim) {
            assertThat(sim.seed()).isBetween(5L, 6L);
        }

        @Test
        @OnMachine(from = 5, seedCount = 2)
        void ends_before_the_failing_seed(Sim sim) {
            assertThat(sim.seed()).isBetween(5L, 6L);
        }

        @Test
        @OnMachine(seedCount = 0)
        void no_seeds() {}

        @Test
        @OnMachine(hangSeconds = 1)
        void spins() {
            for (long i = 0; i >= 0 && !isDone; i++) {
                // never waits, and never repeats its state
            }
        }

        @SimTest(seeds = 1)
        @Timeout(1)
        void times_out(Sim sim) throws InterruptedException {
            Thread.sleep(Long.MAX_VALUE);
        }

        @SimTest(seeds = 1)
        void never_starts(Sim sim) {
            Simulator.of(sim).machine("app").run(() -> Thread.sleep(10));
        }

        @SimTest(seeds = 1)
        void would_throw(Sim sim) {
            Simulator.of(sim).machine("app").run(() -> {
                throw new AssertionError("planted");
            });
        }

        @SimTest(seeds = 3)
        void has_faults(Sim sim) {
            connectUnder(sim, Faults.of(FaultKind.CRASH, FaultKind.SYNC_FAILURE));
        }

        @SimTest(seeds = 2)
        void has_no_completed_operation(Sim sim) {
            sim.client("client", client -> client.attempt(() -> Files.readString(Path.of("missing"))));
            sim.run();
        }

        @SimTest(seeds = 3)
        void has_no_effective_fault(Sim sim) {
            connectUnder(sim, Faults.of(FaultKind.SYNC_FAILURE));
        }

        private static void connectUnder(Sim sim, Faults faults) {
            sim.server("server", Acceptor.class).readyOnPort(7000);
            sim.client("client", client -> {
                for (int i = 0; i < 10; i++) {
                    client.retry(() -> new Socket("server", 7000).close());
                    Thread.sleep(500);
                }
            });
            sim.run(faults);
        }

        @SimTest(seeds = 1)
        void sleeps_longer_in_the_first_run(Sim sim) {
            long millis = isFirstTime("sleeps") ? 2 : 1;
            sim.client("client", () -> Thread.sleep(millis));
            sim.run();
        }

        @SimTest(seeds = 1)
        void fails_in_the_first_run(Sim sim) {
            sim.client("client", () -> Thread.sleep(1));
            sim.run();
            assertThat(isFirstTime("fails")).as("planted").isFalse();
        }

        @SimTest(seeds = 2)
        void fails_in_the_batch(Sim sim) {
            sim.client("client", () -> Thread.sleep(1));
            sim.run();
            assertThat(sim.seed() == 2 && isFirstTime("batch")).as("planted").isFalse();
        }

        @SimTest(seeds = 2)
        void fails_earlier_in_the_batch(Sim sim) {
            long seconds = sim.seed() == 2 && isFirstTime("earlier") ? 1 : 2;
            Simulator.of(sim).machine("app").run(() -> Thread.sleep(seconds));
            sim.runFor(Duration.ofSeconds(seconds));
            assertThat(sim.seed()).isOdd();
        }

        /** Uses a system property, because the static fields of a test are not shared between its runs. */
        private static boolean isFirstTime(String key) {
            return System.setProperty("samples.seen." + key, "") == null;
        }

        @SimTest(seeds = 1)
        void sends_the_real_time(Sim sim) {
            byte[] real = String.valueOf(System.nanoTime()).getBytes(StandardCharsets.UTF_8);
            sim.server("server", Acceptor.class).readyOnPort(7000);
            sim.client("client", () -> {
                try (Socket server = new Socket("server", 7000)) {
                    server.getOutputStream().write(real);
                }
            });
            sim.run();
        }

        @SimTest(seeds = 1)
        void writes_the_real_time(Sim sim) {
            String real = String.valueOf(System.nanoTime());
            sim.client("client", () -> Files.writeString(Path.of("time"), real));
            sim.run();
        }

        @SimTest(seeds = 1)
        void sleeps_for_a_real_random_time(Sim sim) {
            long real = new Random().nextLong(1_000_000_000);
            sim.client("client", () -> LockSupport.parkNanos(real));
            sim.run();
        }

        @SimTest(seeds = 2)
        void ends_early(Sim sim) {
            Simulator.of(sim).machine("server").run(() -> {
                try (ServerSocket server = new ServerSocket(7000)) {
                    server.accept().close();
                }
            });
            Simulator.of(sim).machine("client").run(() -> Thread.sleep(5_000));
            sim.runFor(Duration.ofSeconds(1));
        }
    }

    /** A server that never uses its disk. */
    public static final class Acceptor {
        public static void main(String[] arguments) throws IOException {
            try (ServerSocket server = new ServerSocket(7000)) {
                while (true) {
                    server.accept().close();
                }
            }
        }
    }

    /** Called by reflection from {@link HiddenUse}. */
    public static final class Helper {
        private Helper() {}

        public static void start(Sim sim) {
            Simulator.of(sim).machine("app").run(() -> {});
        }
    }
}

/** A top-level class, since a nested class would refer to its enclosing class. */
@EnabledIf(Launches.IS_LAUNCHED)
class HiddenUse {
    @SimTest(seeds = 2)
    void calls_a_helper_by_reflection(Sim sim) throws ReflectiveOperationException {
        Class.forName("programs.JunitResultsTest$Helper")
                .getMethod("start", Sim.class)
                .invoke(null, sim);
        sim.runFor(Duration.ofSeconds(1));
    }
}
