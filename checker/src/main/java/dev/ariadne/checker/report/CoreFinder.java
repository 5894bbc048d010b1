package dev.ariadne.checker.report;

import com.google.common.base.Verify;
import dev.ariadne.checker.history.Operation;
import dev.ariadne.checker.model.CellModel;
import dev.ariadne.checker.model.Model;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Comparator;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Finds a {@link Core} in a view. It tries small sets first, and then bisects the set of all operations.
 *
 * <p>A query that runs out of steps counts as linearizable. The result is therefore always a core, though possibly not
 * a minimal one. Either a query proved that it is a core, or it contains all operations that the verdict covers. If a
 * query disproves the verdict, the finder throws.
 */
final class CoreFinder<S> {
    /**
     * The number of candidate operations that are combined with the failing operation, singly and in pairs, to look for
     * a small core.
     */
    private static final int ALONE_MAX = 200;

    private static final int BY_TWOS_MAX = 24;

    /**
     * Dividing the step budget by this number gives the limit for one query. Dividing it by {@link #GUESSES} gives the
     * limit for all quick guesses together.
     */
    private static final int QUESTIONS_MIN = 20;

    private static final int GUESSES = 8;

    /**
     * The window sizes to try if the whole history is too expensive to search or has only large cores. A size is a
     * number of completions before the failure.
     */
    private static final List<Integer> WINDOWS = List.of(256, 64, 16, 4);

    /** The largest core that a reader can easily follow. */
    private static final int SMALL = 8;

    /**
     * The budget for advancing to the start of the final window, as a multiple of the budget for queries. It can be
     * large because the search advances there only once.
     */
    private static final int STEPS_TO_BEGIN = 6;

    /**
     * The step budget is divided by this number to get the limit for creating checkpoints, which speed up long queries.
     */
    private static final int DIVIDING = 2;

    private final View<S> view;
    private final Model<S> model;
    private final Prefix prefix;
    private final RelaxedHistory<S> relaxed;
    private final long stepBudget;

    /** Operations that completed up to this event are always required. Only later ones are candidates for the core. */
    private final int since;

    private final BitSet given = new BitSet();

    private CoreFinder(View<S> view, long stepBudget, int since) {
        this.view = view;
        this.model = view.model();
        this.prefix = view.prefix();
        this.relaxed = new RelaxedHistory<>(model, prefix, since, STEPS_TO_BEGIN * stepBudget, stepBudget / DIVIDING);
        this.stepBudget = stepBudget;
        this.since = since;
        prefix.completed().stream()
                .filter(number -> prefix.operation(number).deadline() <= since)
                .forEach(given::set);
    }

    /** Returns a small core of the whole view if one is found, and otherwise a core of its final part. */
    static <S> Core find(View<S> view, long stepBudget) {
        Core whole = new CoreFinder<>(view, stepBudget / 2, 0).core();
        return isSmall(whole) ? whole : ofLastPart(view, stepBudget / 2, whole);
    }

    private static boolean isSmall(Core core) {
        return core.minimal() && core.operations().size() <= SMALL;
    }

    /**
     * Returns a small core that lies in the longest possible window at the end of the history. If there is none,
     * returns the smallest minimal core that was found, or else {@code whole}.
     */
    private static <S> Core ofLastPart(View<S> view, long stepBudget, Core whole) {
        Prefix prefix = view.prefix();
        int[] completions = prefix.completed().stream()
                .map(number -> prefix.operation(number).deadline())
                .sorted()
                .toArray();
        Core best = whole;
        for (int window : WINDOWS) {
            if (window < completions.length && !isSmall(best)) {
                int since = completions[completions.length - 1 - window];
                Core last = new CoreFinder<>(view, stepBudget / WINDOWS.size(), since).core();
                boolean isSmaller = last.operations().size() < best.operations().size();
                best = last.minimal() && (isSmaller || !best.minimal()) ? last : best;
            }
        }
        return best;
    }

    private Core core() {
        List<Integer> candidates = candidates();
        List<Integer> found = few(candidates);
        if (found == null) {
            found = new QuickXplain<>(this::isCore, () -> spent(1)).few(candidates);
        }
        Verify.verify(
                order(found) != RelaxedHistory.Order.EXISTS,
                "there is an order up to event %s after all: the verdict is wrong",
                prefix.operation(prefix.last()).deadline());
        boolean minimal = isMinimal(found);
        BitSet core = set(found);
        core.set(prefix.last());
        BitSet suppliers = model instanceof CellModel ? relaxed.useful(core) : new BitSet();
        boolean rechecked = BruteForceCore.isSmall(prefix) && given.isEmpty();
        if (rechecked) {
            BruteForceCore.check(model, prefix, core, minimal);
        }
        return new Core(
                view.elements(),
                since,
                operations(core),
                operations(suppliers),
                prefix.operation(prefix.last()),
                minimal,
                rechecked,
                relaxed.stepsToBegin() + relaxed.steps());
    }

    /**
     * Returns the candidates other than the failing operation, latest completion first, because a reader looks there
     * first.
     */
    private List<Integer> candidates() {
        BitSet completed = prefix.completed();
        completed.clear(prefix.last());
        completed.andNot(given);
        List<Integer> candidates = new ArrayList<>(completed.stream().boxed().toList());
        candidates.sort(
                Comparator.comparingInt(number -> -prefix.operation(number).deadline()));
        return candidates;
    }

    /**
     * Looks for a core of up to three operations, preferring writes. Returns the core without the failing operation, or
     * null if no such core is found.
     */
    private @Nullable List<Integer> few(List<Integer> candidates) {
        if (isCore(List.of())) {
            return List.of();
        }
        List<Integer> near = new ArrayList<>(candidates.subList(0, Math.min(ALONE_MAX, candidates.size())));
        near.sort(Comparator.comparing(number -> model.readOnly(prefix.operation(number))));
        for (int one : near) {
            if (spent(GUESSES)) {
                return null;
            }
            if (isCore(List.of(one))) {
                return List.of(one);
            }
        }
        List<Integer> nearer = candidates.subList(0, Math.min(BY_TWOS_MAX, candidates.size()));
        for (int one = 0; one < nearer.size(); one++) {
            for (int two = 0; two < one; two++) {
                if (spent(GUESSES)) {
                    return null;
                }
                List<Integer> both = List.of(nearer.get(one), nearer.get(two));
                if (isCore(both)) {
                    return both;
                }
            }
        }
        return null;
    }

    /**
     * Returns whether making any one operation of {@code found} optional allows a valid order. The failing operation
     * need not be tested, because that always holds for it.
     */
    private boolean isMinimal(List<Integer> found) {
        for (int one : found) {
            List<Integer> rest = new ArrayList<>(found);
            rest.remove((Integer) one);
            if (order(rest) != RelaxedHistory.Order.EXISTS) {
                return false;
            }
        }
        return true;
    }

    /** Returns whether {@code 1 / share} of the budget has been used. */
    private boolean spent(int share) {
        return relaxed.steps() >= stepBudget / share;
    }

    private boolean isCore(List<Integer> withFailing) {
        return order(withFailing) == RelaxedHistory.Order.NONE;
    }

    private RelaxedHistory.Order order(List<Integer> withFailing) {
        BitSet needed = set(withFailing);
        needed.set(prefix.last());
        long left = stepBudget - relaxed.steps();
        return left <= 0
                ? RelaxedHistory.Order.UNKNOWN
                : relaxed.order(needed, Math.min(left, stepBudget / QUESTIONS_MIN));
    }

    private List<Operation> operations(BitSet numbers) {
        return numbers.stream().mapToObj(prefix::operation).toList();
    }

    private static BitSet set(List<Integer> numbers) {
        BitSet set = new BitSet();
        numbers.forEach(set::set);
        return set;
    }
}
