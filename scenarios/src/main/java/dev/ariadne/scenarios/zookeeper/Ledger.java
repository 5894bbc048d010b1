package dev.ariadne.scenarios.zookeeper;

import dev.ariadne.checker.history.History;
import dev.ariadne.checker.history.Moment;
import dev.ariadne.checker.history.Operation;
import dev.ariadne.checker.history.Outcome;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Records the requests and responses of all clients as a key-value history, together with the zxids in the responses.
 */
final class Ledger {
    private final List<Operation> operations = new ArrayList<>();

    /** The znode state that each transaction produced, by zxid. */
    private final TreeMap<Long, String> transactions = new TreeMap<>();

    private final Consumer<String> complaints;
    private int events;
    private long newest;

    /** @param complaints receives a message when responses contradict each other */
    Ledger(Consumer<String> complaints) {
        this.complaints = complaints;
    }

    /** Records an invocation, and returns its number for {@link #end}. */
    int begin(int client, String node, String function, @Nullable Object input, long nanos) {
        operations.add(
                new Operation(client, node, function, input, Outcome.UNKNOWN, null, new Moment(events++, nanos), null));
        return operations.size() - 1;
    }

    /** Records a response, which may show that the operation had a different effect than the requested one. */
    void end(int id, String function, @Nullable Object input, @Nullable Object output, long nanos) {
        Operation begun = operations.get(id);
        Moment now = new Moment(events++, nanos);
        operations.set(
                id,
                new Operation(begun.process(), begun.key(), function, input, Outcome.OK, output, begun.invoked(), now));
    }

    /** Records a znode state that a client has seen. The same zxid must always give the same state. */
    void saw(String node, Seen seen) {
        String state = node + "=" + seen.value() + " in version " + seen.version();
        String before = transactions.putIfAbsent(seen.changed(), state);
        if (before != null && !before.equals(state)) {
            complaints.accept("transaction %x made %s, and it made %s".formatted(seen.changed(), before, state));
        }
        newest = Math.max(newest, seen.changed());
    }

    /** Returns the highest zxid that any client has seen. */
    long newest() {
        return newest;
    }

    /** Returns the zxids that clients have seen, in ascending order. */
    SortedSet<Long> transactions() {
        return Collections.unmodifiableSortedSet(transactions.navigableKeySet());
    }

    /** Returns the number of leader epochs among the zxids that clients have seen. */
    int epochs() {
        TreeSet<Long> epochs = new TreeSet<>();
        transactions.keySet().forEach(transaction -> epochs.add(transaction >>> 32));
        return epochs.size();
    }

    History history() {
        return new History(operations);
    }

    /**
     * The state of a znode in a response.
     *
     * @param created the zxid that created the znode
     * @param changed the zxid that last modified it
     */
    record Seen(String value, long created, long changed, long version) {
        /** Parses the last four elements of a response. */
        static Seen of(List<Object> answer) {
            return new Seen((String) answer.get(2), (Long) answer.get(3), (Long) answer.get(4), (Long) answer.get(5));
        }
    }
}
