package dev.ariadne.checker.search;

import dev.ariadne.checker.history.Operation;
import dev.ariadne.checker.history.Outcome;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jetbrains.annotations.ApiStatus.Internal;
import org.jspecify.annotations.Nullable;

/**
 * Checks causal consistency of registers to which each value is written only once. Every client must see its causal
 * past, but clients may see concurrent writes in different orders.
 *
 * <p>An operation depends on the earlier operations of its client, on the write that it read, and on their
 * dependencies. There are three kinds of violation (Bouajjani, Enea, Guerraoui and Hamza 2017, §5). In the first, an
 * operation depends on itself. In the second, a read returns a value although it depends on a write that replaced that
 * value. In the third, a read returns nothing although it depends on a write. A vector clock suffices to represent an
 * operation's dependencies.
 */
@Internal
public final class CausalRegisters {
    /** The maximum total number of vector clock entries. */
    private static final long CLOCKS_MAX = 200_000_000;

    private static final int NONE = -1;

    /**
     * A violation.
     *
     * @param read the first read that violates causal consistency
     * @param write the write that it missed, or null if the read depends on itself or its value was never written
     */
    public record Broken(Operation read, @Nullable Operation write) {}

    private final List<Operation> operations = new ArrayList<>();

    /** The client of each operation. {@link #turn} is the number of that client's earlier operations. */
    private int[] client = new int[0];

    private int[] turn = new int[0];

    /** The write that each read saw, or {@code NONE}. */
    private int[] source = new int[0];

    /** The vector clock of each operation: how many operations of each client it depends on. */
    private int[] @Nullable [] past = new int[0][];

    /** For each client and key, that client's writes to the key, in order. */
    private final List<Map<@Nullable Object, List<Integer>>> writes = new ArrayList<>();

    private CausalRegisters() {}

    /**
     * Returns the first violation of causal consistency, or null. A read that returned {@code initial} saw no write.
     *
     * @param history the successful reads, and the writes
     * @throws IllegalArgumentException if there are too many operations and clients to check
     */
    public static @Nullable Broken broken(List<Operation> history, @Nullable Object initial) {
        return new CausalRegisters().find(history, initial);
    }

    private @Nullable Broken find(List<Operation> history, @Nullable Object initial) {
        for (Operation operation : history) {
            if (operation.outcome() != Outcome.FAIL) {
                operations.add(operation);
            }
        }
        int size = operations.size();
        client = new int[size];
        turn = new int[size];
        source = new int[size];
        past = new int[size][];
        Map<Long, Integer> clients = new LinkedHashMap<>();
        Map<List<@Nullable Object>, Integer> written = new LinkedHashMap<>();
        List<List<Integer>> turns = new ArrayList<>();
        for (int number = 0; number < size; number++) {
            Operation operation = operations.get(number);
            client[number] = clients.computeIfAbsent(operation.process(), unused -> clients.size());
            if (client[number] == turns.size()) {
                turns.add(new ArrayList<>());
                writes.add(new LinkedHashMap<>());
            }
            turn[number] = turns.get(client[number]).size();
            turns.get(client[number]).add(number);
            if (isWrite(number)) {
                written.put(Arrays.asList(operation.key(), operation.argument()), number);
                writes.get(client[number])
                        .computeIfAbsent(operation.key(), unused -> new ArrayList<>())
                        .add(number);
            }
        }
        if ((long) size * clients.size() > CLOCKS_MAX) {
            throw new IllegalArgumentException("too many operations and clients to check causal consistency");
        }
        for (int number = 0; number < size; number++) {
            Operation operation = operations.get(number);
            Integer writer = written.get(Arrays.asList(operation.key(), operation.output()));
            source[number] = isWrite(number) || writer == null ? NONE : writer;
            boolean saw = !Objects.equals(operation.output(), initial);
            if (!isWrite(number) && writer == null && saw) {
                return new Broken(operation, null);
            }
        }
        return order(turns);
    }

    private boolean isWrite(int number) {
        return operations.get(number).function().equals("write");
    }

    /** Visits the operations in dependency order. */
    private @Nullable Broken order(List<List<Integer>> turns) {
        int[] next = new int[turns.size()];
        boolean moves = true;
        while (moves) {
            moves = false;
            for (int each = 0; each < next.length; each++) {
                while (next[each] < turns.get(each).size()) {
                    int number = turns.get(each).get(next[each]);
                    if (source[number] != NONE && past[source[number]] == null) {
                        break;
                    }
                    int write = place(
                            number, next[each] == 0 ? NONE : turns.get(each).get(next[each] - 1));
                    if (write != NONE) {
                        return new Broken(operations.get(number), operations.get(write));
                    }
                    next[each]++;
                    moves = true;
                }
            }
        }
        for (int each = 0; each < next.length; each++) {
            if (next[each] < turns.get(each).size()) {
                return new Broken(operations.get(turns.get(each).get(next[each])), null);
            }
        }
        return null;
    }

    /**
     * Computes an operation's vector clock. Returns a write that the operation should have seen but missed, or
     * {@code NONE}.
     */
    private int place(int number, int before) {
        int[] based = before == NONE ? new int[writes.size()] : based(before).clone();
        int saw = source[number];
        if (saw != NONE) {
            int[] other = based(saw);
            for (int each = 0; each < based.length; each++) {
                based[each] = Math.max(based[each], other[each]);
            }
        }
        based[client[number]] = turn[number] + 1;
        past[number] = based;
        return isWrite(number) ? NONE : overlooked(number, saw, based);
    }

    private int[] based(int number) {
        int[] based = past[number];
        if (based == null) {
            throw new AssertionError("operation " + number + " is not placed");
        }
        return based;
    }

    private int overlooked(int number, int saw, int[] based) {
        for (int each = 0; each < based.length; each++) {
            List<Integer> own =
                    writes.get(each).getOrDefault(operations.get(number).key(), List.of());
            int last = NONE;
            int from = 0;
            int to = own.size();
            while (from < to) {
                int middle = (from + to) >>> 1;
                if (turn[own.get(middle)] < based[each]) {
                    last = own.get(middle);
                    from = middle + 1;
                } else {
                    to = middle;
                }
            }
            boolean later = last != NONE && last != saw && (saw == NONE || based(last)[client[saw]] > turn[saw]);
            if (later) {
                return last;
            }
        }
        return NONE;
    }
}
