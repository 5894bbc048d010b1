package dev.ariadne.checker.search;

import dev.ariadne.checker.history.Operation;
import dev.ariadne.checker.model.Model;
import dev.ariadne.checker.model.SetModel;
import dev.ariadne.checker.model.SetModel.Growth;
import java.util.Arrays;
import java.util.Collection;
import java.util.List;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * The fast path for sets in which each element is added once and never removed, and reads return the whole set.
 *
 * <p>Of any two reads, one must then return a subset of the other's elements. The operations therefore form layers, one
 * for each observed size. A layer consists of the newly seen additions in any order, followed by the reads of that
 * size. The last layer holds the additions that no read saw. Operations within a layer can follow real time. A valid
 * order exists if and only if no operation completed before the invocation of an operation in an earlier layer, and no
 * read completed before the invocation of an addition in its own layer. When a read completes, this requires that:
 *
 * <ul>
 *   <li>The addition of every element that it saw has been invoked.
 *   <li>It saw every addition that completed before its own invocation, or before the invocation of an addition that it
 *       saw, because unseen elements are in later layers.
 *   <li>It saw at least as much as every read that completed before its invocation.
 * </ul>
 *
 * <p>The completion of an addition cannot cause a violation, because nothing has been invoked after it yet. An open or
 * indeterminate addition that no read saw can be omitted.
 */
final class SetZones implements FastPath {
    @Override
    public <S> @Nullable ObjectVerdict check(Model<S> model, List<Operation> operations, Limits limits) {
        if (!(model instanceof SetModel<?> set)) {
            return null;
        }
        Columns columns = new Columns(set.elements(), operations.size());
        if (!columns.addAll(set, operations)) {
            return null;
        }
        CompletionClock completions = columns.placed.completions();
        return completions == null ? null : new Sweep(columns, completions).run(operations, limits);
    }

    private static final class Columns {
        final PlacedOperations placed;
        final ValueNumbers values = new ValueNumbers();

        /** The number of initial elements, which have the lowest numbers. */
        final int first;

        /** A number that belongs to no element. */
        final int none;

        /** The distinct elements that each operation read, or null. */
        final int[] @Nullable [] seen;

        Columns(Collection<?> elements, int size) {
            elements.forEach(values::of);
            first = values.size();
            none = values.of(new Object());
            placed = new PlacedOperations(size);
            seen = new int[size][];
        }

        /** Returns false if this fast path does not apply to the operations. */
        boolean addAll(SetModel<?> set, List<Operation> operations) {
            int number = 0;
            for (Operation operation : operations) {
                if (placed.add(operation)) {
                    Growth growth = set.growth(operation);
                    if (growth == null) {
                        return false;
                    }
                    if (growth.adds() != null) {
                        int added = values.of(growth.adds());
                        if (added < first || !placed.wrote(added)) {
                            return false;
                        }
                    } else if (growth.sees() != null && operation.ok()) {
                        seen[number] = distinct(growth.sees());
                        placed.saw(none);
                    }
                }
                number++;
            }
            return true;
        }

        private int[] distinct(Collection<?> elements) {
            int[] numbers = elements.stream().mapToInt(values::of).sorted().toArray();
            int count = 0;
            for (int number : numbers) {
                if (count == 0 || numbers[count - 1] != number) {
                    numbers[count++] = number;
                }
            }
            return Arrays.copyOf(numbers, count);
        }
    }

    /** Processes the completions in order, and stops at the first one that no order explains. */
    private static final class Sweep {
        private static final int NEVER = Integer.MAX_VALUE;

        private final Columns columns;
        private final PlacedOperations placed;
        private final CompletionClock completions;

        /** For each element, the completion of its addition, or -1 for an initial element. */
        private final int[] added;

        /**
         * For each element, the size of the smallest read that saw it. A read of size s saw the elements whose entry in
         * this array is at most s.
         */
        private final int[] layer;

        /** The sizes of the reads so far. */
        private final TreeSet<Integer> sizes = new TreeSet<>();

        /** For each k, the number of elements that are initial or were added by the first k completions. */
        private final int[] addedBy;

        /** For each k, the size of the largest read among the first k completions. */
        private final int[] seenBy;

        Sweep(Columns columns, CompletionClock completions) {
            this.columns = columns;
            this.placed = columns.placed;
            this.completions = completions;
            added = new int[columns.values.size()];
            layer = new int[columns.values.size()];
            addedBy = new int[completions.size() + 1];
            seenBy = new int[completions.size() + 1];
            Arrays.fill(added, NEVER);
            Arrays.fill(added, 0, columns.first, -1);
            Arrays.fill(layer, NEVER);
            addedBy[0] = columns.first;
        }

        ObjectVerdict run(List<Operation> operations, Limits limits) {
            for (int k = 0; k < completions.size(); k++) {
                int number = completions.operation(k);
                int @Nullable [] read = columns.seen[number];
                addedBy[k + 1] = addedBy[k];
                seenBy[k + 1] = seenBy[k];
                if (read != null) {
                    if (!isComplete(read, number, k) || !isNested(read)) {
                        return placed.notLinearizable(number);
                    }
                    seenBy[k + 1] = Math.max(seenBy[k], read.length);
                } else if (placed.value(number) != PlacedOperations.NOWHERE) {
                    added[placed.value(number)] = k;
                    addedBy[k + 1]++;
                }
            }
            return placed.linearizable(operations, limits, this::row);
        }

        /** Returns whether the result of a read at completion {@code k} is consistent with real time. */
        private boolean isComplete(int[] read, int number, int k) {
            int since = completions.before(number);
            boolean fresh = read.length >= seenBy[since];
            for (int element : read) {
                if (element >= columns.first) {
                    int writer = placed.writer(element);
                    if (writer == PlacedOperations.NONE || completions.before(writer) > k) {
                        return false;
                    }
                    since = Math.max(since, completions.before(writer));
                }
            }
            int earlier = 0;
            for (int element : read) {
                if (added[element] < since) {
                    earlier++;
                }
            }
            return fresh && earlier == addedBy[since];
        }

        /** Records a read, and returns whether it is a subset or superset of every earlier read. */
        private boolean isNested(int[] read) {
            Integer above = sizes.ceiling(read.length);
            Integer below = sizes.floor(read.length);
            int ofBelow = 0;
            for (int element : read) {
                if (above != null && layer[element] > above) {
                    return false;
                }
                if (below != null && layer[element] <= below) {
                    ofBelow++;
                }
                layer[element] = Math.min(layer[element], read.length);
            }
            sizes.add(read.length);
            return below == null || ofBelow == below;
        }

        /**
         * Returns the layer of each element. A read is represented by an element that it was the first to see, or by a
         * dummy element.
         */
        private int[] row() {
            int[] row = new int[columns.values.size()];
            int[] ofLayer = new int[columns.values.size() + 1];
            Arrays.fill(ofLayer, columns.none);
            for (int element = 0; element < row.length; element++) {
                row[element] = layer[element];
                if (layer[element] != NEVER) {
                    ofLayer[layer[element]] = element;
                } else {
                    row[element] = added[element] == NEVER ? -1 : row.length;
                }
            }
            row[columns.none] = columns.first;
            for (int number = 0; number < columns.seen.length; number++) {
                int @Nullable [] read = columns.seen[number];
                if (read != null) {
                    placed.saw(number, ofLayer[read.length]);
                }
            }
            return row;
        }
    }
}
