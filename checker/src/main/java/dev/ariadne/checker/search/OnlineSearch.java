package dev.ariadne.checker.search;

import static com.google.common.base.Verify.verify;

import dev.ariadne.checker.search.OnlineTail.Status;
import org.jspecify.annotations.Nullable;

/**
 * Searches for a new {@link Witness} of an {@link OnlineObject}, or proves that none exists. Recent choices are the
 * most likely to be wrong, so it keeps a prefix of the old witness and shortens that prefix with each attempt.
 */
final class OnlineSearch {
    /** The number of events that the first attempt reconsiders. It doubles with each attempt. */
    private static final int LATEST = 8;

    /** The initial budget per starting point. It is multiplied by {@link #MORE} in each round. */
    private static final long STEPS_EACH = 1_000;

    private static final int MORE = 4;

    /**
     * The budget per starting point is divided by this number to get the step limit for passing one event depth-first.
     */
    private static final int IMPATIENCE = 10;

    private final Problem problem;
    private final OnlineTail tail;
    private final Witness witness;
    private final Frontier settled;
    private final long budget;
    private long steps;

    /** The index of the earliest buffered event from which the old witness is known to have no valid continuation. */
    private int hopeless = Integer.MAX_VALUE;

    OnlineSearch(Problem problem, OnlineTail tail, Witness witness, Frontier settled, long budget) {
        this.problem = problem;
        this.tail = tail;
        this.witness = witness;
        this.settled = settled;
        this.budget = budget;
    }

    long steps() {
        return steps;
    }

    /**
     * Finds a new witness for the events so far. Returns {@code STUCK} if none exists.
     *
     * @param exact whether the settled frontier is exact; an order from a blurred frontier may be invalid
     */
    Frontier.Move run(boolean exact) {
        for (long each = STEPS_EACH; steps < budget; each *= MORE) {
            Frontier.Move near = fromWitness(each);
            if (near == Frontier.Move.DONE) {
                return near;
            }
            if (each == STEPS_EACH && isBlocked()) {
                return Frontier.Move.STUCK;
            }
            Frontier.Move any = fromSettled(exact, near == Frontier.Move.STUCK ? Long.MAX_VALUE : each);
            if (any != Frontier.Move.SPENT || near == Frontier.Move.STUCK) {
                return any;
            }
        }
        return Frontier.Move.SPENT;
    }

    // ---- from the witness

    /**
     * Tries each starting point with the given budget. {@code STUCK} means that none of the witness prefixes that were
     * tried can be continued.
     */
    private Frontier.Move fromWitness(long stepsEach) {
        Frontier.Move worst = Frontier.Move.STUCK;
        int from = tail.size;
        for (int latest = LATEST; from > 0; latest *= 2) {
            from = Math.max(0, tail.size - latest);
            int time = time(from);
            int kept = witness.sizeBefore(time);
            if (from < hopeless && witness.holds(kept)) {
                Frontier.Move move = fromWitness(from, time, kept, Math.min(stepsEach, budget - steps));
                if (move == Frontier.Move.DONE) {
                    return move;
                } else if (move == Frontier.Move.STUCK) {
                    hopeless = from;
                } else {
                    worst = move;
                }
            }
        }
        return worst;
    }

    private Frontier.Move fromWitness(int from, int time, int kept, long stepsMax) {
        PathTree arena = new PathTree();
        Frontier frontier = atTime(time, kept, arena);
        int patience = (int) Math.min(stepsMax / IMPATIENCE, Integer.MAX_VALUE);
        Frontier.Move move =
                new SinglePathSearch(frontier, problem, tail.events, from, tail.size, stepsMax, patience).run();
        steps += frontier.steps();
        if (move == Frontier.Move.DONE) {
            witness.cut(kept);
            follow(arena, arena.path(frontier.node()), 0);
        }
        return move;
    }

    /**
     * Returns a frontier whose only configuration results from the first {@code kept} operations of the witness, at the
     * given time.
     */
    private Frontier atTime(int time, int kept, PathTree arena) {
        Frontier frontier = new Frontier(problem, OnlineObject.REDUCTIONS, Columns.NEVER, 0, arena);
        frontier.beginIn(witness.before(kept));
        boolean[] over = witness.placedBefore(kept);
        for (int number = 0; number < tail.numbers; number++) {
            if (isOpen(number, time)) {
                frontier.beginWith(number, number < over.length && over[number]);
            }
        }
        return frontier;
    }

    /** Returns the time of the event at index {@code at} of the {@link OnlineTail}. */
    private int time(int at) {
        int event = tail.events[at];
        return event < 0 ? problem.completed[~event] : problem.invoked[event];
    }

    /** Returns whether an operation is open just before the event at {@code time}. */
    private boolean isOpen(int number, int time) {
        return problem.invoked[number] < time && problem.completed[number] >= time;
    }

    // ---- from the settled frontier

    /** Returns whether even an over-approximation of all configurations cannot explain the buffered events. */
    private boolean isBlocked() {
        if (!(problem instanceof CellProblem)) {
            return false;
        }
        Frontier frontier = copyOfSettled(budget - steps, null);
        Frontier.Move move = frontier.playBlurred(tail.events, 0, tail.size);
        steps += frontier.steps();
        return move == Frontier.Move.STUCK;
    }

    /** Finds any witness, within the given budget. */
    private Frontier.Move fromSettled(boolean exact, long stepsMax) {
        PathTree arena = new PathTree();
        Frontier frontier = copyOfSettled(Math.min(stepsMax, budget - steps), arena);
        frontier.takeRoot();
        Frontier.Move move = frontier.play(tail.events, 0, tail.size);
        steps += frontier.steps();
        if (move == Frontier.Move.STUCK) {
            return move;
        } else if (move == Frontier.Move.SPENT || !exact) {
            return Frontier.Move.SPENT;
        }
        int[] path = arena.path(frontier.node());
        int row = arena.operation(path[0]);
        witness.restart(settled.state(row));
        int time = time(0);
        for (int number = 0; number < tail.numbers; number++) {
            if (isOpen(number, time) && settled.isOver(row, number)) {
                witness.place(number);
            }
        }
        follow(arena, path, 1);
        return move;
    }

    private Frontier copyOfSettled(long stepsMax, @Nullable PathTree arena) {
        Frontier frontier = new Frontier(problem, OnlineObject.REDUCTIONS, Columns.NEVER, stepsMax, arena);
        frontier.copyOf(settled);
        return frontier;
    }

    // ---- the new witness

    /**
     * Extends the witness with the path from index {@code first}. Each hidden write ({@link Reduction#UNSEEN_WRITES})
     * is inserted before the write that hides it.
     */
    private void follow(PathTree arena, int[] path, int first) {
        for (int at = first; at < path.length; at++) {
            witness.place(arena.operation(path[at]));
        }
        int[] hidden = new int[tail.numbers];
        int hiding = 0;
        for (int number = 0; number < tail.numbers; number++) {
            if (isAnswered(number) && !witness.isPlaced(number)) {
                hidden[hiding++] = number;
            }
        }
        for (int at = first; at < path.length; at++) {
            int operation = arena.operation(path[at]);
            int left = 0;
            for (int next = 0; next < hiding; next++) {
                int other = hidden[next];
                if (problem.invoked[other] < arena.time(path[at])
                        && problem instanceof CellProblem cells
                        && cells.hides(operation, other)) {
                    witness.append(other);
                } else {
                    hidden[left++] = other;
                }
            }
            hiding = left;
            witness.append(operation);
        }
        verify(hiding == 0, "%s hidden writes were not placed", hiding);
    }

    private boolean isAnswered(int number) {
        return tail.fates[number] == Status.ANSWERED && problem.completed[number] != OnlineObject.RELEASED;
    }
}
