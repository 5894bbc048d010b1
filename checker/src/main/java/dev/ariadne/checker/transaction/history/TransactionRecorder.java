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
 * Writes transactions down while they happen. The order of the calls is the order of the events: call {@link #invoke} before a
 * transaction begins, and when it has ended say what it read and wrote, step by step, and then {@link #complete} how it ended:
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
 * Not thread-safe; callers on several threads take a lock.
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

    /** The client's id by process number, for processes whose id in the history is not the one to display. */
    final Map<Integer, Object> clientIds = new LinkedHashMap<>();

    final Numbering keyNames = new Numbering();
    final ValueNumbering valueNames = new ValueNumbering();

    private int events;
    boolean timed = true;
    List<String> remarks = List.of();

    public TransactionRecorder(ObjectKind kind) {
        this.kind = kind;
    }

    /** A process begins a transaction, which gets the number that is returned. */
    public int invoke(@Nullable Object process) {
        return begin(processNames.number(process));
    }

    /** Like {@link #invoke(Object)}, for a process that reports show under its client's id. */
    int invoke(long process, Object clientId) {
        int number = processNames.number(process);
        if (!clientId.equals(process)) {
            clientIds.put(number, clientId);
        }
        return begin(number);
    }

    /** The same by the process's number. */
    int begin(int process) {
        int transaction = processes.size();
        processes.add(process);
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

    /** The next step of the transaction that ends next wrote {@code value}, or appended it. */
    public void write(@Nullable Object key, @Nullable Object value) {
        keys.add(keyNames.number(key));
        values.add(valueNames.number(value));
    }

    /** The next step of the transaction that ends next read {@code value}: a register's, or the list of all elements; null if there was none. */
    public void read(@Nullable Object key, @Nullable Object value) {
        keys.add(~keyNames.number(key));
        if (kind == ObjectKind.RW_REGISTER) {
            values.add(value == null ? TransactionHistory.NIL : valueNames.number(value));
            return;
        }
        checkArgument(value == null || value instanceof List<?>, "a read of a list returned %s, which is none", value);
        List<?> list = value == null ? List.of() : (List<?>) value;
        values.add(elements.size());
        elements.add(list.size());
        for (Object element : list) {
            elements.add(valueNames.number(element));
        }
    }

    /** The next step of the transaction that ends next was a read of which nobody knows the answer. */
    public void readUnknown(@Nullable Object key) {
        keys.add(~keyNames.number(key));
        values.add(TransactionHistory.UNKNOWN);
    }

    /** A transaction ends; its steps are those told since another one ended. */
    public void complete(int transaction, Outcome outcome) {
        end(transaction, outcome, events++);
    }

    /** Nobody will hear of a transaction any more; its steps are those told since another one ended. */
    public void abandon(int transaction) {
        end(transaction, Outcome.UNKNOWN, TransactionHistory.NEVER);
    }

    /** Adds a step by its numbers, as {@link TransactionHistory} has them. */
    void step(int key, int value) {
        keys.add(key);
        values.add(value);
    }

    /** Begins a list of that length and returns where it is; its elements are added to {@link #elements}. */
    int list(int length) {
        elements.add(length);
        return elements.size() - 1;
    }

    /** Only the order of each process's own transactions is known, not when they were in time. */
    public void withoutTime() {
        timed = false;
    }

    /** Leaves out the number of an event that is no transaction's. */
    public void skipEvent() {
        events++;
    }

    /** How many steps were told. */
    int steps() {
        return keys.size();
    }

    /** Takes back that some transactions were abandoned, which were the last to end, and all steps but so many. */
    void reopen(Iterable<Integer> transactions, int steps) {
        transactions.forEach(transaction -> ended.set(transaction, NOT_ENDED));
        keys.truncate(steps);
        values.truncate(steps);
        owners.truncate(steps);
    }

    /** The next event has that number, which is none before the one that it would have. */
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

    /** What happened so far. Transactions that have not ended may still take effect, but of their steps nothing is known. */
    public TransactionHistory history() {
        checkState(owners.size() == keys.size(), "steps of a transaction that has not ended");
        return new TransactionHistory(this);
    }
}
