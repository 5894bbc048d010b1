package dev.ariadne.checker.search;

import dev.ariadne.checker.history.Operation;
import dev.ariadne.checker.model.CellModel;
import dev.ariadne.checker.model.Model;
import dev.ariadne.checker.model.RegistersModel;
import dev.ariadne.checker.model.SumModel;
import java.util.EnumSet;
import java.util.List;
import org.jetbrains.annotations.ApiStatus.Internal;
import org.jspecify.annotations.Nullable;

/**
 * The default engine, which handles any history. It uses a fast path if one applies. Otherwise it alternates between
 * the two searches, with ten times the steps in each round, until one of them decides. The budget of the first round
 * grows with the length of the history, so that easy histories are decided in that round.
 *
 * <p>{@link FrontierEngine} goes first for single-value objects, where it can look ahead. {@link WingGongLowe} goes
 * first for other models. A history that is hard for one search is often easy for the other, and trying both costs
 * little more than twice as much as the faster search.
 *
 * <p>For transactions on registers, each undecided depth-first search is repeated with a {@link RegisterLookahead},
 * which can only find an order. Like the steps of a fast path that declines, its steps do not use up the budget.
 */
@Internal
public final class AutoEngine implements Engine {
    /**
     * The minimum step budget of the first round. That budget grows by {@link #STEPS_EACH} per operation, up to the
     * total budget divided by {@link #TURNS_MIN}.
     */
    private static final long STEPS_AT_FIRST = 20_000;

    private static final long STEPS_EACH = 50;
    private static final long TURNS_MIN = 4;

    /** The fast paths, in the order in which they are tried. */
    private final List<FastPath> fastPaths;

    public AutoEngine() {
        this(FastPath.ALL);
    }

    AutoEngine(List<FastPath> fastPaths) {
        this.fastPaths = fastPaths;
    }

    @Override
    public <S> ObjectVerdict check(Model<S> model, List<Operation> operations, Limits limits) {
        ObjectVerdict known = onFastPath(model, operations, limits);
        if (known != null) {
            return known;
        }
        Columns columns = new Columns(operations);
        Problem problem = Problem.of(model, columns, EnumSet.allOf(Reduction.class));
        CounterBounds.Violation outside =
                model instanceof SumModel sum ? CounterBounds.firstViolation(sum, operations) : null;
        // If the bounds prove a violation, one short search for an earlier violation is enough.
        Limits allowed = outside == null ? limits : Limits.steps(Math.min(limits.steps(), STEPS_AT_FIRST));
        ObjectVerdict found = search(model, problem, columns, allowed);
        if (found.answer() == Answer.UNKNOWN && outside != null) {
            return ObjectVerdict.notLinearizable(
                    found.operations(), found.steps(), outside.read().deadline());
        }
        if (found.answer() == Answer.UNKNOWN && limits.order()) {
            ObjectVerdict withoutOrder = onFastPath(model, operations, Limits.steps(limits.steps()));
            return withoutOrder == null ? found : withoutOrder;
        }
        return found;
    }

    private <S> @Nullable ObjectVerdict onFastPath(Model<S> model, List<Operation> operations, Limits limits) {
        for (FastPath fastPath : fastPaths) {
            ObjectVerdict verdict = fastPath.check(model, operations, limits);
            if (verdict != null) {
                return verdict;
            }
        }
        return null;
    }

    @Override
    public boolean showsAll(Model<?> model) {
        return model instanceof CellModel;
    }

    static long stepsAtFirst(int operations, Limits limits) {
        return Math.max(STEPS_AT_FIRST, Math.min(STEPS_EACH * operations, limits.steps() / TURNS_MIN));
    }

    private static ObjectVerdict search(Model<?> model, Problem problem, Columns columns, Limits limits) {
        boolean frontier = model instanceof CellModel;
        boolean mayHaveOrder = true;
        long share = stepsAtFirst(columns.size, limits);
        long steps = 0;
        int event = 0;
        for (int turn = 1; ; turn++) {
            Limits some = new Limits(Math.min(limits.steps() - steps, share), limits.order());
            ObjectVerdict verdict = frontier
                    ? FrontierEngine.search(problem, columns, some)
                    : WingGongLowe.search(problem, columns, some);
            steps += verdict.steps();
            if (verdict.answer() != Answer.UNKNOWN) {
                return verdict.after(steps);
            }
            if (!frontier && mayHaveOrder && model instanceof RegistersModel<?> registers) {
                ObjectVerdict guided =
                        WingGongLowe.search(problem, columns, some, new RegisterLookahead(registers, columns));
                if (guided.isLinearizable()) {
                    return guided.after(steps + guided.steps());
                }
                mayHaveOrder = guided.answer() == Answer.UNKNOWN;
            }
            event = Math.max(event, verdict.event().orElseThrow());
            if (steps >= limits.steps()) {
                return ObjectVerdict.unknown(
                        verdict.operations(), steps, event, "more than " + limits.steps() + " steps");
            }
            frontier = !frontier;
            share *= turn % 2 == 0 ? 10 : 1;
        }
    }
}
