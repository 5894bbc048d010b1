package dev.ariadne.checker.model;

import dev.ariadne.checker.edn.EdnWriter;
import dev.ariadne.checker.edn.Symbol;
import dev.ariadne.checker.history.Operation;
import dev.ariadne.checker.history.Outcome;
import java.math.BigInteger;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** Derives the states that an object may have had when recording began. */
final class InitialStates {
    /** Represents any value that no operation observed. */
    private static final Cell UNSEEN = new Cell(new Symbol("unknown"));

    private static final int SUMS_MAX = 1_000;

    private InitialStates() {}

    /**
     * Returns the candidate initial values of a cell. Only operations invoked before the first write completed can
     * observe the initial value. An operation that completed before any write was invoked has certainly observed it.
     */
    static List<Model<Cell>> cells(
            CellModel empty, Function<@Nullable Object, CellModel> from, List<Operation> operations) {
        int changed = Integer.MAX_VALUE;
        int changing = Integer.MAX_VALUE;
        for (Operation operation : happened(operations)) {
            if (empty.access(operation).leaves() != null) {
                changed = Math.min(changed, operation.deadline());
                changing = Math.min(changing, operation.invoked().event());
            }
        }
        Set<Cell> seen = new LinkedHashSet<>();
        for (Operation operation : happened(operations)) {
            Cell required = empty.access(operation).requires();
            if (required != null && operation.deadline() < changing) {
                return List.of(from.apply(required.value()));
            }
            if (required != null && operation.invoked().event() < changed) {
                seen.add(required);
            }
        }
        List<Model<Cell>> candidates = new ArrayList<>();
        candidates.add(from.apply(UNSEEN.value()));
        seen.forEach(value -> candidates.add(from.apply(value.value())));
        return candidates;
    }

    /**
     * Returns the candidate initial sums of a counter: the result of the first completed read, minus any additions that
     * may precede it.
     */
    static List<Model<BigInteger>> counters(Counter zero, List<Operation> operations) {
        Operation first = null;
        for (Operation operation : happened(operations)) {
            boolean tells = zero.observes(operation);
            if (tells && (first == null || operation.deadline() < first.deadline())) {
                first = operation;
            }
        }
        if (first == null) {
            return List.of(zero);
        }
        Set<BigInteger> sums = new LinkedHashSet<>(
                List.of(Objects.requireNonNull(zero.term(first).sees())));
        for (Operation operation : happened(operations)) {
            if (!zero.readOnly(operation) && operation.invoked().event() < first.deadline()) {
                BigInteger added = Counter.integer(operation, operation.argument());
                boolean before = operation.deadline() < first.invoked().event();
                Set<BigInteger> next = new LinkedHashSet<>(before ? Set.of() : sums);
                sums.forEach(sum -> next.add(sum.subtract(added)));
                sums = next;
                if (sums.size() > SUMS_MAX) {
                    throw new IllegalArgumentException(
                            "cannot infer the counter's initial value, because too many additions overlap"
                                    + " the first read; specify it with --initial");
                }
            }
        }
        return sums.stream()
                .<Model<BigInteger>>map(sum -> new Counter(sum, zero.options()))
                .toList();
    }

    /**
     * Returns a set that initially holds the elements common to all reads. This is sufficient, because any other
     * element that is never removed need not have been present initially. The argument does not hold if an element is
     * removed, or if its operations report whether they changed the set, so such histories are rejected.
     */
    static Model<PersistentMap> set(ElementSet empty, ModelOptions options, List<Operation> operations) {
        Map<Object, Integer> seen = new LinkedHashMap<>();
        Set<Object> unclear = new LinkedHashSet<>();
        int reads = 0;
        for (Operation operation : happened(operations)) {
            SetModel.Change change = empty.change(operation);
            if (change != null && (!change.adds() || change.changes() != null)) {
                unclear.add(change.element());
            } else if (change == null && empty.observes(operation)) {
                Collection<?> read = operation.output() instanceof Collection<?> elements ? elements : List.of();
                reads++;
                new LinkedHashSet<>(read).forEach(element -> seen.merge(element, 1, Integer::sum));
            }
        }
        for (Object element : unclear) {
            if (seen.containsKey(element)) {
                throw new IllegalArgumentException("cannot infer whether " + EdnWriter.excerpt(element)
                        + " was initially in the set; specify the initial elements, as in --initial '#{1 2}'");
            }
        }
        int all = reads;
        seen.values().removeIf(count -> count < all);
        return new ElementSet(seen.keySet(), options);
    }

    private static List<Operation> happened(List<Operation> operations) {
        return operations.stream()
                .filter(operation -> operation.outcome() != Outcome.FAIL)
                .toList();
    }
}
