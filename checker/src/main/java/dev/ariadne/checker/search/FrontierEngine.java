package dev.ariadne.checker.search;

import dev.ariadne.checker.history.Operation;
import dev.ariadne.checker.model.CellModel;
import dev.ariadne.checker.model.Model;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import org.jetbrains.annotations.ApiStatus.Internal;
import org.jspecify.annotations.Nullable;

/**
 * An engine that moves a {@link Frontier} through the history, event by event. Its cost depends on the number of
 * configurations, which grows with concurrency and not with the length of the history. For single-value objects it
 * first runs a {@link SinglePathSearch}, which usually finds either an order or the failing completion.
 */
@Internal
public final class FrontierEngine implements Engine {
    /** The minimum number of steps that a single-path search may spend on one event. Longer histories get more. */
    private static final int PATIENCE_MIN = 100;

    private static final int PATIENCE_MAX = 1_000;

    /** The value of the per-event step limit that disables the single-path search. */
    static final int NO_SINGLE_PATH = -1;

    /**
     * After this many searches for the failing event, one final search runs without {@link Reduction#NEEDED_VALUES}.
     */
    private static final int NARROWINGS = 12;

    private final EnumSet<Reduction> reductions;
    private final int patienceMax;

    public FrontierEngine() {
        this(EnumSet.allOf(Reduction.class), PATIENCE_MAX);
    }

    /**
     * Creates an engine for tests, with the given pruning rules and the given step limit per event, which may be {@link
     * #NO_SINGLE_PATH}.
     */
    FrontierEngine(EnumSet<Reduction> reductions, int patienceMax) {
        this.reductions = reductions;
        this.patienceMax = patienceMax;
    }

    @Override
    public <S> ObjectVerdict check(Model<S> model, List<Operation> operations, Limits limits) {
        Columns columns = new Columns(operations);
        return new Search(Problem.of(model, columns, reductions), columns, reductions, patienceMax, limits).run();
    }

    @Override
    public boolean showsAll(Model<?> model) {
        return model instanceof CellModel;
    }

    /** Checks a problem that was built from {@code columns}. */
    static ObjectVerdict search(Problem problem, Columns columns, Limits limits) {
        return new Search(problem, columns, EnumSet.allOf(Reduction.class), PATIENCE_MAX, limits).run();
    }

    private static final class Search {
        private final Problem problem;
        private final EnumSet<Reduction> reductions;
        private final Columns columns;
        private final int patienceMax;
        private final Limits limits;
        private long steps;

        /** The time at which the last {@link #play} stopped. */
        private int stuckAt;

        /** The farthest completion that the single-path search reached. */
        private int reachedAt;

        Search(Problem problem, Columns columns, EnumSet<Reduction> reductions, int patienceMax, Limits limits) {
            this.problem = problem;
            this.reductions = reductions;
            this.columns = columns;
            this.patienceMax = patienceMax;
            this.limits = limits;
        }

        ObjectVerdict run() {
            PathTree arena = limits.order() ? new PathTree() : null;
            if (patienceMax != NO_SINGLE_PATH && problem instanceof CellProblem cells) {
                ObjectVerdict verdict = singlePath(cells, arena);
                if (verdict != null) {
                    return verdict;
                }
                cells.needBy(Columns.NEVER);
            }
            Frontier frontier = frontier(reductions, Columns.NEVER, arena);
            frontier.setBudget(limits.steps() - steps);
            return switch (play(frontier, Columns.NEVER)) {
                case DONE -> linearizable(frontier, arena);
                case SPENT -> unknown("more than " + limits.steps() + " steps");
                case STUCK -> notLinearizable();
            };
        }

        /** Returns the verdict of a {@link SinglePathSearch}, or null if it gives up. */
        private @Nullable ObjectVerdict singlePath(CellProblem cells, @Nullable PathTree arena) {
            cells.needBy(Columns.NEVER);
            Frontier frontier = frontier(reductions, Columns.NEVER, arena);
            int patience = Math.min(columns.size / 2 + PATIENCE_MIN, patienceMax);
            SinglePathSearch singlePath = new SinglePathSearch(
                    frontier, cells, columns.events, 0, columns.events.length, limits.steps() / 2, patience);
            Frontier.Move move = singlePath.run();
            reachedAt = singlePath.farthest();
            int horizon = Columns.NEVER;
            int wrong = Columns.NEVER;
            for (int narrowing = 0; move == Frontier.Move.STUCK && narrowing < NARROWINGS; narrowing++) {
                wrong = wrongBy(singlePath.farthest(), horizon);
                if (wrong == singlePath.farthest()) {
                    break;
                }
                horizon = wrong - 1;
                cells.needBy(horizon);
                move = singlePath.runTo(horizon, wrong);
            }
            steps += frontier.steps();
            if (move == Frontier.Move.DONE) {
                return horizon == Columns.NEVER ? linearizable(frontier, arena) : failed(wrong);
            }
            return wrong == singlePath.farthest() ? failed(wrong) : null;
        }

        /**
         * Takes a search with {@code horizon} that got stuck at {@code time}, and returns a time up to which no valid
         * order exists. The result may be later than {@code time}, because {@link Reduction#NEEDED_VALUES} looks ahead.
         */
        private int wrongBy(int time, int horizon) {
            return problem instanceof CellProblem cells && reductions.contains(Reduction.NEEDED_VALUES)
                    ? cells.misleading(time, horizon)
                    : time;
        }

        private ObjectVerdict linearizable(Frontier frontier, @Nullable PathTree arena) {
            return ObjectVerdict.linearizable(
                    columns.size, steps, arena == null ? List.of() : order(arena, frontier.node()));
        }

        private Frontier frontier(EnumSet<Reduction> with, int horizon, @Nullable PathTree arena) {
            return new Frontier(problem, with, horizon, limits.steps(), arena);
        }

        /** Moves {@code frontier} over the events up to {@code horizon}. */
        private Frontier.Move play(Frontier frontier, int horizon) {
            Frontier.Move move = frontier.play(columns.events, 0, (int) Math.min(columns.events.length, horizon + 1L));
            stuckAt = frontier.time();
            steps += frontier.steps();
            return move;
        }

        /**
         * Finds the last time up to which a valid order exists, after a search has failed. Each further search gets the
         * whole budget.
         */
        private ObjectVerdict notLinearizable() {
            int horizon = Columns.NEVER;
            for (int narrowing = 0; narrowing < NARROWINGS; narrowing++) {
                int wrong = wrongBy(stuckAt, horizon);
                if (wrong == stuckAt) {
                    return failed(wrong);
                }
                horizon = wrong - 1;
                ((CellProblem) problem).needBy(horizon);
                Frontier.Move move = play(frontier(reductions, horizon, null), horizon);
                if (move == Frontier.Move.DONE) {
                    return failed(wrong);
                } else if (move == Frontier.Move.SPENT) {
                    return unknown(tooLate(wrong));
                }
            }
            EnumSet<Reduction> exact = EnumSet.copyOf(reductions);
            exact.remove(Reduction.NEEDED_VALUES);
            Frontier.Move move = play(frontier(exact, Columns.NEVER, null), horizon);
            return switch (move) {
                case DONE -> failed(horizon + 1);
                case STUCK -> failed(stuckAt);
                case SPENT -> unknown(tooLate(horizon + 1));
            };
        }

        private String tooLate(int wrong) {
            return "no order explains event " + columns.recorded(wrong)
                    + ", but finding the first such event took more than " + limits.steps() + " steps";
        }

        private ObjectVerdict failed(int time) {
            return ObjectVerdict.notLinearizable(columns.size, steps, columns.recorded(time));
        }

        private ObjectVerdict unknown(String reason) {
            return ObjectVerdict.unknown(columns.size, steps, columns.recorded(Math.max(stuckAt, reachedAt)), reason);
        }

        /**
         * Reconstructs the order from the path to {@code last}. Each hidden write ({@link Reduction#UNSEEN_WRITES}) is
         * inserted just before the first write that follows its invocation and can hide it.
         */
        private List<Operation> order(PathTree arena, int last) {
            int[] path = arena.path(last);
            boolean[] placed = new boolean[columns.size];
            for (int node : path) {
                placed[arena.operation(node)] = true;
            }
            List<Operation> order = new ArrayList<>(columns.size);
            int first = 0;
            for (int node : path) {
                int operation = arena.operation(node);
                if (problem instanceof CellProblem cells && cells.overwrites(operation)) {
                    for (int other = first;
                            other < columns.size && columns.invoked[other] < arena.time(node);
                            other++) {
                        if (!placed[other] && columns.answered(other) && cells.hides(operation, other)) {
                            placed[other] = true;
                            order.add(columns.operations[other]);
                        }
                    }
                    while (first < columns.size && (placed[first] || !columns.answered(first))) {
                        first++;
                    }
                }
                order.add(columns.operations[operation]);
            }
            return order;
        }
    }
}
