package workloads;

import static org.assertj.core.api.Assertions.assertThat;
import static searching.Launches.find;

import java.io.IOException;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import searching.Launches;

@Tag("live")
class DenseRunsTest {
    private final Launches samples = new Launches(DenseSamples.class);

    @Test
    void barrier_exposes_a_stranded_thread_that_the_next_round_would_rescue() {
        assertThat(samples.report("lost_signal", "strict=true", "shrink=0", "failures=1"))
                .startsWith("Operation never ended")
                .contains("This is a dense run");
    }

    @Test
    void failure_of_a_dense_run_only_warns_and_its_command_replays_it() throws IOException {
        assertThat(samples.failures("double_release")).isEmpty();
        String summary = samples.summary("double_release");

        assertThat(summary).contains("8 seeds passed", "warning (dense run ", "[releases]");
        assertThat(samples.report("double_release", "plan=" + find("Replay: .*-Dsim.plan=(\\S+)", summary)))
                .contains("[releases]");
    }

    @Test
    void stalls_shrink_to_the_race_with_the_timer_and_replay_from_the_plan() {
        String report = samples.report("double_release", "strict=true", "failures=1");

        assertThat(report).startsWith("Race on isDone").contains("A stall is a fault", "-Dsim.strict=true");
        assertThat(samples.report("double_release", "plan=" + find("Replay: .*-Dsim.plan=(\\S+)", report)))
                .contains(find("(hash \\w+)", report));
    }

    @Test
    void stalls_explain_the_timeouts_of_a_correct_program_and_leave_its_seeds_unchanged() throws IOException {
        assertThat(samples.failures("single_release", "vary=false")).isEmpty();
        String summary = samples.summary("single_release");

        assertThat(summary).containsPattern("Dense runs: 8 of 8 further runs passed, with [\\d,]{3,} stalls");
        assertThat(samples.failures("single_release", "dense=false", "strict=false"))
                .isEmpty();
        assertThat(samples.summary("single_release"))
                .contains(find("(hash \\w+)", summary))
                .doesNotContain("Dense runs");
    }

    @Test
    void failed_connects_of_dense_rounds_are_not_a_busy_loop() {
        assertThat(samples.failures("probes_closed_ports")).isEmpty();
    }

    @Test
    void workload_can_turn_dense_runs_off() {
        assertThat(samples.failures("double_release_without_dense_runs")).isEmpty();
    }

    @Test
    void declared_limit_keeps_stalls_from_reaching_a_later_timer() {
        assertThat(samples.failures("double_release_with_short_stalls")).isEmpty();
        assertThat(samples.failures("double_release_with_short_faults")).isEmpty();
    }

    @Test
    void later_runs_step_over_a_known_assertion() {
        assertThat(samples.failures("two_assertions", "shrink=0", "dense=false"))
                .satisfiesExactly(
                        first -> assertThat(first).contains("[early]"),
                        second -> assertThat(Launches.wholeReport(second))
                                .contains("[late]", "that may have caused this one"));
    }

    @Test
    void known_assertion_inside_an_exception_causes_no_further_findings() {
        assertThat(samples.failures("wrapped_assertion", "shrink=0", "dense=false"))
                .singleElement()
                .asString()
                .contains("planted");
    }

    @Test
    void race_between_the_tasks_of_one_operation_is_explained() {
        assertThat(samples.report("opens_while_closing", "failures=1"))
                .startsWith("Race on ")
                .contains("app-worker-1-task-2");
    }

    @Test
    void ignored_assertion_is_not_stepped_over() {
        assertThat(samples.failures("ignored_assertion", "shrink=0", "dense=false"))
                .noneMatch(report -> report.contains("[late]"));
    }

    @Test
    void test_without_faults_lists_its_tolerated_errors() throws IOException {
        assertThat(samples.failures("tolerates")).isEmpty();

        assertThat(samples.summary("tolerates").replaceAll("java:\\d+", "java"))
                .containsSubsequence(
                        "Tolerated: DenseSamples.java caught a failed write and continued: NoSuchFileException",
                        "Tolerated: An attempt of reader failed before any fault, with NoSuchFileException",
                        "Tolerated: app logged ERROR cannot append app-1 (-Dsim.seed=1)",
                        "Not tested: The counter at DenseSamples.java reached ",
                        "but never its threshold of 5000",
                        "Not tested: The test class never calls Journal.truncate",
                        "coverage.html");
    }

    @Test
    void strict_test_fails_on_any_warning_unless_the_option_overrides_it() {
        assertThat(samples.report("warns", "shrink=0"))
                .startsWith("Warning in a strict test")
                .contains("exited with status 3");
        assertThat(samples.failures("warns", "strict=false")).isEmpty();
    }

    @Test
    void cpu_limit_ends_a_batch() throws IOException {
        assertThat(samples.failures("tolerates", "seeds=100000", "cpu=1s")).isEmpty();

        assertThat(samples.summary("tolerates")).containsPattern(": [\\d,]{1,6} seeds? passed");
    }
}
