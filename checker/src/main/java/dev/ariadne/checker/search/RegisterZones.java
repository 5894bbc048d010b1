package dev.ariadne.checker.search;

import dev.ariadne.checker.history.Operation;
import dev.ariadne.checker.model.Cell;
import dev.ariadne.checker.model.CellModel;
import dev.ariadne.checker.model.CellModel.Access;
import dev.ariadne.checker.model.Model;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The fast path for single-value objects in which every value is written at most once, by a write or a compare-and-set,
 * and the initial value is never written. Each read then identifies its writer, each compare-and-set identifies its
 * predecessor, and {@link Chains} checks the resulting order against real time. The fast path does not apply if an
 * operation only excludes a value, as a failed compare-and-set does, because such an operation has no place in a chain.
 *
 * <p>An open or indeterminate operation is needed only if its value was read by a completed operation, or was swapped
 * for the value of a needed operation. Any other such operation can be omitted from an order. The operations between
 * the omitted operation and the next write read or swapped its value, so they are open or indeterminate too, and are
 * omitted with it.
 */
final class RegisterZones implements FastPath {
    @Override
    public <S> @Nullable ObjectVerdict check(Model<S> model, List<Operation> operations, Limits limits) {
        if (!(model instanceof CellModel cells)) {
            return null;
        }
        Columns columns = new Columns(operations.size());
        if (!columns.addAll(cells, operations)) {
            return null;
        }
        CompletionClock completions = columns.placed.completions();
        return completions == null ? null : new Sweep(columns, completions).run(operations, limits);
    }

    private static final class Columns {
        final PlacedOperations placed;
        final ValueNumbers values = new ValueNumbers();

        /**
         * For each value, 1 plus the number of the value that its compare-and-set expected. Zero or a missing entry
         * means an unconditional write.
         */
        private int[] found = new int[0];

        Columns(int size) {
            placed = new PlacedOperations(size);
        }

        /** Returns false if this fast path does not apply to the operations. */
        boolean addAll(CellModel model, List<Operation> operations) {
            int initial = values.of(model.initial().value());
            for (Operation operation : operations) {
                Access access = model.access(operation);
                if (placed.add(operation)) {
                    Cell requires = access.requires();
                    Cell leaves = access.leaves();
                    if (access.refuses() != null) {
                        return false;
                    }
                    if (leaves != null) {
                        int written = values.of(leaves.value());
                        if (written == initial || !placed.wrote(written)) {
                            return false;
                        }
                        if (requires != null) {
                            found(written, values.of(requires.value()));
                        }
                    } else if (requires != null) {
                        placed.saw(values.of(requires.value()));
                    }
                }
            }
            return true;
        }

        private void found(int written, int before) {
            if (written >= found.length) {
                found = Arrays.copyOf(found, 2 * written);
            }
            found[written] = before + 1;
        }

        /** Returns the value that the writer of {@code written} requires, or -1 if it requires none. */
        int found(int written) {
            return written < found.length ? found[written] - 1 : -1;
        }
    }

    /** Processes the completions in order, and stops at the first one that no order explains. */
    private static final class Sweep {
        private final Columns columns;
        private final CompletionClock completions;
        private final Chains chains;

        /**
         * The values whose writes must have taken effect to explain a completion. Each value is followed by the value
         * that its own compare-and-set expected.
         */
        private int[] needed = new int[4];

        Sweep(Columns columns, CompletionClock completions) {
            this.columns = columns;
            this.completions = completions;
            this.chains = new Chains(columns.values.size(), completions.size());
        }

        ObjectVerdict run(List<Operation> operations, Limits limits) {
            PlacedOperations placed = columns.placed;
            for (int k = 0; k < completions.size(); k++) {
                int number = completions.operation(k);
                int value = placed.value(number);
                boolean explained = value == PlacedOperations.NOWHERE
                        || (need(value, k) && chains.complete(value, completions.before(number), k));
                if (!explained) {
                    return placed.notLinearizable(number);
                }
            }
            return placed.linearizable(operations, limits, chains::row);
        }

        /**
         * Adds the writers that {@code value} depends on. Returns false if they cannot all have run by completion
         * {@code k}.
         */
        private boolean need(int value, int k) {
            int count = 0;
            int before = value;
            while (before >= 0 && !chains.inUse(before)) {
                int writer = columns.placed.writer(before);
                boolean circular = count == columns.values.size();
                if (writer == PlacedOperations.NONE || completions.before(writer) > k || circular) {
                    return false;
                }
                if (count == needed.length) {
                    needed = Arrays.copyOf(needed, 2 * count);
                }
                needed[count++] = before;
                before = columns.found(before);
            }
            while (count > 0) {
                int next = needed[--count];
                chains.begin(next, completions.before(columns.placed.writer(next)));
                if (before >= 0 && !chains.follow(before, next)) {
                    return false;
                }
                before = next;
            }
            return true;
        }
    }
}
