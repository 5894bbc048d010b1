package dev.ariadne.checker.report;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ariadne.checker.history.Outcome;
import dev.ariadne.checker.history.OutcomeCounts;
import dev.ariadne.checker.history.Recorder;
import dev.ariadne.checker.model.Models;
import dev.ariadne.checker.search.Limits;
import dev.ariadne.checker.search.LinearizabilityChecker;
import dev.ariadne.checker.search.OnlineChecker;
import dev.ariadne.checker.search.Verdict;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Tests that the results of the Java API state the numbers of successful, failed and indeterminate operations. */
class VerdictCountsTest {
    private static final OutcomeCounts COUNTS = new OutcomeCounts(1, 2, 3);

    private final Recorder history = new Recorder();
    private final OnlineChecker online = new OnlineChecker(Models.register(), 1000);

    VerdictCountsTest() {
        for (Outcome outcome : List.of(Outcome.OK, Outcome.FAIL, Outcome.FAIL, Outcome.UNKNOWN, Outcome.UNKNOWN)) {
            int id = invoke();
            history.complete(id, outcome, null, 0);
            online.complete(history.operation(id));
        }
        invoke();
    }

    private int invoke() {
        int client = history.history().operations().size();
        int id = history.invoke(client, "x", "write", "v" + client, 0);
        online.invoke(history.operation(id));
        return id;
    }

    @Test
    void verdict_has_the_counts_of_its_history() {
        Verdict verdict = LinearizabilityChecker.check(Models.register(), history.history(), Limits.steps(1000));
        assertThat(verdict.outcomes()).contains(COUNTS);
    }

    @Test
    void online_checker_counts_open_operations_as_indeterminate() {
        assertThat(online.outcomes()).isEqualTo(COUNTS);
    }
}
