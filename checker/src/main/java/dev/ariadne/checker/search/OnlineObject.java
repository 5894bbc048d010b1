package dev.ariadne.checker.search;

import static com.google.common.base.Verify.verify;

import dev.ariadne.checker.history.Operation;
import dev.ariadne.checker.model.Model;
import dev.ariadne.checker.search.OnlineTail.Status;
import java.util.EnumSet;

/**
 * Checks one object for an {@link OnlineChecker}. It maintains a {@link Witness}, which is one valid order of the
 * operations so far. No search is needed while local changes keep the witness valid. If they fail, a search immediately
 * finds another order or proves that none exists. The search looks near the end of the witness first, and then starts
 * from the <em>settled frontier</em>, the set of all configurations at an earlier point. That frontier stays behind the
 * invocation of every open operation, so it knows the outcome of each operation that it has passed.
 *
 * <p>The settled frontier is exact until high concurrency produces too many configurations, and is blurred
 * (over-approximated) from then on. A violation that it finds is still real. If only the blurred frontier finds an
 * order, the answer is unknown.
 */
final class OnlineObject {
    /** Stored in place of a completion time to mark an operation whose number may be reused. */
    static final int RELEASED = -1;

    /** The reductions that do not need to know future events. */
    static final EnumSet<Reduction> REDUCTIONS =
            EnumSet.complementOf(EnumSet.of(Reduction.UNREAD_LOST_WRITES, Reduction.DEAD_VALUES));

    private final Model<?> model;
    private final OnlineTuning tuning;
    private final long stepBudget;

    private Problem problem;
    private final OnlineTail tail = new OnlineTail();
    private final Frontier settled;
    private final Witness witness;

    /** Whether the settled frontier holds exactly the reachable configurations, and not an over-approximation. */
    private boolean exact = true;

    private Answer answer = Answer.LINEARIZABLE;

    /** The steps used by searches for a new witness. */
    private long searched;

    /** The number of buffered events at which the settled frontier advances. */
    private int tailMax;

    /** When the number of states reaches this limit, unused states are discarded. */
    private int statesMax;

    OnlineObject(Model<?> model, long stepBudget, OnlineTuning tuning) {
        this.model = model;
        this.stepBudget = stepBudget;
        this.tuning = tuning;
        tailMax = 2 * tuning.tail();
        statesMax = tuning.states();
        problem = Problem.of(model);
        settled = new Frontier(problem, REDUCTIONS, Columns.NEVER, stepBudget, null);
        witness = new Witness(problem);
    }

    /** Records an invocation and returns its number. The number is meaningless once the answer is final. */
    int invoke(Operation operation) {
        if (answer != Answer.LINEARIZABLE) {
            return 0;
        }
        int number = tail.add(operation);
        problem.set(number, operation);
        problem.invoked[number] = operation.invoked().event();
        problem.completed[number] = Columns.NEVER;
        problem.count(number);
        return number;
    }

    /** Records the completion of operation {@code number}, and returns the answer so far. */
    Answer complete(int number, Operation operation) {
        if (answer != Answer.LINEARIZABLE) {
            return answer;
        }
        boolean explained = switch (operation.outcome()) {
            case OK -> answered(number, operation);
            case UNKNOWN -> lost(number);
            case FAIL -> failed(number);
        };
        if (!explained) {
            answer = search();
        }
        if (answer == Answer.LINEARIZABLE && tail.size >= tailMax && !settle()) {
            answer = Answer.UNKNOWN;
        }
        return answer;
    }

    /** Returns the number of states and operations held, so that tests can check that memory is bounded. */
    int remembered() {
        return problem.states() + tail.numbers + tail.size + witness.size();
    }

    private boolean answered(int number, Operation operation) {
        tail.answer(number, operation);
        problem.discount(number);
        problem.set(number, operation);
        problem.completed[number] = operation.deadline();
        problem.count(number);
        return witness.complete(number);
    }

    /** Handles an indeterminate operation, which stays open and may take effect at any time. */
    private boolean lost(int number) {
        tail.fates[number] = Status.LOST;
        return true;
    }

    private boolean failed(int number) {
        tail.fates[number] = Status.FAILED;
        problem.discount(number);
        problem.completed[number] = RELEASED;
        problem.dropped[number] = true;
        return witness.withdraw(number);
    }

    /** Finds a new witness, or proves that none exists. */
    private Answer search() {
        OnlineSearch search =
                new OnlineSearch(problem, tail, witness, settled, stepBudget - settled.steps() - searched);
        Frontier.Move move = search.run(exact);
        searched += search.steps();
        return switch (move) {
            case DONE -> Answer.LINEARIZABLE;
            case STUCK -> Answer.NOT_LINEARIZABLE;
            case SPENT -> Answer.UNKNOWN;
        };
    }

    // ---- settling

    /**
     * Advances the settled frontier, stopping at the first open operation and before the latest events. Returns false
     * if the budget runs out.
     */
    private boolean settle() {
        int at = 0;
        int end = tail.size - tuning.tail();
        for (; at < end && (tail.events[at] < 0 || tail.fates[tail.events[at]] != Status.OPEN); at++) {
            int event = tail.events[at];
            if (event < 0) {
                if (!passes(at)) {
                    return false;
                }
                release(~event);
            } else if (problem.dropped[event]) {
                release(event);
            } else {
                settled.invoke(event, problem.invoked[event]);
            }
        }
        tail.forget(at);
        witness.forgetReleased();
        tailMax = Math.max(2 * tuning.tail(), 2 * tail.size);
        if (problem.states() >= statesMax) {
            forgetStates();
        }
        return true;
    }

    /**
     * Moves the settled frontier across the completion at index {@code at} of the {@link OnlineTail}. Returns false if
     * the budget runs out.
     */
    private boolean passes(int at) {
        long left = stepBudget - searched;
        boolean mayBlur = problem instanceof CellProblem; // in other models, blurring could produce ever more states
        Frontier.Move move = Frontier.Move.SPENT;
        if (exact) {
            settled.setBudget(mayBlur ? Math.min(left, settled.steps() + tuning.patience()) : left);
            move = settled.play(tail.events, at, at + 1);
        }
        if (move == Frontier.Move.SPENT && mayBlur) {
            exact = false;
            settled.setBudget(left);
            move = settled.playBlurred(tail.events, at, at + 1);
        }
        verify(move != Frontier.Move.STUCK, "settled without a configuration");
        return move == Frontier.Move.DONE;
    }

    /** Renumbers the states that are still in use, and discards the others. */
    private void forgetStates() {
        Problem renewed = Problem.of(model);
        renewed.widen(problem.invoked.length);
        System.arraycopy(problem.invoked, 0, renewed.invoked, 0, tail.numbers);
        System.arraycopy(problem.completed, 0, renewed.completed, 0, tail.numbers);
        System.arraycopy(problem.dropped, 0, renewed.dropped, 0, tail.numbers);
        for (int number = 0; number < tail.numbers; number++) {
            if (problem.completed[number] != RELEASED) {
                renewed.set(number, tail.operations[number]);
            }
        }
        settled.renumber(renewed);
        witness.renumber(renewed);
        renewed.countAs(problem);
        problem = renewed;
        statesMax = Math.max(tuning.states(), 2 * problem.states());
    }

    private void release(int number) {
        tail.release(number);
        problem.completed[number] = RELEASED;
        witness.release(number);
    }
}
