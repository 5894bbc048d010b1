package dev.ariadne.sim.harness;

import com.google.common.primitives.Longs;
import java.time.Duration;
import java.util.function.BooleanSupplier;

/**
 * Advances simulated time until a condition holds. The condition is checked after every event until it first queries a server, and at growing
 * intervals from then on. A query causes events itself, so time would hardly pass if each of those events led to another query.
 */
final class ConditionWait {
    /** The interval is the time waited so far, divided by this number. A short wait is therefore precise, and a long wait needs few queries. */
    private static final int INTERVAL_DIVISOR = 10;

    private static final long INTERVAL_MIN_NANOS = 100_000;
    private static final long INTERVAL_MAX_NANOS = 100_000_000;

    private final Simulator simulator;
    private final BooleanSupplier condition;
    private boolean holds;
    private boolean hasQueried;
    private boolean isAbandoned;

    /** Ends a check that cannot finish inside the event loop. It is an error, so that a condition's handlers for failed queries ignore it. */
    private static final class AbandonedCheck extends Error {
        private static final long serialVersionUID = 1;

        AbandonedCheck() {
            super("The condition needs simulated time, and will be checked again.", null, false, false);
        }
    }

    ConditionWait(Simulator simulator, BooleanSupplier condition) {
        this.simulator = simulator;
        this.condition = condition;
    }

    /** Returns whether the condition held before the time was up. */
    boolean run(Duration timeout) {
        long begin = simulator.world.now();
        if (!simulator.advance(this::checkInEventLoop, timeout)) {
            return false;
        }
        if (isAbandoned) {
            holds = condition.getAsBoolean();
        }
        while (!holds) {
            long waited = simulator.world.now() - begin;
            long left = timeout.toNanos() - waited;
            if (left <= 0) {
                return false;
            }
            long interval = Longs.constrainToRange(waited / INTERVAL_DIVISOR, INTERVAL_MIN_NANOS, INTERVAL_MAX_NANOS);
            simulator.advance(null, Duration.ofNanos(Math.min(left, interval)));
            holds = condition.getAsBoolean();
        }
        return true;
    }

    /** Returns whether the event loop must stop. */
    private boolean checkInEventLoop() {
        simulator.checkedWait = this;
        try {
            holds = condition.getAsBoolean();
            return holds || hasQueried || isAbandoned;
        } catch (RuntimeException | Error e) {
            if (!isAbandoned) {
                throw e;
            }
            return true; // the condition may have wrapped the AbandonedCheck
        } finally {
            simulator.checkedWait = null;
        }
    }

    void beforeInstantQuery() {
        hasQueried = true;
    }

    void beforeNetworkQuery() {
        isAbandoned = true;
        throw new AbandonedCheck();
    }
}
