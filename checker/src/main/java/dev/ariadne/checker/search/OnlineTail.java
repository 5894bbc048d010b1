package dev.ariadne.checker.search;

import dev.ariadne.checker.history.Operation;
import java.util.Arrays;

/**
 * Buffers the recent events of an {@link OnlineObject}, which its settled frontier has not processed yet. It also holds
 * their operations and all open operations. An operation's number is reused once the frontier has finished with it.
 */
final class OnlineTail {
    enum Status {
        OPEN,
        ANSWERED,
        FAILED,
        LOST
    }

    // ---- indexed by operation number

    Operation[] operations = new Operation[16];
    Status[] fates = new Status[16];

    /** The count of allocated numbers, including free ones. */
    int numbers;

    private int[] free = new int[16];
    private int freed;

    // ---- indexed by position in the tail

    /** An operation's number for an invocation, or its bitwise complement for a successful completion. */
    int[] events = new int[16];

    int size;

    /** Records an invocation and returns the operation's number. */
    int add(Operation operation) {
        int number = freed > 0 ? free[--freed] : numbers++;
        if (number >= operations.length) {
            operations = Arrays.copyOf(operations, 2 * number);
            fates = Arrays.copyOf(fates, 2 * number);
        }
        operations[number] = operation;
        fates[number] = Status.OPEN;
        append(number);
        return number;
    }

    /** Records a successful completion. */
    void answer(int number, Operation operation) {
        operations[number] = operation;
        fates[number] = Status.ANSWERED;
        append(~number);
    }

    private void append(int event) {
        if (size == events.length) {
            events = Arrays.copyOf(events, 2 * size);
        }
        events[size++] = event;
    }

    /** Makes a number available for reuse. */
    void release(int number) {
        if (freed == free.length) {
            free = Arrays.copyOf(free, 2 * freed);
        }
        free[freed++] = number;
    }

    /** Removes the first {@code count} events. */
    void forget(int count) {
        size -= count;
        System.arraycopy(events, count, events, 0, size);
    }
}
