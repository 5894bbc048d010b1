package workloads;

import static org.assertj.core.api.Assertions.assertThat;
import static searching.Launches.find;

import java.io.IOException;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import searching.Launches;

@Tag("live")
@Tag("rotated")
class DenseRunsTest {
    private final Launches samples = new Launches(DenseSamples.class);

    @Test
    void barrier_exposes_a_stranded_thread_that_the_next_round_would_rescue() {
        assertThat(samples.report("lost_signal", "shrink=0", "failures=1"))
                .startsWith("Operation never ended")
                .contains("This is a dense run");
    }

    @Test
    void failure_of_a_dense_run_fails_the_test() {
        assertThat(samples.report("double_release", "shrink=0")).contains("[releases]", "of the search for races");
    }

    @Test
    void stalls_shrink_to_the_race_with_the_timer_and_replay_from_the_plan() {
        String report = samples.report("double_release", "failures=1");

        assertThat(report).startsWith("Race on isDone").contains("A stall is a fault");
        assertThat(samples.report("double_release", "plan=" + find("Replay: .*-Dsim.plan=(\\S+)", report)))
                .contains(find("(hash \\w+)", report));
    }

    @Test
    void stalls_explain_the_timeouts_of_a_correct_program_and_leave_its_seeds_unchanged() throws IOException {
        assertThat(samples.failures("single_release", "vary=false")).isEmpty();
        String summary = samples.summary("single_release");

        assertThat(summary).containsPattern("Dense runs: 8 of 8 further runs passed, with [\\d,]{3,} stalls");
        assertThat(samples.failures("single_release", "dense=false", "vary=false"))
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
    void assertion_in_every_run_hides_a_later_one_until_it_is_ignored() {
        assertThat(samples.report("two_assertions", "shrink=0", "dense=false"))
                .contains("[early]")
                .doesNotContain("[late]");
        assertThat(samples.report("ignored_assertion", "shrink=0", "dense=false"))
                .contains("[late]");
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
    void test_without_faults_lists_its_gaps() throws IOException {
        assertThat(samples.failures("tolerates")).isEmpty();

        assertThat(samples.summary("tolerates").replaceAll("java:\\d+", "java"))
                .containsSubsequence(
                        "Not checked:",
                        "- The counter at DenseSamples.java reached ",
                        "but never its threshold of 5000",
                        "- The test class never calls Journal.truncate",
                        "coverage.html");
    }

    @Test
    void server_that_exits_without_a_fault_fails_the_test() {
        assertThat(samples.report("exits", "shrink=0"))
                .startsWith("Failure without a fault")
                .contains("exited with status 3");
    }

    @Test
    void cpu_limit_ends_a_batch() throws IOException {
        assertThat(samples.failures("tolerates", "seeds=100000", "cpu=1s")).isEmpty();

        assertThat(samples.summary("tolerates")).containsPattern(": [\\d,]{1,6} seeds? passed");
    }
}
