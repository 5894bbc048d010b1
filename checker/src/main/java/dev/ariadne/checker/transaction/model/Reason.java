package dev.ariadne.checker.transaction.model;

import dev.ariadne.checker.transaction.graph.Dependency;
import dev.ariadne.checker.transaction.history.TransactionHistory;
import org.jetbrains.annotations.ApiStatus.Internal;
import org.jspecify.annotations.Nullable;

/**
 * The reason why one transaction precedes another.
 *
 * @param kind the kind of dependency
 * @param key the key that both accessed, or null for a time dependency
 * @param value the version that the first transaction wrote or read, or null for the initial version
 * @param next the version that the second transaction wrote, or null if it only read
 * @param firstStep the index of the first transaction's step, or -1 for a time dependency
 * @param secondStep the index of the second transaction's step, or -1 for a time dependency
 * @param words an explanation in which {@code %1$s} and {@code %2$s} stand for the two transactions
 */
public record Reason(
        Dependency kind,
        @Nullable Object key,
        @Nullable Object value,
        @Nullable Object next,
        int firstStep,
        int secondStep,
        String words) {
    /** Returns the reason for a process or real-time dependency. */
    public static Reason ofTime(Dependency kind, TransactionHistory history, int first, int second) {
        String words = kind == Dependency.PROCESS
                ? "the same process ran %1$s and then %2$s"
                : "%1$s had ended at event " + history.ended(first) + ", before %2$s began at event "
                        + history.invoked(second);
        return new Reason(kind, null, null, null, -1, -1, words);
    }

    /** Returns the reason for a dependency between two steps of a history. */
    @Internal
    public static Reason ofSteps(
            TransactionHistory history, Dependency kind, int first, int second, @Nullable Object value, String words) {
        return new Reason(
                kind,
                history.keyName(history.key(second)),
                value,
                history.isRead(second) ? null : history.argument(second),
                first - history.firstStep(history.transactionOf(first)),
                second - history.firstStep(history.transactionOf(second)),
                words);
    }

    /** Returns the explanation with the given names for the two transactions. */
    public String words(String first, String second) {
        return words.replace("%1$s", first).replace("%2$s", second);
    }
}
