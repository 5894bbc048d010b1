package dev.ariadne.checker.transaction.history;

import dev.ariadne.checker.history.Outcome;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Transactions in order of invocation, and the steps of which they are made. Immutable.
 *
 * <p>All is in arrays of numbers, so that a million transactions take some ten million ints. The steps of a transaction lie side
 * by side, those of the transaction that ended first in front. A read of a list has its elements in one array with all others.
 */
public final class TransactionHistory {
    /** {@link #ended} of a transaction that never did. */
    public static final int NEVER = Integer.MAX_VALUE;

    /** {@link #value} of a read of which nobody knows the answer. */
    public static final int UNKNOWN = -1;

    /** {@link #value} of a register that has no value yet. */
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

    /** By transaction: its first step, and the one after its last. */
    private final int[] from;

    private final int[] to;

    /** By step: the key of a write, or the complement of the key of a read. */
    private final int[] keys;

    private final int[] values;

    /** By step: the transaction. */
    private final int[] owners;

    /** Reads of lists, one after another: the length, then the elements. */
    private final int[] elements;

    private final List<String> remarks;
    private final Numbering processNames;
    private final Map<Integer, Object> clientIds;
    private final Numbering keyNames;
    private final ValueNumbering valueNames;

    TransactionHistory(TransactionRecorder recorder) {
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

    /** Whether events are in the order of time; if not, only those of the same process are. */
    public boolean timed() {
        return timed;
    }

    /** What its reader should know of how it was read, as sentences. */
    public List<String> remarks() {
        return remarks;
    }

    /** How many transactions there are; they are numbered from 0. */
    public int size() {
        return size;
    }

    /** Number of the process, from 0 in order of appearance. */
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

    /** True if it has answered that it is committed. */
    public boolean ok(int transaction) {
        return outcomes[transaction] == OK;
    }

    /** True if it is certain that it did not happen. */
    public boolean failed(int transaction) {
        return outcomes[transaction] == FAILED;
    }

    /** The event at which it began. */
    public int invoked(int transaction) {
        return invoked[transaction];
    }

    /** The event at which its client learned how it ended, or {@link #NEVER}. */
    public int ended(int transaction) {
        return ended[transaction];
    }

    public int firstStep(int transaction) {
        return from[transaction];
    }

    /** The step after its last one. */
    public int stepsEnd(int transaction) {
        return to[transaction];
    }

    /** How many steps there are in all. */
    public int steps() {
        return keys.length;
    }

    public int transactionOf(int step) {
        return owners[step];
    }

    public boolean isRead(int step) {
        return keys[step] < 0;
    }

    /** Number of the key, from 0. */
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
     * Number of the value written, or read from a register; of a read of a list, where its elements are. {@link #UNKNOWN} if nobody
     * knows what was read.
     */
    public int value(int step) {
        return values[step];
    }

    public @Nullable Object valueName(int value) {
        return value == NIL ? null : valueNames.name(value);
    }

    /** How many elements a read of a list returned, whose value is {@code list}. */
    public int length(int list) {
        return elements[list];
    }

    public int element(int list, int index) {
        return elements[list + 1 + index];
    }

    /** How many elements at the beginning two lists have in common. */
    public int commonPrefix(int list, int other) {
        int shorter = Math.min(elements[list], elements[other]);
        int differs = Arrays.mismatch(elements, list + 1, list + 1 + shorter, elements, other + 1, other + 1 + shorter);
        return differs < 0 ? shorter : differs;
    }

    /** What a step read or wrote, as the recorder had it. */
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
