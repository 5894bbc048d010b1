package existing;

import static existing.SuiteRuns.only;
import static existing.SuiteRuns.run;
import static existing.SuiteRuns.summary;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.entry;
import static searching.Launches.find;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.platform.launcher.EngineFilter;
import org.junit.platform.launcher.TagFilter;

/** Runs the {@link Examples} as a build tool would with {@code -Dsim.all}. */
@Tag("live")
@Tag("rotated")
class ExistingTestsTest {
    @Test
    void tests_run_once_under_their_own_names() throws IOException {
        assertThat(run(Examples.Passing.class, "sim.all=true"))
                .containsOnly(
                        entry("waits_for_ten_minutes()", "SUCCESSFUL"),
                        entry("retrieves_the_failure_of_a_task()", "SUCCESSFUL"),
                        entry("skips_an_argument(int)[1]", "SUCCESSFUL"),
                        entry("skips_an_argument(int)[2]", "ABORTED Assumption failed: only the first"),
                        entry("disabled()", "ABORTED skipped: an example of a disabled test"),
                        entry("simulated_already(Sim)[1]", "SUCCESSFUL"));
        assertThat(summary()).doesNotContain("Finding", "Passed only on a plain JVM");
    }

    @Test
    void fast_mode_starts_no_plain_jvm_and_reports_its_limits() throws IOException {
        assertThat(SuiteRuns.runAsGiven(List.of(Undecided.OnlySimulated.class), "sim.all=fast")
                        .values())
                .containsOnly("SUCCESSFUL");
        assertThat(summary())
                .containsPattern(
                        "Runs: 4.\nNot checked:\n  - (\\S+, ){3}\\S+: Only simulated in this mode. A machine can miss data races");
    }

    @Test
    void filters_of_the_build_apply() {
        assertThat(run(Examples.Passing.class, "sim.all=fast", TagFilter.includeTags("slow")))
                .containsOnly(entry("waits_for_ten_minutes()", "SUCCESSFUL"));
    }

    @Test
    void tests_of_another_engine_run_on_a_machine() {
        assertThat(run(Examples.Properties.class, "sim.all=fast"))
                .containsOnly(entry("runs on a machine", "SUCCESSFUL"));
    }

    @Test
    void test_sees_the_build_and_changes_only_a_copy_of_the_project() throws IOException {
        Path folder = Files.createTempDirectory(Path.of("target"), "project");
        Files.createDirectory(folder.resolve("nested"));
        for (String name : new String[] {"kept.txt", "deleted.txt", "nested/inner.txt"}) {
            Files.writeString(folder.resolve(name), "real");
        }
        Map<String, String> properties = Map.of(
                "existing.flavor", "mint",
                "existing.path", Objects.requireNonNull(System.getenv("PATH")),
                "existing.folder", folder.toString());
        System.getProperties().putAll(properties);
        try {
            assertThat(run(Examples.Surroundings.class, "sim.all=true sim.processors=7 sim.seeds=2 sim.vary=false"))
                    .containsOnly(
                            entry("sees_the_build()", "SUCCESSFUL"), entry("changes_the_project()", "SUCCESSFUL"));
        } finally {
            properties.keySet().forEach(System::clearProperty);
        }
        assertThat(folder.toFile().list()).containsOnly("kept.txt", "deleted.txt", "nested");
        assertThat(folder.resolve("kept.txt")).hasContent("real");
    }

    @Test
    void race_is_explained_and_replays() throws IOException {
        String report = only(run(Examples.Racy.class, "sim.all=true sim.seeds=30"));
        assertThat(report)
                .startsWith("FAILED Race on total in localhost: ")
                .contains("Assertion failed at Examples.java", "passing seeds would confirm a fix", "-Dsim.all=true");
        assertThat(summary()).containsSubsequence("\nRace: Examples$Racy.counts_both_threads (", ")\n  Race on total");

        assertThat(only(run(Examples.Racy.class, "sim.all=true sim.plan=" + find("-Dsim.plan=([^\\s']+)", report))))
                .contains(find("(hash \\w+)", report));
    }

    @Test
    void timing_assumption_is_reported_with_the_delay_that_breaks_it() {
        assertThat(only(run(Examples.Impatient.class, "sim.all=true"))).isEqualTo("SUCCESSFUL");

        String report = only(run(Examples.Impatient.class, "sim.all=reproduce"));
        assertThat(report).contains("-Dsim.holdMillis=");
        assertThat(Integer.parseInt(find("fails if a thread is delayed by (\\d+) ms", report)))
                .isBetween(99, 101);
    }

    @Test
    void thread_that_lags_behind_a_polling_test_is_found_without_longer_holds() {
        assertThat(only(run(Examples.Polling.class, "sim.all=reproduce")))
                .startsWith("FAILED Race on workers in localhost: thread \"main\" calls workers.get at ")
                .containsSubsequence(
                        "calls workers.decrementAndGet",
                        "\nThe test fails if a thread is delayed by 5",
                        "-Dsim.lag=true")
                .doesNotContain("-Dsim.holdMillis");
    }

    @Test
    void spurious_wake_ups_are_tried_only_after_the_other_searches() {
        assertThat(only(run(Examples.Unguarded.class, "sim.all=true"))).isEqualTo("SUCCESSFUL");

        assertThat(only(run(Examples.Unguarded.class, "sim.all=reproduce")))
                .startsWith("FAILED Spurious wake-up on localhost")
                .contains("-Dsim.wakeUps=true");
    }

    @Test
    void connect_before_the_bind_is_named_although_the_client_prints_a_failed_assertion() {
        assertThat(only(run(Examples.EarlyClient.class, "sim.all=reproduce")))
                .containsPattern(
                        "^FAILED Race on a socket in localhost: thread \"client\" connects a socket at Examples.java:\\d+, "
                                + "before thread \"server\" binds a socket at Examples.java:\\d+\\.")
                .doesNotContain("not deterministic");
    }

    @Test
    void hunt_ends_when_all_concurrent_tests_have_failed() {
        assertThat(only(run(Examples.Racy.class, "sim.all=hunt sim.shrink=0"))).startsWith("FAILED");
    }

    @Test
    void misspelt_option_fails_a_build_that_would_simulate_nothing() {
        System.setProperty("sim.al", "true");
        try {
            assertThat(run(Undecided.Simulated.class, "sim.all=false"))
                    .containsValue("FAILED Unknown option -Dsim.al. Did you mean -Dsim.all?");
        } finally {
            System.clearProperty("sim.al");
        }
    }

    @Test
    void option_of_a_replay_is_rejected_without_a_replay() {
        assertThat(List.of("sim.stopAt=failure", "sim.log=com.acme", "sim.faults=none"))
                .allSatisfy(option -> assertThat(only(run(Undecided.Simulated.class, "sim.all=true " + option)))
                        .startsWith("FAILED -D" + option.replaceFirst("=.*", ""))
                        .contains("use it only together with -Dsim.seed"));
    }

    @Test
    void unknown_mode_is_rejected() {
        assertThatThrownBy(() -> run(Examples.Racy.class, "sim.all=quick"))
                .hasMessage("-Dsim.all must be true, fast, hunt, reproduce, faults, requests or false, but is 'quick'");
    }

    @Test
    void excluded_engine_stays_excluded() {
        assertThat(run(Examples.Properties.class, "sim.all=fast", EngineFilter.excludeEngines("jqwik")))
                .isEmpty();
    }

    @Test
    void thread_that_has_not_started_yet_is_reported_as_a_race() {
        assertThat(only(run(Examples.LateWorker.class, "sim.all=true sim.seeds=30")))
                .startsWith("FAILED Race on isDone in localhost: thread \"main\" reads isDone at Examples.java");
    }

    @Test
    void rerun_of_a_failed_test_fails_too() {
        Map<String, String> rerun = SuiteRuns.runAndRerunFailures(
                Examples.Racy.class, "sim.all=true sim.seeds=30 sim.shrink=0", "sim.all=fast");
        assertThat(only(rerun)).startsWith("FAILED");
    }

    @Test
    void build_that_excludes_the_engine_is_rejected() {
        assertThatThrownBy(() -> run(Examples.Racy.class, "sim.all=true", EngineFilter.includeEngines("junit-jupiter")))
                .hasMessageContaining("the build excludes the test engine 'ariadne'");
    }
}
