package workloads;

import static org.assertj.core.api.Assertions.assertThat;
import static searching.Launches.find;

import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import searching.Launches;

/** One bug must not hide the next from the search. */
@Tag("live")
class SeveralBugsTest {
    private final Launches samples = new Launches(SeveralBugsSamples.class);

    @Test
    void later_runs_continue_past_a_known_finding_and_their_plans_replay() throws IOException {
        List<String> reports = samples.failures("early_error_and_no_recovery", "shrink=0");

        assertThat(reports).hasSize(2);
        assertThat(reports.get(0)).startsWith("Programming error at SeveralBugsSamples.java");
        String second = Launches.wholeReport(reports.get(1));
        assertThat(second)
                .startsWith("No recovery at Echo.java")
                .contains("This run also has a failure that is reported separately");
        String plan = find("Replay: .*-Dsim.plan=(\\S+)", reports.get(1));
        assertThat(samples.report("early_error_and_no_recovery", "plan=" + plan))
                .contains(find("(hash \\w+)", second));
    }

    @Test
    void failed_recovery_is_not_also_reported_as_lost_capacity() {
        assertThat(samples.failures("stays_offline", "shrink=0", "dense=false"))
                .singleElement()
                .asString()
                .startsWith("No recovery");
    }

    @Test
    void dying_thread_of_a_library_fails_the_test_but_does_not_end_the_search() {
        assertThat(samples.failures("dying_thread_and_lost_state", "shrink=0"))
                .satisfiesExactly(
                        first ->
                                assertThat(first).startsWith("Assertion failed").contains("[starts]"),
                        second -> assertThat(second).startsWith("Uncaught NoSuchElementException"));
    }

    @Test
    void two_bugs_that_fail_one_assertion_get_a_report_each() {
        assertThat(samples.failures("two_bugs_at_one_assertion", "shrink=5"))
                .map(report -> find("intact when (.*)]", report))
                .containsExactlyInAnyOrder("written", "being rewritten");
    }

    @Test
    void only_a_black_hole_loses_a_connection_permanently() {
        assertThat(samples.report("keeps_a_silent_connection", "shrink=0", "failures=1"))
                .contains("app did not finish")
                .doesNotContain("read without a timeout");
        assertThat(samples.failures("keeps_a_slow_connection")).isEmpty();
    }
}
