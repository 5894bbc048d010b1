package dev.ariadne.checker.transaction.history;

import static com.google.common.base.Preconditions.checkArgument;
import static com.google.common.base.Preconditions.checkState;

import dev.ariadne.checker.history.Outcome;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Records transactions whose steps are known when they complete. The order of the calls is the order of the events.
 * Call {@link #invoke} before a transaction begins. When it has ended, record its steps and then call
 * {@link #complete}:
 *
 * <pre>{@code
 * TransactionRecorder recorder = new TransactionRecorder(ObjectKind.LIST_APPEND);
 * int id = recorder.invoke(process);
 * …
 * recorder.read("x", List.of(1, 2));
 * recorder.write("y", 3);
 * recorder.complete(id, Outcome.OK);
 * }</pre>
 *
 * <p>This class is not thread-safe. For blocking clients, {@link dev.ariadne.checker.history.Recorder#transaction} is
 * simpler.
 */
public final class TransactionRecorder {
    private static final int NOT_ENDED = -1;

    final ObjectKind kind;
    final Ints processes = new Ints(0);
    byte[] outcomes = new byte[8];
    final Ints invoked = new Ints(0);
    final Ints ended = new Ints(0);
    final Ints from = new Ints(0);
    final Ints to = new Ints(0);
    final Ints keys = new Ints(0);
    final Ints values = new Ints(0);
    final Ints owners = new Ints(0);
    final Ints elements = new Ints(0);
    final Numbering processNames = new Numbering();

    /**
     * Maps a process number to its client's id. It contains only the processes that reports show under a different id
     * than the one in the history.
     */
    final Map<Integer, Object> clientIds = new LinkedHashMap<>();

    final Numbering keyNames = new Numbering();
    final ValueNumbering valueNames = new ValueNumbering();

    private int events;
    boolean timed = true;
    List<String> remarks = List.of();

    @Nullable
    TransactionHistory inRealTime;

    public TransactionRecorder(ObjectKind kind) {
        this.kind = kind;
    }

    /** Begins a transaction and returns its number. */
    public int invoke(@Nullable Object process) {
        int transaction = processes.size();
        processes.add(processNames.number(process));
        if (transaction == outcomes.length) {
            outcomes = Arrays.copyOf(outcomes, 2 * transaction);
        }
        outcomes[transaction] = TransactionHistory.code(Outcome.UNKNOWN);
        invoked.add(events++);
        ended.add(NOT_ENDED);
        from.add(0);
        to.add(0);
        return transaction;
    }

    /** Like {@link #invoke(Object)}, for a process that reports show under its client's id. */
    int invoke(long process, Object clientId) {
        if (!clientId.equals(process)) {
            clientIds.put(processNames.number(process), clientId);
        }
        return invoke(process);
    }

    /** Adds a write or append to the transaction that completes next. */
    public void write(@Nullable Object key, @Nullable Object value) {
        keys.add(keyNames.number(key));
        values.add(valueNames.number(value));
    }

    /**
     * Adds a read of a register's value or a list's elements to the transaction that completes next. Null means that
     * the key was absent.
     */
    public void read(@Nullable Object key, @Nullable Object value) {
        keys.add(~keyNames.number(key));
        if (kind == ObjectKind.RW_REGISTER) {
            values.add(value == null ? TransactionHistory.NIL : valueNames.number(value));
            return;
        }
        checkArgument(
                value == null || value instanceof List<?>, "a read of a list returned %s, which is not a list", value);
        List<?> list = value == null ? List.of() : (List<?>) value;
        values.add(elements.size());
        elements.add(list.size());
        for (Object element : list.toArray()) {
            elements.add(valueNames.number(element));
        }
    }

    /** Adds a read with an unknown result to the transaction that completes next. */
    public void readUnknown(@Nullable Object key) {
        keys.add(~keyNames.number(key));
        values.add(TransactionHistory.UNKNOWN);
    }

    /** Completes a transaction. Its steps are those added since the previous completion. */
    public void complete(int transaction, Outcome outcome) {
        end(transaction, outcome, events++);
    }

    /** Ends a transaction that will never complete. Its steps are those added since the previous completion. */
    public void abandon(int transaction) {
        end(transaction, Outcome.UNKNOWN, TransactionHistory.NEVER);
    }

    /** Declares that only the order within each process is known, and not real time. */
    public void withoutTime() {
        timed = false;
    }

    /** Skips an event number, for an event that does not belong to a transaction. */
    public void skipEvent() {
        events++;
    }

    /** Returns the number of steps recorded. */
    int steps() {
        return keys.size();
    }

    /** Reopens the most recently abandoned transactions, and keeps only the first {@code steps} steps. */
    void reopen(Iterable<Integer> transactions, int steps) {
        transactions.forEach(transaction -> ended.set(transaction, NOT_ENDED));
        keys.truncate(steps);
        values.truncate(steps);
        owners.truncate(steps);
    }

    /** Sets the next event number, which must not decrease. */
    void skipTo(int event) {
        checkArgument(event >= events, "event %s after event %s", event, events - 1);
        events = event;
    }

    private void end(int transaction, Outcome outcome, int event) {
        checkArgument(transaction >= 0 && transaction < processes.size(), "no transaction %s", transaction);
        checkState(ended.get(transaction) == NOT_ENDED, "transaction %s ends twice", transaction);
        ended.set(transaction, event);
        outcomes[transaction] = TransactionHistory.code(outcome);
        from.set(transaction, owners.size());
        while (owners.size() < keys.size()) {
            owners.add(transaction);
        }
        to.set(transaction, owners.size());
    }

    /** Returns the history so far. Open transactions are indeterminate and have no known steps. */
    public TransactionHistory history() {
        checkState(owners.size() == keys.size(), "steps were added without completing their transaction");
        return new TransactionHistory(this);
    }
}
