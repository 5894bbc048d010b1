package planted;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ariadne.sim.engine.cause.Cause;
import dev.ariadne.sim.harness.Simulator;
import java.util.List;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Checks the order of the hypotheses for {@link SixBugs}, because only the first few are tested. {@link ReportsTest} has their whole reports. */
class SixBugsTest {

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

        assertThat(failures)
                .anyMatch(run -> Simulator.of(run.sim()).plan().faults().size() > 1);
        assertThat(failures)
                .allSatisfy(
                        run -> assertThat(run.causes()).extracting(Cause::kind).startsWith(kind));
    }
}
