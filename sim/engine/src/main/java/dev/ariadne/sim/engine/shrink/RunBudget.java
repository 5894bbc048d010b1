package dev.ariadne.sim.engine.shrink;

import dev.ariadne.sim.engine.run.RunResult;
import dev.ariadne.sim.engine.run.RunResult.Ended;
import dev.ariadne.sim.engine.settings.Deadline;
import org.jspecify.annotations.Nullable;

/**
 * The simulated work that all stages of one diagnosis share. It counts events instead of real time, so a failure gets the same report on every
 * computer. Only the {@link Deadline} of a test can end it earlier.
 */
public final class RunBudget {
    /** The events of machines in one unit of {@code -Dsim.shrink}. They take one or two seconds. */
    private static final long EVENTS_PER_UNIT = 20_000;

    /** The setup of a run costs about as much as this number of its events. */
    private static final long EVENTS_PER_RUN = 2_000;

    /** A chronicle or probes make the events of a run this much more expensive. */
    private static final int TRACED_FACTOR = 3;

    /** Even very long runs get this many repetitions, which suffice to remove some faults and to confirm a cause. */
    private static final int RUNS_MIN = 12;

    /** Prevents an overflow. */
    private static final long UNITS_MAX = 1_000_000_000;

    private final @Nullable RunBudget whole;
    private final Deadline deadline;
    private final long costMax;
    private long left;

    private RunBudget(@Nullable RunBudget whole, Deadline deadline, long costMax, long left) {
        this.whole = whole;
        this.deadline = deadline;
        this.costMax = costMax;
        this.left = left;
    }

    /** @param units the value of {@code -Dsim.shrink} */
    public static RunBudget of(long units, Deadline deadline) {
        long work = Math.min(units, UNITS_MAX) * EVENTS_PER_UNIT * RunResult.MACHINE_EVENT_COST;
        return new RunBudget(null, deadline, work / RUNS_MIN, work);
    }

    /** Returns a share of the remaining budget for one stage. The later stages get whatever that stage does not use. */
    public RunBudget share(int percent) {
        return new RunBudget(this, deadline.share(percent), costMax, left * percent / 100);
    }

    public boolean isOver() {
        return left <= 0 || isLate();
    }

    boolean isLate() {
        return deadline.hasPassed();
    }

    /** Deducts the cost of a run. A run that has hung ends the stage, because the next one could hang too. */
    public void charge(RunResult run, boolean isTraced) {
        int factor = isTraced ? TRACED_FACTOR : 1;
        long cost = run instanceof Ended ended
                ? Math.min(
                        costMax, (EVENTS_PER_RUN + factor * ended.sim().world().steps()) * ended.eventCost())
                : Math.max(0, left);
        for (RunBudget budget = this; budget != null; budget = budget.whole) {
            budget.left -= cost;
        }
    }
}
