package dev.ariadne.checker.search;

import dev.ariadne.checker.history.Operation;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.PriorityQueue;
import java.util.function.IntToLongFunction;

/**
 * Builds a valid order for a queue history that {@link QueueZones} has found linearizable.
 *
 * <p>For a FIFO queue, the first step is to order the elements. An element can come next only if no remaining element
 * precedes it in enqueue order or in dequeue order. Among the elements that are minimal in enqueue order, the one whose
 * dequeue is invoked first is also minimal in dequeue order, because some element must be minimal in both orders. Each
 * element is then enqueued as soon as its own enqueue and those of all earlier elements have been invoked, and likewise
 * for dequeues. Both points lie within the operations' intervals. Otherwise the earlier element with the latest
 * invocation would have been ordered later. No element is dequeued before it is enqueued.
 */
final class QueueOrder {
    private static final long NEVER = Integer.MAX_VALUE;

    private final QueueZones.Columns columns;
    private final boolean ordered;

    QueueOrder(QueueZones.Columns columns, boolean ordered) {
        this.columns = columns;
        this.ordered = ordered;
    }

    /** Returns the operations that took effect, in a valid order. */
    List<Operation> of(List<Operation> operations) {
        return of(operations, new int[0], List.of(), Map.of());
    }

    /**
     * Like {@link #of(List)}, for a history in which the queue is sometimes empty.
     *
     * @param gaps for each gap, the number of the first operation invoked after it
     * @param empty for each gap, the dequeues that find the queue empty. For an unordered queue, they are preceded by
     *     the indeterminate dequeues that remove its remaining elements. Those indeterminate dequeues are
     *     interchangeable
     * @param lost maps each element that those indeterminate dequeues remove to its gap
     */
    List<Operation> of(List<Operation> operations, int[] gaps, List<List<Integer>> empty, Map<Integer, Integer> lost) {
        List<List<Integer>> between = new ArrayList<>();
        for (int gap = 0; gap <= gaps.length; gap++) {
            between.add(new ArrayList<>());
        }
        for (int element : present()) {
            between.get(lost.getOrDefault(element, gapsBefore(element, gaps))).add(element);
        }
        long[] keys = new long[operations.size()];
        int[] numbers = new int[operations.size()];
        int count = 0;
        int put = 0;
        int taken = 0;
        for (int gap = 0; gap <= gaps.length; gap++) {
            int begin = gap == 0 ? 0 : gaps[gap - 1] - 1; // the last operation invoked before the gap
            for (int number : gap == 0 ? List.<Integer>of() : empty.get(gap - 1)) {
                keys[count] = (long) begin << Integer.SIZE | count;
                numbers[count++] = number;
            }
            for (int element : ordered ? row(between.get(gap)) : between.get(gap)) {
                int putter = columns.putter[element];
                int taker = columns.taker[element];
                put = Math.max(ordered ? put : begin, Math.max(begin, putter));
                keys[count] = (long) put << Integer.SIZE | count;
                numbers[count++] = putter;
                if (taker >= 0 && (ordered || columns.element[taker] == element)) {
                    taken = Math.max(ordered ? Math.max(taken, begin) : put, Math.max(putter, taker));
                    keys[count] = (long) taken << Integer.SIZE | count;
                    numbers[count++] = taker;
                }
            }
        }
        Arrays.sort(keys, 0, count);
        List<Operation> order = new ArrayList<>();
        for (int i = 0; i < count; i++) {
            order.add(operations.get(numbers[(int) keys[i]]));
        }
        return order;
    }

    /** An element that is never dequeued comes after the last moment at which the queue is empty. */
    private int gapsBefore(int element, int[] gaps) {
        int taker = columns.taker[element];
        int last = Math.max(columns.putter[element], taker);
        int before = 0;
        while (before < gaps.length && (taker < 0 || gaps[before] <= last)) {
            before++;
        }
        return before;
    }

    /** Returns the elements that are known to have been enqueued. */
    private List<Integer> present() {
        List<Integer> present = new ArrayList<>();
        for (int element = 0; element < columns.elements(); element++) {
            if (columns.taker[element] >= 0 || columns.completed[columns.putter[element]] < NEVER) {
                present.add(element);
            }
        }
        return present;
    }

    private List<Integer> row(List<Integer> present) {
        Ends byPut = new Ends(present, element -> columns.invoked[columns.putter[element]]);
        Ends putBy = new Ends(present, element -> columns.completed[columns.putter[element]]);
        PriorityQueue<Long> candidates = new PriorityQueue<>();
        boolean[] placed = new boolean[columns.elements()];
        List<Integer> row = new ArrayList<>();
        while (row.size() < present.size()) {
            putBy.skip(placed);
            while (byPut.hasNext() && byPut.next() < putBy.next()) {
                int element = byPut.take();
                candidates.add(asked(element) << Integer.SIZE | element);
            }
            int element = candidates.remove().intValue();
            placed[element] = true;
            row.add(element);
        }
        return row;
    }

    /** Returns the earliest time at which an element can be dequeued. */
    private long asked(int element) {
        int taker = columns.taker[element];
        return taker < 0 ? NEVER : columns.invoked[Math.max(taker, columns.putter[element])];
    }

    /** Iterates over elements in ascending order of a time that is given for each element. */
    private static final class Ends {
        /** Each key has a time in its upper half and an element in its lower half. */
        private final long[] keys;

        private int next;

        Ends(List<Integer> elements, IntToLongFunction time) {
            keys = elements.stream()
                    .mapToLong(element -> time.applyAsLong(element) << Integer.SIZE | element)
                    .sorted()
                    .toArray();
        }

        boolean hasNext() {
            return next < keys.length;
        }

        /** Returns the time of the next element. */
        long next() {
            return keys[next] >>> Integer.SIZE;
        }

        int take() {
            return (int) keys[next++];
        }

        void skip(boolean[] placed) {
            while (placed[(int) keys[next]]) {
                next++;
            }
        }
    }
}
