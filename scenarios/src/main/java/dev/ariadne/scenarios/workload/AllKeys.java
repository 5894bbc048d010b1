package dev.ariadne.scenarios.workload;

import dev.ariadne.checker.history.History;
import dev.ariadne.checker.history.Moment;
import dev.ariadne.checker.history.Operation;
import dev.ariadne.checker.history.Outcome;
import dev.ariadne.checker.search.OnlineChecker;
import dev.ariadne.kvstore.command.KvOperation;
import dev.ariadne.kvstore.command.Result;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Feeds a checker the history of all keys as one object, including the pages of range queries. Checking keys separately
 * is not enough: each key can be linearizable while a page shows a combination of values that never existed at one
 * time.
 */
final class AllKeys {
    /** Appended to a key to get the next possible key. */
    private static final String NEXT = "\u0000";

    /** Appended to a prefix to get an upper bound for all keys with that prefix. */
    private static final String END = "\uffff";

    private final OnlineChecker checker;

    /** The number of events so far. It is larger than in the per-key history, because it includes range queries. */
    private int events;

    /** The pending and completed operations, keyed by their invocation event. */
    private final TreeMap<Integer, Operation> operations = new TreeMap<>();

    private final LongSupplier clock;

    /**
     * @param checker checks all keys as one object
     * @param clock supplies the simulated time in nanoseconds
     */
    AllKeys(OnlineChecker checker, LongSupplier clock) {
        this.checker = checker;
        this.clock = clock;
    }

    /** Returns the history so far, including range queries. */
    History history() {
        return new History(List.copyOf(operations.values()));
    }

    /** Records the invocation of a single-key operation, and returns its counterpart in this history. */
    Operation invoke(Operation operation) {
        return invoke(operation.process(), operation.key(), operation.function(), operation.input());
    }

    /** Records a request for a page, and returns its operation in this history. */
    Operation invoke(long process, KvOperation.Range range) {
        return invoke(process, List.of(from(range), range.prefix().toUtf8() + END), "range", null);
    }

    private Operation invoke(long process, @Nullable Object key, String function, @Nullable Object input) {
        Operation begun = new Operation(
                process, key, function, input, Outcome.UNKNOWN, null, new Moment(events++, clock.getAsLong()), null);
        operations.put(begun.invoked().event(), begun);
        checker.invoke(begun);
        return begun;
    }

    /** Completes {@code begun} with the outcome and output of {@code operation}. */
    void complete(Operation begun, Operation operation) {
        complete(begun, begun.key(), operation.outcome(), operation.output());
    }

    /** Records a page. If more pages follow, this page covers the range only up to the page's last key. */
    void complete(Operation begun, KvOperation.Range range, Result.Page page) {
        Map<String, String> found = new LinkedHashMap<>();
        String last = "";
        for (Result.Pair pair : page.pairs()) {
            last = pair.key().toUtf8();
            found.put(last, pair.value().toUtf8());
        }
        String to = page.more() ? last + NEXT : range.prefix().toUtf8() + END;
        complete(begun, List.of(from(range), to), Outcome.OK, found);
    }

    /** Records that a request for a page failed. */
    void giveUp(Operation begun) {
        complete(begun, begun.key(), Outcome.FAIL, null);
    }

    private void complete(Operation begun, @Nullable Object key, Outcome outcome, @Nullable Object output) {
        Operation ended = new Operation(
                begun.process(),
                key,
                begun.function(),
                begun.input(),
                outcome,
                output,
                begun.invoked(),
                new Moment(events++, clock.getAsLong()));
        operations.put(begun.invoked().event(), ended);
        checker.complete(ended);
    }

    /**
     * Returns the lower bound of a range query. That is the prefix or the key that follows the previous page, whichever
     * is greater. The previous page may belong to a query for another prefix.
     */
    private static String from(KvOperation.Range range) {
        String prefix = range.prefix().toUtf8();
        String next = range.after() == null ? "" : range.after().toUtf8() + NEXT;
        return prefix.compareTo(next) > 0 ? prefix : next;
    }
}
