package dev.ariadne.sim.litmus;

import com.google.common.collect.Collections2;
import com.google.common.collect.Iterables;
import com.google.common.collect.Lists;
import dev.ariadne.sim.litmus.Litmus.Mode;
import dev.ariadne.sim.litmus.Litmus.Operation;
import dev.ariadne.sim.litmus.Litmus.Step;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.BiPredicate;
import java.util.function.IntPredicate;
import java.util.stream.IntStream;

/**
 * Finds the permitted outcomes of a program by checking every candidate execution against the axioms of RC11 (Lahav et al., PLDI 2017). It shares no code
 * with the simulator.
 *
 * <p>The model is stricter than RC11 in three ways. A plain access is like an opaque one. The order of the volatile accesses respects happens-before, and
 * a volatile read synchronizes with all earlier volatile writes, both as in JLS 17.4.4.
 */
public final class AxiomaticModel {
    private static final int INITIAL = -1;

    private final List<Step> steps = new ArrayList<>();
    private final List<Integer> threadOf = new ArrayList<>();

    /** The write from which each step reads. */
    private List<Integer> sources = List.of();

    /** The order of the writes. Only the order within each variable matters. */
    private List<Integer> order = List.of();

    private AxiomaticModel(Litmus program) {
        for (int thread = 0; thread < program.threads.size(); thread++) {
            for (Step step : program.threads.get(thread)) {
                steps.add(step);
                threadOf.add(thread);
            }
        }
    }

    public static Set<String> outcomesOf(Litmus program) {
        AxiomaticModel model = new AxiomaticModel(program);
        Set<String> outcomes = new TreeSet<>();
        for (List<Integer> sources : Lists.cartesianProduct(
                model.all().mapToObj(model::possibleSources).toList())) {
            model.sources = sources;
            if (sources.stream().allMatch(source -> source == INITIAL || model.writes(source))) {
                model.addOutcomes(outcomes);
            }
        }
        return outcomes;
    }

    private IntStream all() {
        return IntStream.range(0, steps.size());
    }

    private List<Integer> possibleSources(int step) {
        return IntStream.concat(
                        IntStream.of(INITIAL),
                        all().filter(other -> reads(step)
                                && other != step
                                && isSameVariable(step, other)
                                && !is(other, Operation.READ)))
                .boxed()
                .toList();
    }

    private void addOutcomes(Set<String> outcomes) {
        for (List<Integer> ofX : ordersOf(0)) {
            for (List<Integer> ofY : ordersOf(1)) {
                order = new ArrayList<>(ofX);
                order.addAll(ofY);
                List<Integer> results = new ArrayList<>(sources);
                results.add(Iterables.getLast(ofX, INITIAL));
                results.add(Iterables.getLast(ofY, INITIAL));
                String outcome = Lists.transform(results, write -> write + 1).toString();
                if (!outcomes.contains(outcome) && isConsistent()) {
                    outcomes.add(outcome);
                }
            }
        }
    }

    private Iterable<List<Integer>> ordersOf(int variable) {
        return Collections2.permutations(
                all().filter(step -> writes(step) && steps.get(step).variable() == variable)
                        .boxed()
                        .toList());
    }

    private boolean isConsistent() {
        Relation program = relation((a, b) -> a < b && threadOf.get(a).equals(threadOf.get(b)));
        Relation readsFrom = relation((a, b) -> sources.get(b).equals(a));
        Relation modification = relation(
                (a, b) -> writes(a) && writes(b) && isSameVariable(a, b) && order.indexOf(a) < order.indexOf(b));
        Relation readsBefore = relation((a, b) -> reads(a)
                && writes(b)
                && !a.equals(b)
                && isSameVariable(a, b)
                && order.indexOf(sources.get(a)) < order.indexOf(b));
        Relation coherence = readsFrom.or(modification).or(readsBefore).closure();

        Relation fence = only(step -> is(step, Operation.FENCE));
        Relation same = only(any -> true);
        Relation sequence = same.or(readsFrom.then(only(this::writes)).closure());
        Relation isVolatile = only(step -> modeOf(step) == Mode.VOLATILE);
        Relation synchronizesWith = only(step -> hasMode(step, Mode.RELEASE))
                .then(same.or(fence.then(program)))
                .then(sequence)
                .then(readsFrom)
                .then(same.or(program.then(fence)))
                .then(only(step -> hasMode(step, Mode.ACQUIRE)))
                .or(isVolatile.then(modification).then(readsFrom).then(isVolatile));
        Relation happensBefore = program.or(synchronizesWith).closure();

        Relation fullFence = fence.then(isVolatile);
        Relation total = isVolatile
                .or(fullFence.then(happensBefore))
                .then(happensBefore.or(modification).or(readsBefore))
                .then(isVolatile.or(happensBefore.then(fullFence)))
                .or(fullFence
                        .then(happensBefore)
                        .then(coherence)
                        .then(happensBefore)
                        .then(fullFence));
        // A cycle of coherence would mean that an update is not atomic.
        return coherence.isIrreflexive()
                && happensBefore.then(same.or(coherence)).isIrreflexive()
                && total.closure().isIrreflexive()
                && program.or(readsFrom).closure().isIrreflexive();
    }

    private boolean is(int step, Operation operation) {
        return steps.get(step).operation() == operation;
    }

    private boolean reads(int step) {
        return !is(step, Operation.WRITE) && !is(step, Operation.FENCE);
    }

    private boolean writes(int step) {
        return is(step, Operation.WRITE)
                || is(step, Operation.GET_AND_SET)
                || (is(step, Operation.COMPARE_AND_EXCHANGE) && sources.get(step) == INITIAL);
    }

    private boolean isSameVariable(int first, int second) {
        return steps.get(first).variable() == steps.get(second).variable()
                && !is(first, Operation.FENCE)
                && !is(second, Operation.FENCE);
    }

    private Mode modeOf(int step) {
        return steps.get(step).mode();
    }

    private boolean hasMode(int step, Mode mode) {
        return modeOf(step) == mode || modeOf(step) == Mode.VOLATILE;
    }

    private Relation only(IntPredicate isSelected) {
        return relation((a, b) -> a.equals(b) && isSelected.test(a));
    }

    private Relation relation(BiPredicate<Integer, Integer> holds) {
        return new Relation(all().map(a ->
                        all().filter(b -> holds.test(a, b)).map(b -> 1 << b).sum())
                .toArray());
    }

    /** Each row has the bits of the steps to which its own step is related. */
    private static final class Relation {
        private final int[] rows;

        Relation(int[] rows) {
            this.rows = rows;
        }

        Relation or(Relation other) {
            int[] result = rows.clone();
            Arrays.setAll(result, a -> rows[a] | other.rows[a]);
            return new Relation(result);
        }

        Relation then(Relation other) {
            int[] result = new int[rows.length];
            for (int a = 0; a < rows.length; a++) {
                for (int b = 0; b < rows.length; b++) {
                    result[a] |= (rows[a] >> b & 1) == 0 ? 0 : other.rows[b];
                }
            }
            return new Relation(result);
        }

        Relation closure() {
            Relation wider = or(then(this));
            return Arrays.equals(wider.rows, rows) ? this : wider.closure();
        }

        boolean isIrreflexive() {
            return IntStream.range(0, rows.length).allMatch(a -> (rows[a] >> a & 1) == 0);
        }
    }
}
