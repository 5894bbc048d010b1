package workloads;

import static org.assertj.core.api.Assertions.assertThat;
import static searching.Launches.find;

import dev.ariadne.sim.engine.finding.AcceptedFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import searching.Launches;

/** One bug must not hide the next from the search. */
@Tag("live")
@Tag("rotated")
class SeveralBugsTest {
    private final Launches samples = new Launches(SeveralBugsSamples.class);

    @Test
    void bug_in_every_run_hides_a_later_one_only_until_it_is_accepted(@TempDir Path top) throws IOException {
        String test = "early_error_and_no_recovery";
        assertThat(samples.report(test, "shrink=0", "top=" + top))
                .startsWith("Programming error at SeveralBugsSamples.java");

        samples.failures(test, "accept=true", "top=" + top);
        Path file = top.resolve(AcceptedFile.NAME);
        Files.write(
                file,
                Files.readAllLines(file).stream()
                        .filter(line -> !line.contains("No recovery"))
                        .toList());
        String report = samples.report(test, "shrink=0", "top=" + top);

        assertThat(report).startsWith("No recovery at Echo.java").containsPattern("accepted .*Programming error");
        assertThat(samples.report(test, "top=" + top, find("Replay: .*-Dsim.((seed|plan)=[^\\s']+)", report)))
                .startsWith("No recovery");
    }

    @Test
    void failed_recovery_is_not_also_reported_as_lost_capacity() {
        assertThat(samples.failures("stays_offline", "shrink=0", "dense=false"))
                .singleElement()
                .asString()
                .startsWith("No recovery");
    }

    @Test
    void dying_thread_of_a_library_fails_the_test() {
        assertThat(samples.report("dying_thread_and_lost_state", "shrink=0"))
                .startsWith("Uncaught NoSuchElementException");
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
