package dev.ariadne.sim.junit;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.collect.Iterables;
import dev.ariadne.sim.engine.settings.BuildTool;
import dev.ariadne.sim.harness.Sim;
import dev.ariadne.sim.harness.Simulator;
import dev.ariadne.sim.nemesis.FaultKind;
import dev.ariadne.sim.nemesis.FaultLimits;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInfo;
import org.junit.jupiter.api.condition.EnabledIf;
import org.junit.jupiter.api.io.TempDir;
import searching.Launches;

/** Checks the results that JUnit shows for passing and failing {@link SimTest}s. */
class SimTestTest {
    /** The seeds that {@link #tick} has started, in order. */
    static final List<Long> BEGUN = Collections.synchronizedList(new ArrayList<>());

    static final AtomicLong CALLS = new AtomicLong();

    @BeforeEach
    void begin() {
        BEGUN.clear();
    }

    @Test
    void passing_batch_is_one_result() {
        assertThat(run(Samples.class, "passes")).containsExactly("SUCCESSFUL 40 seeds: ");
    }

    @Test
    void seeds_that_fail_in_the_same_way_are_one_result() {
        assertThat(onlyResult("fails_on_multiples_of_ten"))
                .startsWith("FAILED 40 seeds: Check \"round\" failed at SimTestTest.java:")
                .contains("(seed 10, at 0.020 s)\n  ten of them", "Seeds:  4 of 40 failed: 10, 20, 30, 40");
    }

    @Test
    void report_has_the_replay_command_and_points_to_the_files() throws IOException {
        assertThat(run(Samples.class, "fails_on_multiples_of_ten").get(0))
                .contains("Replay: mvn test ") // the properties of this build follow
                .contains(" -pl sim -am -Dsurefire.failIfNoSpecifiedTests=false"
                        + " '-Dtest=SimTestTest$Samples#fails_on_multiples_of_ten' -Dsim.seed=10")
                .contains("Trace:  sim/target/sim/SimTestTest$Samples.fails_on_multiples_of_ten/10.trace, hash ")
                .contains("Setup:  size=")
                .contains("note: 20.000 ms  nearly there")
                .doesNotContain("not deterministic");
        assertThat(read("fails_on_multiples_of_ten/10.trace")).contains("nearly there");
        assertThat(read("fails_on_multiples_of_ten/10.plan")).contains("size");
        assertThat(read("fails_on_multiples_of_ten/10.history")).isEqualTo("once upon a time");
        assertThat(read("fails_on_multiples_of_ten/10.txt")).contains("ten of them", "Replay: ");
        assertThat(read("fails_on_multiples_of_ten/report.txt")).contains("4 of 40 failed: 10, 20, 30, 40");
        assertThat(folder("fails_on_multiples_of_ten/11.trace")).doesNotExist();
    }

    @Test
    void selected_seeds_run_alone_with_a_trace() throws IOException {
        String method = "fails_on_multiples_of_ten";
        assertThat(run(Samples.class, method, "seed=9..11"))
                .satisfiesExactly(
                        nine -> assertThat(nine).isEqualTo("SUCCESSFUL seed 9: "),
                        ten -> assertThat(ten)
                                .startsWith("FAILED seed 10: Check \"round\" failed")
                                .contains("ten of them"),
                        eleven -> assertThat(eleven).isEqualTo("SUCCESSFUL seed 11: "));
        assertThat(BEGUN).containsExactly(9L, 10L, 11L);
        String story = read(method + "/9.trace");
        assertThat(story).contains("nearly there");
        run(Samples.class, method, "seed=9");
        assertThat(read(method + "/9.trace")).isEqualTo(story);
    }

    @Test
    void a_replay_has_the_hash_of_the_batch() {
        String batch = run(Samples.class, "fails_on_multiples_of_ten").get(0);
        String replay =
                run(Samples.class, "fails_on_multiples_of_ten", "seed=10").get(0);
        assertThat(batch).matches("(?s).*hash [0-9a-f]{16}\n.*");
        assertThat(replay.substring(replay.indexOf("Check")))
                .isEqualTo(batch.substring(batch.indexOf("Check"))
                        .replaceFirst("Seeds: .*\n", "")
                        .replaceFirst("(?s)\nFindings:.*", ""));
    }

    @Test
    void regressions_run_first() {
        List<String> results = run(Samples.class, "has_regressions");
        assertThat(results.get(0))
                .startsWith("FAILED 7 seeds, 4 of them regressions: Check \"low\" failed")
                .contains("(seed 17, ", "3 of 7 failed: 17, 3, 2");
        assertThat(results).hasSize(1);
        BEGUN.clear();
        run(Samples.class, "has_regressions", "seed=1");
        assertThat(BEGUN).containsExactly(1L);
    }

    @Test
    void option_replaces_the_number_of_seeds() {
        assertThat(run(Samples.class, "passes", "seeds=3")).containsExactly("SUCCESSFUL 3 seeds: ");
        BEGUN.clear();
        run(Samples.class, "has_regressions", "seeds=90..91");
        assertThat(BEGUN).contains(4711L, 5L, 17L, 3L, 90L, 91L).doesNotContain(1L);
    }

    @Test
    void seeds_are_compared_with_themselves() {
        assertThat(run(Samples.class, "passes", "repeat=1..2"))
                .containsExactly("SUCCESSFUL seed 1 twice: ", "SUCCESSFUL seed 2 twice: ");
    }

    @Test
    void bad_options_and_declarations_are_reported_in_one_line() {
        assertThat(run(Samples.class, "passes", "seed=x"))
                .containsExactly("FAILED passes(Sim): -Dsim.seed: 'x' is not a seed; write 17, or 17,23, or 10..20");
        assertThat(run(Samples.class, "passes", "seeds=x"))
                .containsExactly("FAILED passes(Sim): -Dsim.seeds: 'x' is not a number of seeds; write 5000,"
                        + " or a range such as 501..1000");
        assertThat(run(Samples.class, "takes_no_sim").get(0))
                .endsWith("SimTestTest$Samples.takes_no_sim: a @SimTest must have a parameter of type Sim");
        assertThat(run(Samples.class, "names_a_file_that_is_not_there").get(0))
                .contains("there is no resource nowhere.seeds next to " + Samples.class.getName());
        assertThat(run(NeedsSomething.class, "passes"))
                .singleElement()
                .asString()
                .contains("No ParameterResolver registered", "NeedsSomething(int)");
    }

    @Test
    void exception_of_the_test_is_the_cause_and_supplies_the_stack() {
        List<Throwable> failures = new Launches(Samples.class).exceptions("throws_something");
        assertThat(failures).hasSize(1).allSatisfy(failure -> {
            assertThat(failure).hasMessageContainingAll("IllegalStateException at SimTestTest.java:", "by the test");
            assertThat(failure.getCause()).isInstanceOf(IllegalStateException.class);
            assertThat(failure.getStackTrace()[0].getMethodName()).isEqualTo("throws_something");
        });
    }

    @Test
    void each_seed_has_an_instance_of_its_own() {
        assertThat(run(Samples.class, "counts_in_a_field")).containsExactly("SUCCESSFUL 40 seeds: ");
        assertThat(run(Outer.Inner.class, "sees_its_outer_instance")).containsExactly("SUCCESSFUL 5 seeds: ");
    }

    @Test
    void a_test_that_exercises_nothing_fails_as_vacuous() {
        assertThat(onlyResult("does_nothing")).contains("The test exercised nothing");
    }

    @Test
    void unreached_checks_are_listed_and_fail_with_reachAll() throws IOException {
        assertThat(run(Samples.class, "never_gets_there")).containsExactly("SUCCESSFUL 40 seeds: ");
        assertThat(read("never_gets_there/report.txt")).contains("No run reached: the moon");
        assertThat(onlyResult("must_get_there")).contains("did not reach everything", "No run reached: the moon");
        assertThat(run(Samples.class, "must_get_there", "seeds=2")).containsExactly("SUCCESSFUL 2 seeds: ");
    }

    @Test
    void nondeterministic_test_shows_the_first_difference_and_its_source_line() {
        assertThat(onlyResult("depends_on_what_ran_before"))
                .contains("Check \"not three\" failed", "The run is not deterministic", "First event that differs");
        assertThat(onlyResult("depends_on_what_ran_before", "seeds=2"))
                .containsSubsequence(
                        "The test is not deterministic: two runs of seed 1 differ",
                        "one run: ",
                        "call ",
                        "other run: ",
                        "depends_on_what_ran_before(SimTestTest.java:",
                        "Usual remedies:",
                        "-Dsim.repeat=1")
                .containsPattern("Hashes: (\\p{XDigit}{16}) and (?!\\1)\\p{XDigit}{16}");
    }

    @Test
    void budget_ends_an_endless_run() {
        assertThat(run(Samples.class, "never_ends").get(0))
                .contains("Budget", "still running after 1000 events", "100%: node 1 at SimTestTest.java:");
    }

    @Test
    void batch_deletes_the_files_of_earlier_runs() throws IOException {
        Files.createDirectories(folder("passes"));
        Files.writeString(folder("passes/99.trace"), "old");
        run(Samples.class, "passes");
        assertThat(folder("passes/99.trace")).doesNotExist();
    }

    @Test
    void failure_is_shrunk_by_default_and_lists_the_events_that_led_to_it() {
        assertThat(onlyResult("breaks_by_a_crash"))
                .contains("Page:   sim/target/sim/SimTestTest$Samples.breaks_by_a_crash/")
                .containsPattern(
                        "Minimal faults \\(1 of \\d+\\):\n +[\\d.]+ s  power loss on all nodes, restart after ")
                .contains("Last events that led to the failure", "loses power", "BROKEN never down");
    }

    @Test
    void shrinking_can_be_turned_off() {
        for (String off : List.of("0", "false")) {
            assertThat(run(Samples.class, "breaks_by_a_crash", "shrink=" + off).get(0))
                    .contains("\nFaults:\n")
                    .doesNotContain("-Dsim.faults");
        }
        assertThat(onlyResult("breaks_by_a_crash", "shrink=soon"))
                .contains("-Dsim.shrink must be a number, true or false, but is 'soon'");
    }

    @Test
    void plan_replaces_the_generated_faults() throws IOException {
        run(Samples.class, "breaks_by_a_crash", "shrink=30");
        Path plan;
        try (var files = Files.list(folder("breaks_by_a_crash"))) {
            plan = files.filter(file -> file.toString().endsWith(".plan"))
                    .sorted()
                    .findFirst()
                    .orElseThrow();
        }
        String smallest = Files.readString(plan);
        Path elsewhere = Files.writeString(folder("kept.plan"), smallest);
        assertThat(onlyResult("breaks_by_a_crash", "plan=" + elsewhere))
                .startsWith("FAILED plan ")
                .contains("never down");
        Files.writeString(elsewhere, smallest.replaceAll("(?m)^fault .*\n", ""));
        assertThat(onlyResult("breaks_by_a_crash", "plan=" + elsewhere)).startsWith("SUCCESSFUL plan ");
    }

    @Test
    void plan_resource_runs_every_time() {
        assertThat(run(Samples.class, "has_a_plan"))
                .satisfiesExactly(
                        plan -> assertThat(plan)
                                .startsWith("FAILED plan SimTestTest.plan: Check \"never down\" failed")
                                .contains("1.000 s  power loss on node 1, restart after 50 ms", "-Dsim.plan="),
                        batch -> assertThat(batch).isEqualTo("SUCCESSFUL 3 seeds: "));
    }

    @Test
    void each_seed_has_its_own_fixtures() {
        assertThat(run(WithFixtures.class, "has_them")).containsExactly("SUCCESSFUL 5 seeds: ");
        assertThat(run(WithParameters.class, "passes")).containsExactly("SUCCESSFUL 1 seed: ");
    }

    private static Path folder(String name) {
        return BuildTool.module().resolve("target/sim/SimTestTest$Samples." + name);
    }

    private static String read(String name) throws IOException {
        return Files.readString(folder(name));
    }

    private static List<String> run(Class<?> type, String method, String... options) {
        return new Launches(type).results(method, options);
    }

    /** Runs a method of {@link Samples} that must have exactly one result. */
    private static String onlyResult(String method, String... options) {
        return Iterables.getOnlyElement(run(Samples.class, method, options));
    }

    /** Runs for twenty milliseconds. */
    static void tick(Sim sim) {
        BEGUN.add(sim.seed());
        long size = sim.pick("size", 1, 9);
        sim.attach("history", () -> "once upon a time");
        sim.start(1, host -> {
            host.after(1_000_000 * size, () -> sim.sometimes("ticked", true));
            return (from, message) -> {};
        });
        sim.runFor(Duration.ofMillis(20));
        sim.note("nearly there");
    }

    @EnabledIf(Launches.IS_LAUNCHED)
    static class Samples {
        private int count;

        @SimTest(seeds = 40)
        void passes(Sim sim) {
            tick(sim);
        }

        @SimTest(seeds = 40)
        void fails_on_multiples_of_ten(Sim sim) {
            tick(sim);
            sim.always("round", sim.seed() % 10 != 0, () -> "ten of them");
        }

        @SimTest(
                seeds = 5,
                regressions = {4711, 5},
                regressionsFile = "SimTestTest.seeds")
        void has_regressions(Sim sim) {
            tick(sim);
            sim.always("low", List.of(1L, 4L, 5L, 4711L).contains(sim.seed()), () -> "");
        }

        @SimTest
        void takes_no_sim() {}

        @SimTest(regressionsFile = "nowhere.seeds")
        void names_a_file_that_is_not_there(Sim sim) {}

        @SimTest(seeds = 1)
        void throws_something(Sim sim) {
            throw new IllegalStateException("by the test");
        }

        @SimTest(seeds = 40)
        void counts_in_a_field(Sim sim) {
            tick(sim);
            sim.always("once", ++count == 1, () -> "times " + count);
        }

        @SimTest
        void does_nothing(Sim sim) {}

        @SimTest(seeds = 40)
        void never_gets_there(Sim sim) {
            tick(sim);
            sim.sometimes("the moon", false);
        }

        @SimTest(seeds = 40, reachAll = true)
        void must_get_there(Sim sim) {
            never_gets_there(sim);
        }

        @SimTest(seeds = 5)
        void depends_on_what_ran_before(Sim sim) {
            tick(sim);
            sim.note("call " + CALLS.incrementAndGet());
            sim.always("not three", sim.seed() != 3, () -> "three");
        }

        @SimTest(seeds = 8)
        void breaks_by_a_crash(Sim sim) {
            tick(sim);
            Simulator.of(sim)
                    .faults(FaultLimits.upTo(Duration.ofSeconds(5))
                            .only(FaultKind.POWER_LOSS, FaultKind.PAUSE, FaultKind.CLOCK_JUMP)
                            .allAtOnce());
            sim.runFor(Duration.ofSeconds(6));
            int lives = sim.supervisor().process(1).incarnations();
            sim.always("never down", lives == 1, () -> lives + " lives");
        }

        @SimTest(seeds = 3, plans = "SimTestTest.plan")
        void has_a_plan(Sim sim) {
            tick(sim);
            Simulator.of(sim).faults(List.of());
            sim.runFor(Duration.ofSeconds(6));
            int lives = sim.supervisor().process(1).incarnations();
            sim.always("never down", lives == 1, () -> lives + " lives");
        }

        @SimTest(seeds = 1, eventsMax = 1_000)
        void never_ends(Sim sim) {
            sim.start(1, host -> {
                new Runnable() {
                    @Override
                    public void run() {
                        host.after(1, this);
                    }
                }.run();
                return (from, message) -> {};
            });
            sim.runFor(Duration.ofSeconds(1));
        }
    }

    @EnabledIf(Launches.IS_LAUNCHED)
    static class NeedsSomething {
        NeedsSomething(int something) {
            assertThat(something).isZero();
        }

        @SimTest
        void passes(Sim sim) {
            tick(sim);
        }
    }

    @EnabledIf(Launches.IS_LAUNCHED)
    static class WithFixtures {
        @TempDir
        Path directory;

        private int begun;

        @BeforeEach
        void begin() {
            begun++;
        }

        @SimTest(seeds = 5)
        void has_them(Sim sim) throws IOException {
            tick(sim);
            sim.always("begun once", begun == 1, () -> "times " + begun);
            try (var files = Files.list(directory)) {
                sim.always("an empty directory", files.findAny().isEmpty(), () -> directory + " is not empty");
            }
            Files.writeString(directory.resolve("left"), "");
        }
    }

    @EnabledIf(Launches.IS_LAUNCHED)
    static class WithParameters {
        @BeforeEach
        void begin(TestInfo test) {
            assertThat(test).isNotNull();
        }

        @SimTest(seeds = 1)
        void passes(Sim sim) {
            tick(sim);
        }
    }

    @EnabledIf(Launches.IS_LAUNCHED)
    static class Outer {
        private final int base = 3;

        @Nested
        class Inner {
            @SimTest(seeds = 5)
            void sees_its_outer_instance(Sim sim) {
                tick(sim);
                sim.always("base", base == 3, () -> "base " + base);
            }
        }
    }
}
