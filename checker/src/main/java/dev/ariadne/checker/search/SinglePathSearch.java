package dev.ariadne.checker.search;

/**
 * A depth-first search that follows one configuration at a time, whereas {@link Frontier} follows all of them. In a
 * linearizable history, most choices are either right or quickly found to be wrong.
 *
 * <p>If backtracking does not help within a few steps, the search takes a detour. It returns to an earlier choice, and
 * from there it follows all configurations past the event where it was stuck. The detour may instead prove that this
 * event cannot be explained from any configuration that is possible at some earlier point.
 */
final class SinglePathSearch {
    /** The number of choices kept for backtracking. Beyond that, the older half is discarded. */
    private static final int DEPTH = 128;

    /**
     * The number of choices that the first detour undoes before it follows all configurations. It doubles with each
     * attempt.
     */
    private static final int DETOUR = 8;

    /** The step budget of the first detour. It is multiplied by {@link #MORE} with each attempt. */
    private static final long DETOUR_STEPS = 4_000;

    private static final int MORE = 4;

    private final Frontier frontier;
    private final Problem problem;

    /** The events: an operation's number for an invocation, or its bitwise complement for a completion. */
    private final int[] events;

    /** The index of the first event. */
    private final int begin;

    /** The index after the last event. */
    private int end;

    /** The total step budget. */
    private final long budget;

    /** The step budget for passing one event depth-first. */
    private final int patience;

    /** The index of the farthest completion reached. */
    private int farthest = -1;

    // ---- the stack of choices, indexed by depth

    /** The index of the completion that forced each choice. */
    private final int[] places = new int[DEPTH];

    /** The number of alternatives tried for each choice. */
    private final int[] tried = new int[DEPTH];

    /** The markers for {@link Frontier#restore}. */
    private final int[] moved = new int[DEPTH];

    /** The configuration before each choice. */
    private final Configurations starts = new Configurations(1, false);

    private int depth;

    /** Whether the search is still exhaustive, which means that no choice was discarded or skipped. */
    private boolean complete = true;

    /** Dead-end configurations found since {@link #farthest} last advanced. */
    private final VisitedConfigurations failed = new VisitedConfigurations(2);

    /**
     * Prepares to move {@code frontier}, which has one configuration, through {@code events} from {@code begin} to
     * {@code end}.
     *
     * @param budget the total step budget
     * @param patience the step budget for passing one event depth-first
     */
    SinglePathSearch(Frontier frontier, Problem problem, int[] events, int begin, int end, long budget, int patience) {
        this.frontier = frontier;
        this.problem = problem;
        this.events = events;
        this.begin = begin;
        this.end = end;
        this.budget = budget;
        this.patience = patience;
        frontier.startRecording();
    }

    /** Returns the index of the farthest completion reached. All events before it have a valid order. */
    int farthest() {
        return farthest;
    }

    /**
     * Runs the search. Returns {@code STUCK} if no order explains the completion {@link #farthest}, and {@code SPENT}
     * if the search gave up.
     */
    Frontier.Move run() {
        return run(begin);
    }

    private Frontier.Move run(int from) {
        int place = from;
        while (place < end) {
            int event = events[place];
            if (event >= 0) {
                frontier.invoke(event, problem.invoked[event]);
                place++;
            } else if (frontier.passes(~event, problem.completed[~event])) {
                place++;
            } else {
                push(place);
                Frontier.Move move = choose();
                if (move == Frontier.Move.DONE) {
                    place = places[depth - 1] + 1;
                } else if (move == Frontier.Move.STUCK && complete) {
                    return move;
                } else {
                    move = detour();
                    if (move != Frontier.Move.DONE) {
                        return move;
                    }
                    place = farthest + 1;
                }
            }
        }
        return Frontier.Move.DONE;
    }

    /** Searches again after {@code STUCK}, with a new horizon and end. */
    Frontier.Move runTo(int horizon, int newEnd) {
        end = newEnd;
        goBack(0);
        frontier.lookTo(horizon);
        depth = 0;
        starts.clear();
        farthest = -1;
        return run(places[0]);
    }

    // ---- depth first

    private void push(int place) {
        if (depth == DEPTH) {
            forgetOlderHalf();
        }
        places[depth] = place;
        tried[depth] = 0;
        moved[depth] = frontier.save(starts);
        depth++;
        if (place > farthest) {
            farthest = place;
            failed.reset(2 * starts.words());
            allow(patience);
        }
    }

    /**
     * Finds the latest choice that still has an untried alternative, and takes that alternative. Returns {@code STUCK}
     * if there is no such choice.
     */
    private Frontier.Move choose() {
        while (true) {
            int place = places[depth - 1];
            if (!hasFailed(place)) {
                Frontier.Move move =
                        frontier.choose(~events[place], problem.completed[~events[place]], tried[depth - 1]++);
                if (move != Frontier.Move.STUCK) {
                    return move;
                }
            }
            if (depth == 1) {
                return Frontier.Move.STUCK;
            }
            depth--;
            failed.add(places[depth], starts.states[depth], starts.masks, starts.offset(depth));
            goBack(depth - 1);
        }
    }

    private boolean hasFailed(int place) {
        int last = depth - 1;
        return tried[last] == 0 && failed.contains(place, starts.states[last], starts.masks, starts.offset(last));
    }

    /** Backtracks to just before the choice at a depth, which becomes the latest choice. */
    private void goBack(int toDepth) {
        starts.keepFirst(toDepth + 1);
        depth = toDepth + 1;
        frontier.restore(starts, moved[toDepth]);
    }

    private void forgetOlderHalf() {
        int half = DEPTH / 2;
        frontier.forgetMoves(moved[half]);
        starts.dropFirst(half);
        System.arraycopy(places, half, places, 0, half);
        System.arraycopy(tried, half, tried, 0, half);
        for (int i = 0; i < half; i++) {
            moved[i] = moved[i + half] - moved[half];
        }
        depth = half;
        complete = false;
    }

    // ---- detours

    /**
     * Tries to pass the farthest completion. Returns {@code STUCK} if that is impossible, and {@code SPENT} if it gave
     * up.
     */
    private Frontier.Move detour() {
        complete = false;
        int latest = depth;
        int from = latest;
        long steps = DETOUR_STEPS;
        for (int back = DETOUR; from > 0; back *= 2) {
            from = Math.max(0, latest - back);
            goBack(from);
            if (passes(steps)) {
                return Frontier.Move.DONE;
            }
            goBack(from);
            if (isBlocked(steps)) {
                return Frontier.Move.STUCK;
            }
            steps *= MORE;
        }
        return Frontier.Move.SPENT;
    }

    /**
     * Follows all configurations from the latest choice until they have passed the farthest completion, and then keeps
     * one configuration. Returns whether that succeeded.
     */
    private boolean passes(long stepsMax) {
        allow(stepsMax);
        if (frontier.play(events, places[depth - 1], farthest + 1) != Frontier.Move.DONE) {
            return false;
        }
        frontier.keepOne();
        return true;
    }

    /**
     * Returns true if the farthest completion cannot be explained from any configuration that is possible before the
     * latest choice.
     */
    private boolean isBlocked(long stepsMax) {
        if (!problem.seesAhead || !(problem instanceof CellProblem cells)) {
            return false;
        }
        int from = places[depth - 1];
        frontier.beginWithAll(cells, from);
        allow(stepsMax);
        return frontier.playBlurred(events, from, farthest + 1) == Frontier.Move.STUCK;
    }

    private void allow(long stepsMax) {
        frontier.setBudget(Math.min(budget, frontier.steps() + stepsMax));
    }
}
