package dev.ariadne.sim.junit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertAll;
import static org.junit.jupiter.api.Assertions.assertEquals;

import com.google.common.base.Throwables;
import dev.ariadne.sim.disk.Crash;
import dev.ariadne.sim.engine.settings.BuildTool;
import dev.ariadne.sim.harness.Sim;
import dev.ariadne.sim.harness.Simulator;
import dev.ariadne.sim.nemesis.Fault;
import dev.ariadne.sim.nemesis.Plan.TimedFault;
import java.io.OutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIf;
import searching.Launches;

/** Checks how failures are grouped, shrunk and reported. */
class FailureReportTest {
    private static final Launches SAMPLES = new Launches(Samples.class);
    private static final AtomicInteger RUNS = new AtomicInteger();

    @Test
    void assertions_are_grouped_by_statement_and_not_by_values() {
        assertThat(messages("has_two_bugs"))
                .satisfiesExactly(
                        first -> assertThat(first).contains("(seed 7,", "failed: 7, 14, 21, 28;", "1 other failure"),
                        second -> assertThat(second).contains("(seed 10,", "failed: 10, 20, 30;"))
                .allSatisfy(message -> assertThat(message).startsWith("Assertion failed at FailureReportTest.java:"));
    }

    @Test
    void each_kind_of_failure_is_printed_before_the_search_continues() {
        List<String> printed = new ArrayList<>();
        PrintStream original = System.out;
        System.setOut(new PrintStream(OutputStream.nullOutputStream(), true, StandardCharsets.UTF_8) {
            @Override
            public void println(String line) {
                printed.add(RUNS.get() + " runs: " + line);
            }
        });
        try {
            messages("fails_often", "threads=1", "keepGoing=");
        } finally {
            System.setOut(original);
        }
        assertThat(printed)
                .filteredOn(line -> line.contains("its report follows") || line.contains("To replay"))
                .satisfiesExactly(
                        failure -> assertThat(failure).startsWith("3 runs: ").contains("seed 3 failed"),
                        replay -> assertThat(replay).startsWith("3 runs: ").contains("-Dsim.seed=3"));
    }

    @Test
    void grouped_assertions_are_distinguished_by_their_own_lines() {
        assertThat(messages("has_two_bugs_in_assertAll")).hasSize(2);
    }

    @Test
    void batch_stops_early_with_the_same_report_for_any_number_of_threads() {
        List<String> alone = messages("fails_often", "threads=1");
        assertThat(RUNS).as("33 seeds, one repetition and one traced replay").hasValue(35);
        assertThat(alone).singleElement().asString().contains("11 of 33 failed: 3, 6, ", "467 not run");
        assertThat(messages("fails_often", "threads=7")).isEqualTo(alone);
        assertThat(messages("fails_often", "keepGoing=").get(0)).contains("166 of 500 failed");
    }

    @Test
    void batch_stops_after_the_requested_number_of_failures() {
        assertThat(messages("fails_often", "failures=2").get(0)).contains("2 of 6 failed");
        assertThat(messages("fails_often", "failures=20").get(0)).contains("20 of 60 failed");
    }

    @Test
    void bad_limits_are_reported_in_one_line() {
        assertThat(messages("fails_often", "failures=0"))
                .containsExactly("-Dsim.failures must be a number from 1 to 999999999, but is '0'");
        assertThat(messages("fails_often", "time=10"))
                .containsExactly("-Dsim.time must be a duration such as 90s, 10m or 2h, not '10'");
        assertThat(messages("fails_often", "time=0s")).containsExactly("-Dsim.time must be at least 1s");
        assertThat(messages("fails_often", "stopAt=7").get(0)).contains("only together with -Dsim.seed or -Dsim.plan");
    }

    @Test
    @Tag("live")
    void time_limit_ends_a_batch_that_passes() {
        assertThat(messages("passes", "time=1s")).isEmpty();
        assertThat(RUNS).hasValueBetween(2, 9_999_999);
    }

    @Test
    void shrinking_keeps_the_line_of_the_assertion() {
        assertThat(messages("fails_elsewhere_with_fewer_crashes").get(0))
                .contains("too many starts", "Minimal faults (2 of 5):", "crash (kill -9) of node 1");
    }

    @Test
    void replay_command_repeats_the_shrunk_run() {
        String shown = messages("fails_elsewhere_with_fewer_crashes").get(0);
        String[] options = Pattern.compile("-Dsim\\.(\\S+=\\S+)")
                .matcher(Launches.find("(Replay: .*)", shown))
                .results()
                .map(option -> option.group(1))
                .toArray(String[]::new);
        assertThat(options).extracting(option -> option.replaceFirst("=.*", "")).containsOnly("seed", "faults");
        assertThat(messages("fails_elsewhere_with_fewer_crashes", options))
                .containsExactly(shown.replace("Minimal faults (2 of 5):", "Faults:")
                        .replaceAll("\n +without it: .*", "")
                        .replaceFirst("\nSeeds: .*", "")
                        .replaceFirst("(?s)\nFindings:.*", ""));
    }

    @Test
    void fault_is_moved_earlier_if_the_others_only_prolong_the_run() {
        String shown = messages("ends_unless_it_is_paused").get(0);
        assertThat(shown).contains("Minimal faults (1 of 2):\n   0.100 s  crash", "-Dsim.faults=2@1");
        assertThat(messages("ends_unless_it_is_paused", "seed=1", "faults=2@1"))
                .containsExactly(shown.replace("Minimal faults (1 of 2):", "Faults:")
                        .replaceFirst("\nSeeds: .*", "")
                        .replaceFirst("(?s)\nFindings:.*", ""));
    }

    @Test
    void bad_selection_of_faults_is_reported_in_one_line() {
        String test = "fails_elsewhere_with_fewer_crashes";
        assertThat(messages(test, "seed=1", "faults=6").get(0))
                .startsWith("-Dsim.faults selects fault 6, but seed 1 has 5 faults");
        assertThat(messages(test, "seed=1", "faults=0").get(0))
                .startsWith("-Dsim.faults: '0' is not the number of a fault");
        assertThat(messages(test, "faults=1").get(0)).contains("only together with -Dsim.seed");
        assertThat(messages(test, "threads=0").get(0)).contains("must be a number from 1 to 999");
    }

    @Test
    void long_values_and_the_frames_of_tools_are_left_out() {
        String printed = Throwables.getStackTraceAsString(
                SAMPLES.exceptions("compares_long_lists").get(0));
        assertThat(printed)
                .contains("[0, 1, 2, ... 995 more ..., 998, 999]", "1.txt has the whole message")
                .doesNotContain("org.junit", "org.assertj", "dev.ariadne.sim.harness", "reflect", "Caused by");
        assertThat(printed.lines()).hasSizeLessThan(25);
        assertThat(BuildTool.module().resolve("target/sim/FailureReportTest$Samples.compares_long_lists/1.txt"))
                .content()
                .contains("500,");
    }

    @Test
    void long_message_of_a_cause_is_abbreviated_too() {
        assertThat(Throwables.getStackTraceAsString(
                        SAMPLES.exceptions("throws_a_long_message").get(0)))
                .contains("Caused by: java.lang.IllegalArgumentException: xxx")
                .hasSizeLessThan(3_000);
    }

    private static List<String> messages(String method, String... options) {
        RUNS.set(0);
        return SAMPLES.failures(method, options);
    }

    @EnabledIf(Launches.IS_LAUNCHED)
    static class Samples {
        private static void start(Sim sim) {
            RUNS.incrementAndGet();
            sim.start(1, host -> (from, message) -> {});
            sim.runFor(Duration.ofMillis(1));
        }

        @SimTest(seeds = 30)
        void has_two_bugs(Sim sim) {
            start(sim);
            assertThat(sim.seed() % 7).as("seed " + sim.seed()).isNotZero();
            assertEquals(false, sim.seed() % 10 == 0, "seed " + sim.seed());
        }

        @SimTest(seeds = 6)
        void has_two_bugs_in_assertAll(Sim sim) {
            start(sim);
            assertAll(
                    () -> assertThat(sim.seed() % 2).as("the first of two").isNotZero(),
                    () -> assertThat(sim.seed() % 3).as("the second of two").isNotZero());
        }

        @SimTest(seeds = 10_000_000)
        void passes(Sim sim) {
            start(sim);
            sim.world().schedule(sim.world().now() + 1, () -> {});
            sim.runFor(Duration.ofMillis(1));
        }

        @SimTest
        void fails_often(Sim sim) {
            start(sim);
            assertThat(sim.seed() % 3).isNotZero();
        }

        @SimTest(seeds = 1)
        void fails_elsewhere_with_fewer_crashes(Sim sim) {
            start(sim);
            Simulator.of(sim)
                    .faults(IntStream.rangeClosed(1, 5)
                            .mapToObj(i ->
                                    new TimedFault(i * 100_000_000L, new Fault.Crash(1, Crash.PROCESS_KILL, 1_000_000)))
                            .toList());
            sim.runFor(Duration.ofSeconds(1));
            int starts = sim.supervisor().process(1).incarnations();
            assertThat(starts).as("too many starts").isLessThan(3);
            assertThat(starts).as("too few starts").isGreaterThan(9);
        }

        @SimTest(seeds = 1)
        void ends_unless_it_is_paused(Sim sim) {
            AtomicInteger finished = new AtomicInteger();
            sim.start(1, host -> {
                host.after(200_000_000, finished::incrementAndGet);
                return (from, message) -> {};
            });
            Simulator.of(sim)
                    .faults(List.of(
                            new TimedFault(100_000_000, new Fault.Pause(1, 900_000_000)),
                            new TimedFault(500_000_000, new Fault.Crash(1, Crash.PROCESS_KILL, 1_000_000))));
            Simulator.of(sim).runUntil(() -> finished.get() > 0, Duration.ofSeconds(5));
            assertThat(sim.supervisor().process(1).incarnations()).isEqualTo(1);
        }

        @SimTest(seeds = 1)
        void compares_long_lists(Sim sim) {
            assertThat(IntStream.range(0, 1_000).boxed().toList()).contains(-1);
        }

        @SimTest(seeds = 1)
        void throws_a_long_message(Sim sim) {
            throw new IllegalStateException("outer", new IllegalArgumentException("x".repeat(100_000)));
        }
    }
}
