package dev.ariadne.checker.transaction.history;

import dev.ariadne.checker.edn.EdnWriter;
import dev.ariadne.checker.history.Outcome;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import org.jetbrains.annotations.ApiStatus.Internal;
import org.jspecify.annotations.Nullable;

/**
 * An immutable history of transactions in order of invocation, with their steps.
 *
 * <p>All data is in int arrays, so a million transactions take about ten million ints. A transaction's steps are
 * contiguous, and are stored in order of completion. The elements of all list reads share one array.
 */
public final class TransactionHistory {
    /** The result of {@link #ended} for a transaction that never completed. */
    public static final int NEVER = Integer.MAX_VALUE;

    /** The {@link #value} of a read whose result is unknown. */
    public static final int UNKNOWN = -1;

    /** The {@link #value} of a read that found a register empty. */
    public static final int NIL = -2;

    private static final byte OK = 0;
    private static final byte FAILED = 1;
    private static final byte OPEN = 2;

    private final ObjectKind kind;
    private final boolean timed;
    private final int size;
    private final int[] processes;
    private final byte[] outcomes;
    private final int[] invoked;
    private final int[] ended;

    /** The first step of each transaction. {@link #to} holds the index just past each transaction's last step. */
    private final int[] from;

    private final int[] to;

    /** The key of each step. For a read, the array holds the key's bitwise complement. */
    private final int[] keys;

    private final int[] values;

    /** The transaction of each step. */
    private final int[] owners;

    /** The results of list reads. Each result is stored as its length followed by its elements. */
    private final int[] elements;

    private final List<String> remarks;
    private final Numbering processNames;
    private final Map<Integer, Object> clientIds;
    private final Numbering keyNames;
    private final ValueNumbering valueNames;

    private final @Nullable TransactionHistory inRealTime;

    TransactionHistory(TransactionRecorder recorder) {
        inRealTime = recorder.inRealTime;
        kind = recorder.kind;
        timed = recorder.timed;
        processes = recorder.processes.toArray();
        size = processes.length;
        outcomes = Arrays.copyOf(recorder.outcomes, size);
        invoked = recorder.invoked.toArray();
        ended = recorder.ended.toArray();
        for (int i = 0; i < size; i++) {
            ended[i] = ended[i] < 0 ? NEVER : ended[i];
        }
        from = recorder.from.toArray();
        to = recorder.to.toArray();
        keys = recorder.keys.toArray();
        values = recorder.values.toArray();
        owners = recorder.owners.toArray();
        elements = recorder.elements.toArray();
        remarks = recorder.remarks;
        processNames = recorder.processNames;
        clientIds = recorder.clientIds;
        keyNames = recorder.keyNames;
        valueNames = recorder.valueNames;
    }

    static byte code(Outcome outcome) {
        return switch (outcome) {
            case OK -> OK;
            case FAIL -> FAILED;
            case UNKNOWN -> OPEN;
        };
    }

    public ObjectKind kind() {
        return kind;
    }

    /** Returns whether events are in real-time order. If not, only the order within each process is known. */
    public boolean timed() {
        return timed;
    }

    /**
     * Returns the history to check for a level with real time. It differs from this one if equal timestamps allow no
     * single order of events that keeps all sessions without ordering different clients.
     */
    @Internal
    public TransactionHistory inRealTime() {
        return inRealTime == null ? this : inRealTime;
    }

    /** Returns messages for the user about how the history was read. */
    public List<String> remarks() {
        return remarks;
    }

    /** Returns the number of transactions. They are numbered from 0. */
    public int size() {
        return size;
    }

    /** Returns the number of a transaction's process. Processes are numbered from 0 in order of appearance. */
    public int process(int transaction) {
        return processes[transaction];
    }

    public @Nullable Object processName(int transaction) {
        Object clientId = clientIds.get(processes[transaction]);
        return clientId == null ? processNames.name(processes[transaction]) : clientId;
    }

    public int processCount() {
        return processNames.size();
    }

    public Outcome outcome(int transaction) {
        return switch (outcomes[transaction]) {
            case OK -> Outcome.OK;
            case FAILED -> Outcome.FAIL;
            default -> Outcome.UNKNOWN;
        };
    }

    /** Returns whether the transaction's commit was acknowledged. */
    public boolean ok(int transaction) {
        return outcomes[transaction] == OK;
    }

    /** Returns whether the transaction certainly aborted. */
    public boolean failed(int transaction) {
        return outcomes[transaction] == FAILED;
    }

    /** Returns the transaction's invocation event. */
    public int invoked(int transaction) {
        return invoked[transaction];
    }

    /** Returns the transaction's completion event, or {@link #NEVER}. */
    public int ended(int transaction) {
        return ended[transaction];
    }

    public int firstStep(int transaction) {
        return from[transaction];
    }

    /** Returns the step after the transaction's last one. */
    public int stepsEnd(int transaction) {
        return to[transaction];
    }

    /** Returns the total number of steps. */
    public int steps() {
        return keys.length;
    }

    public int transactionOf(int step) {
        return owners[step];
    }

    public boolean isRead(int step) {
        return keys[step] < 0;
    }

    /** Returns the number of a step's key, from 0. */
    public int key(int step) {
        int key = keys[step];
        return key < 0 ? ~key : key;
    }

    public int keyCount() {
        return keyNames.size();
    }

    public @Nullable Object keyName(int key) {
        return keyNames.name(key);
    }

    /**
     * Returns the number of the value that a step wrote, or that it read from a register. For a list read, it returns a
     * handle for {@link #length} and {@link #element}. It returns {@link #UNKNOWN} for a read whose result is unknown.
     */
    public int value(int step) {
        return values[step];
    }

    public @Nullable Object valueName(int value) {
        return value == NIL ? null : valueNames.name(value);
    }

    /** Returns the length of the list read whose {@link #value} is {@code list}. */
    public int length(int list) {
        return elements[list];
    }

    public int element(int list, int index) {
        return elements[list + 1 + index];
    }

    /** Returns the length of the common prefix of two lists. */
    public int commonPrefix(int list, int other) {
        int shorter = Math.min(elements[list], elements[other]);
        int differs = Arrays.mismatch(elements, list + 1, list + 1 + shorter, elements, other + 1, other + 1 + shorter);
        return differs < 0 ? shorter : differs;
    }

    /** Returns whether a step's transaction later writes to the same key. */
    @Internal
    public boolean writesLater(int step) {
        for (int later = step + 1; later < stepsEnd(transactionOf(step)); later++) {
            if (!isRead(later) && key(later) == key(step)) {
                return true;
            }
        }
        return false;
    }

    /** Identifies a step's transaction for messages, by its process and its invocation. */
    @Internal
    public String placeText(int step) {
        int transaction = transactionOf(step);
        return "process " + EdnWriter.excerpt(processName(transaction)) + " at event " + invoked(transaction);
    }

    /** Returns a step's key as messages show it. */
    @Internal
    public String keyText(int step) {
        return EdnWriter.excerpt(keyName(key(step)));
    }

    /** Returns a step's {@link #argument} as messages show it. */
    @Internal
    public String valueText(int step) {
        return EdnWriter.excerpt(argument(step));
    }

    /** Returns the value that a step read or wrote, as it was recorded. */
    public @Nullable Object argument(int step) {
        int value = values[step];
        if (value == UNKNOWN) {
            return null;
        }
        if (kind == ObjectKind.RW_REGISTER || !isRead(step)) {
            return valueName(value);
        }
        List<@Nullable Object> list = new ArrayList<>();
        for (int i = 0; i < length(value); i++) {
            list.add(valueName(element(value, i)));
        }
        return Collections.unmodifiableList(list);
    }
}
