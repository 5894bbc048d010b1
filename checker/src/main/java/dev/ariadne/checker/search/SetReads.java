package dev.ariadne.checker.search;

import dev.ariadne.checker.history.Operation;
import dev.ariadne.checker.model.Model;
import dev.ariadne.checker.model.SetModel;
import dev.ariadne.checker.model.SetModel.Change;
import dev.ariadne.checker.model.SetModel.Growth;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.Collection;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * The fast path for sets with removals. Elements are independent between two reads. Instead of tracking every possible
 * state of the set, this class therefore tracks the possible states of each {@link SetMember}. It also tracks which
 * reads have been linearized.
 *
 * <p>As in {@link Frontier}, an operation is linearized at its completion, or earlier only to enable another one. An
 * open read must precede a completion only if that completion changes its result, or if a read with a different result
 * follows. Reads with the same result are linearized together.
 *
 * <p>Different positions of a read can use up indeterminate operations on different elements, and these alternatives
 * multiply over a long history. The sweep therefore approximates from both sides. Keeping only the cheapest of similar
 * candidates can lose an order, but never invents one. Merging them element by element can invent an order, but never
 * loses one. If the two results differ, the sweep is repeated with more candidates.
 *
 * <p>This path does not track an order, so it does not apply if one is requested.
 */
final class SetReads implements FastPath {
    private static final int READS_MAX = Long.SIZE;

    /** The factor by which the number of similar candidates grows from one sweep to the next. */
    private static final int WIDENING = 4;

    @Override
    public <S> @Nullable ObjectVerdict check(Model<S> model, List<Operation> operations, Limits limits) {
        if (!(model instanceof SetModel<?> set) || limits.order()) {
            return null;
        }
        Columns columns = new Columns(operations);
        ObjectVerdict merged = null;
        long steps = 0;
        for (int width = 1; ; width *= WIDENING) {
            Cheapest cheapest = new Cheapest(width);
            ObjectVerdict found = new Sweep(set, columns, cheapest, steps, limits.steps()).run();
            if (found == null) {
                // A proven violation stands, although an earlier one may exist.
                return merged == null || merged.isLinearizable() ? null : merged;
            }
            if (found.isLinearizable() || !cheapest.hasDropped) {
                return found;
            }
            steps = found.steps();
            if (width == 1) {
                // This sweep can run past the violation and exceed a limit, whereas a wider one would stop there.
                merged = new Sweep(set, columns, SetReads::merge, steps, limits.steps()).run();
                steps = merged == null ? steps : merged.steps();
            }
            if (merged != null && merged.event().equals(found.event())) {
                return merged.after(steps);
            }
        }
    }

    /** Keeps the candidates that have used the fewest indeterminate operations. */
    private static final class Cheapest implements UnaryOperator<List<Candidate>> {
        private final int width;

        /** Whether a candidate was dropped although no other one can replace it. */
        boolean hasDropped;

        Cheapest(int width) {
            this.width = width;
        }

        @Override
        public List<Candidate> apply(List<Candidate> similar) {
            similar.sort(Comparator.comparingLong(Candidate::cost));
            List<Candidate> kept = new ArrayList<>();
            for (Candidate candidate : similar) {
                if (kept.stream().noneMatch(other -> other.covers(candidate))) {
                    kept.removeIf(candidate::covers);
                    if (kept.size() < width) {
                        kept.add(candidate);
                    } else {
                        hasDropped = true;
                    }
                }
            }
            return kept;
        }
    }

    /** Replaces candidates that have linearized the same reads with one that allows every state of each element. */
    private static List<Candidate> merge(List<Candidate> similar) {
        long[][] members = similar.get(0).members.clone();
        for (Candidate candidate : similar) {
            Arrays.setAll(members, element -> SetMember.union(members[element], candidate.members[element]));
        }
        return List.of(new Candidate(members, similar.get(0).happened));
    }

    /** Candidates are similar if they have the same shape. A collision of hashes only makes an approximation coarser. */
    private record Shape(long happened, long hash) {}

    /** The possible states of each element, and one bit for each open read that has been linearized. */
    @SuppressWarnings("ArrayRecordComponent") // equals compares the contents
    private record Candidate(long[][] members, long happened) {
        Shape shape() {
            long hash = 0;
            for (long[] states : members) {
                hash = 1_000_003 * hash + SetMember.shape(states);
            }
            return new Shape(happened, hash);
        }

        long cost() {
            long cost = 0;
            for (long[] states : members) {
                cost += SetMember.cost(states);
            }
            return cost;
        }

        /** Returns whether this candidate can replace a similar one. */
        boolean covers(Candidate other) {
            for (int element = 0; element < members.length; element++) {
                if (!SetMember.covers(members[element], other.members[element])) {
                    return false;
                }
            }
            return true;
        }

        @Override
        public boolean equals(@Nullable Object other) {
            return other instanceof Candidate that
                    && happened == that.happened
                    && Arrays.deepEquals(members, that.members);
        }

        @Override
        public int hashCode() {
            return 31 * Arrays.deepHashCode(members) + Long.hashCode(happened);
        }
    }

    private static final class Sweep {
        private final SetModel<?> set;
        private final Columns columns;
        private final long budget;

        /** Reduces a group of similar candidates. */
        private final UnaryOperator<List<Candidate>> reduction;

        private final ValueNumbers elements = new ValueNumbers();

        /** The change that each operation makes, or null. {@link #sights} has the results of reads. */
        private final @Nullable Change[] changes;

        private final @Nullable BitSet[] sights;

        /** The slot of each open operation, in its {@link SetMember} or in {@link #reads}. */
        private final int[] slots;

        private SetMember[] members = new SetMember[0];

        /** The result of the open read in each slot. */
        private final @Nullable BitSet[] reads = new BitSet[READS_MAX];

        private final List<Candidate> now = new ArrayList<>();
        private long steps;

        Sweep(SetModel<?> set, Columns columns, UnaryOperator<List<Candidate>> reduction, long steps, long budget) {
            this.reduction = reduction;
            this.steps = steps;
            this.set = set;
            this.columns = columns;
            this.budget = budget;
            changes = new Change[columns.size];
            sights = new BitSet[columns.size];
            slots = new int[columns.size];
        }

        /** Returns null if the budget or a capacity is exceeded. */
        @Nullable
        ObjectVerdict run() {
            if (!look()) {
                return null;
            }
            for (int event : columns.events) {
                if (event >= 0 ? !invoke(event) : !complete(~event)) {
                    return null;
                }
                if (now.isEmpty()) {
                    return ObjectVerdict.notLinearizable(columns.size, steps, columns.operations[~event].deadline());
                }
            }
            return ObjectVerdict.linearizable(columns.size, steps);
        }

        /** Indexes all operations. Returns false if one is not a set operation. */
        private boolean look() {
            set.elements().forEach(elements::of);
            int first = elements.size();
            for (int number = 0; number < columns.size; number++) {
                Operation operation = columns.operations[number];
                changes[number] = set.change(operation);
                Growth growth = changes[number] == null ? set.growth(operation) : null;
                if (changes[number] == null && growth == null) {
                    return false;
                }
                Collection<?> seen = growth == null || !operation.ok() ? null : growth.sees();
                if (seen != null) {
                    BitSet sight = new BitSet();
                    seen.forEach(element -> sight.set(elements.of(element)));
                    sights[number] = sight;
                } else if (changes[number] != null) {
                    elements.of(changes[number].element());
                }
            }
            members = new SetMember[elements.size()];
            long[][] states = new long[members.length][];
            for (int element = 0; element < members.length; element++) {
                members[element] = new SetMember();
                states[element] = new long[] {element < first ? 1 : 0};
            }
            now.add(new Candidate(states, 0));
            return true;
        }

        private SetMember member(Change change) {
            return members[elements.of(change.element())];
        }

        private boolean invoke(int number) {
            Change change = changes[number];
            if (change != null) {
                slots[number] = columns.answered(number) ? member(change).open(change) : 0;
                return slots[number] >= 0
                        && (columns.answered(number) || member(change).lose(change));
            }
            if (sights[number] != null) {
                int slot = 0;
                while (slot < READS_MAX && reads[slot] != null) {
                    slot++;
                }
                if (slot == READS_MAX) {
                    return false;
                }
                reads[slot] = sights[number];
                slots[number] = slot;
            }
            return true;
        }

        /** Returns false if the budget runs out. */
        private boolean complete(int number) {
            Change change = changes[number];
            if (change == null && sights[number] == null) {
                return true;
            }
            Set<Candidate> next = new LinkedHashSet<>();
            Set<Candidate> tried = new LinkedHashSet<>();
            for (Candidate possibility : now) {
                if (change == null) {
                    read(possibility, slots[number], next, tried);
                } else {
                    change(possibility, elements.of(change.element()), change, slots[number], true, next, tried);
                }
                if (steps > budget) {
                    return false;
                }
            }
            if (change == null) {
                reads[slots[number]] = null;
            } else {
                member(change).close(slots[number]);
            }
            Map<Shape, List<Candidate>> groups = new LinkedHashMap<>();
            next.forEach(each -> groups.computeIfAbsent(each.shape(), any -> new ArrayList<>())
                    .add(each));
            now.clear();
            groups.values().forEach(similar -> now.addAll(similar.size() == 1 ? similar : reduction.apply(similar)));
            return true;
        }

        /** Linearizes the change in the given slot, optionally preceded by any number of open reads. */
        private void change(
                Candidate from,
                int element,
                Change change,
                int slot,
                boolean mayBeNext,
                Set<Candidate> next,
                Set<Candidate> tried) {
            if (steps++ > budget) {
                return;
            }
            if (mayBeNext) {
                long[] states = members[element].complete(from.members[element], slot);
                if (states.length > 0) {
                    long[][] changed = from.members.clone();
                    changed[element] = states;
                    next.add(new Candidate(changed, from.happened));
                }
            }
            for (int read = 0; read < READS_MAX; read++) {
                Candidate seen = see(from, read);
                if (seen != null && tried.add(seen)) {
                    boolean sees = reads[read] != null && reads[read].get(element);
                    change(seen, element, change, slot, sees != change.adds(), next, tried);
                }
            }
        }

        /**
         * Linearizes the read in the given slot, optionally preceded by any number of other open reads. Does nothing if
         * the read is already linearized.
         */
        private void read(Candidate from, int slot, Set<Candidate> next, Set<Candidate> tried) {
            if (steps++ > budget) {
                return;
            }
            long bit = 1L << slot;
            if ((from.happened & bit) != 0) {
                next.add(new Candidate(from.members, from.happened & ~bit));
                return;
            }
            for (int read = 0; read < READS_MAX; read++) {
                Candidate seen = see(from, read);
                if (seen != null && tried.add(seen)) {
                    read(seen, slot, next, tried);
                }
            }
        }

        /**
         * Linearizes the open read in a slot and all reads with the same result. Returns null if it is impossible or
         * already linearized.
         */
        private @Nullable Candidate see(Candidate from, int read) {
            BitSet sight = reads[read];
            if (sight == null || (from.happened & 1L << read) != 0) {
                return null;
            }
            long[][] states = new long[members.length][];
            for (int element = 0; element < members.length; element++) {
                states[element] = members[element].seen(from.members[element], sight.get(element));
                if (states[element].length == 0) {
                    return null;
                }
            }
            long happened = from.happened;
            for (int other = 0; other < READS_MAX; other++) {
                happened |= sight.equals(reads[other]) ? 1L << other : 0;
            }
            return new Candidate(states, happened);
        }
    }
}
