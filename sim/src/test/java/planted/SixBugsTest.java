package planted;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ariadne.sim.story.Cause;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import searching.Launches;

/** Checks that the first screen of each failure report of {@link SixBugs} names the cause and its source line. */
class SixBugsTest {
    private static final int FIRST_SCREEN = 40;

    /** Runs one test under JUnit, and returns the start of its failure report from the heading of the cause on. */
    private static String likelyCause(String test) {
        String report = new Launches(SixBugs.class).report(test);
        String screen = report.lines().limit(FIRST_SCREEN).collect(Collectors.joining("\n"));
        assertThat(screen).contains("Likely cause:");
        return screen.substring(screen.indexOf("Likely cause:")).replaceAll("\\s+", " ");
    }

    @Test
    @Tag("live")
    void missing_sync() {
        assertThat(likelyCause("acknowledged_entries_survive"))
                .contains("Power loss on journal", "bytes of journal.txt that were never synced")
                .contains("last written at " + SourceLines.of(Journal.class, "write") + ",")
                .doesNotContain("bytes of access.log");
    }

    @Test
    @Tag("live")
    void rename_without_a_sync() {
        assertThat(likelyCause("saved_documents_can_be_read"))
                .contains("Power loss on store", "undid the rename of /documents/letter-", "directory was not synced")
                .contains("renamed at " + SourceLines.of(DocumentStore.class, "rename") + ",");
    }

    @Test
    @Tag("live")
    void retry_that_is_not_idempotent() {
        assertThat(likelyCause("each_deposit_counts_once"))
                .contains("A response from account to customer was lost", "the retry was processed as well")
                .contains(SourceLines.of(SixBugs.class, "retry"));
    }

    @Test
    @Tag("live")
    void lease_that_outlives_a_pause() {
        assertThat(likelyCause("reports_are_stored_in_the_order_of_their_leases"))
                .contains("was paused for", "acted on a time check from before the pause", "took over")
                .contains("last read the clock at " + SourceLines.of(Leases.class, "check") + ",")
                .contains(SourceLines.of(Leases.class, "act"));
    }

    @Test
    void lock_order_deadlock() {
        assertThat(likelyCause("opposite_transfers_complete"))
                .contains("Deadlock on bank")
                .contains("waits at " + SourceLines.of(Bank.class, "second lock"))
                .contains("took at " + SourceLines.of(Bank.class, "first lock"));
    }

    @Test
    void server_that_dies_at_startup() {
        assertThat(likelyCause("starts_with_a_minimal_configuration"))
                .contains("greeter exited with status 1", "NumberFormatException", "loading greeter.properties")
                .contains("thrown at " + SourceLines.of(Greeter.class, "parse") + ",");
    }

    @Tag("live")
    @ParameterizedTest
    @CsvSource({
        "acknowledged_entries_survive, UNSYNCED_DATA",
        "saved_documents_can_be_read, UNSYNCED_RENAME",
        "each_deposit_counts_once, LOST_RESPONSE",
        "reports_are_stored_in_the_order_of_their_leases, PAUSE"
    })
    void cause_ranks_first_in_runs_that_were_not_shrunk(String test, Cause.Kind kind) {
        List<TracedRun> failures = LongStream.rangeClosed(1, 8)
                .mapToObj(seed -> TracedRun.of(SixBugs.class, test, seed))
                .filter(run -> run.sim().violation() != null)
                .toList();

        assertThat(failures).anyMatch(run -> run.sim().plan().faults().size() > 1);
        assertThat(failures)
                .allSatisfy(
                        run -> assertThat(run.causes()).extracting(Cause::kind).startsWith(kind));
    }
}
