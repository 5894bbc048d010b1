package dev.ariadne.checker.transaction.isolation;

import dev.ariadne.checker.history.OutcomeCounts;
import dev.ariadne.checker.transaction.history.TransactionHistory;
import dev.ariadne.checker.transaction.model.ConsistencyModel;
import dev.ariadne.checker.transaction.model.Decision;
import dev.ariadne.checker.transaction.model.Occurrence;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;

/**
 * The result of checking a history of transactions.
 *
 * @param history the history that was checked
 * @param level the requested model
 * @param decision whether the history satisfies that model
 * @param occurrences the anomalies found, worst first, including those that only other models forbid
 * @param strongest the strongest of the {@link ConsistencyModel#DECIDED} models that hold; empty if not even read
 *     uncommitted does
 * @param undecided the models that the search could not decide
 */
public record IsolationVerdict(
        TransactionHistory history,
        ConsistencyModel level,
        Decision decision,
        List<Occurrence> occurrences,
        Set<ConsistencyModel> strongest,
        Set<ConsistencyModel> undecided) {
    /** Returns the numbers of committed, aborted and indeterminate transactions. */
    public OutcomeCounts outcomes() {
        return OutcomeCounts.of(IntStream.range(0, history.size()).mapToObj(history::outcome));
    }
}
