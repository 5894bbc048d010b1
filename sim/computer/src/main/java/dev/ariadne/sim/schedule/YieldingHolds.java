package dev.ariadne.sim.schedule;

import java.util.function.BooleanSupplier;

/** Generates holds that last while other threads have work. Together, they are too short to break a test's sleep of one millisecond. */
final class YieldingHolds {
    /** This is the time of two turns. A hold grows from this duration until the other threads have blocked. */
    private static final long FIRST_HOLD_NANOS = 2_000;

    private static final long BUDGET_NANOS = 900_000;

    /** If a test limits its holds to less than this, its limit replaces the budget. */
    private static final long USUAL_HOLD_NANOS = 200_000;

    private final Schedule schedule;
    private long heldBefore;

    YieldingHolds(Schedule schedule) {
        this.schedule = schedule;
    }

    boolean arePossible() {
        return schedule.generatesHolds() && nanosLeft() >= FIRST_HOLD_NANOS;
    }

    /** Returns the first duration of a hold that continues while the condition is true. */
    long holdWhile(Pass pass, BooleanSupplier mustYield) {
        long since = schedule.now();
        pass.extendWith(() -> mustYield.getAsBoolean() && nanosLeft() >= FIRST_HOLD_NANOS
                ? Math.min(nanosLeft(), Math.max(FIRST_HOLD_NANOS, (schedule.now() - since) / 4))
                : Schedule.NO_HOLD);
        return FIRST_HOLD_NANOS;
    }

    private long nanosLeft() {
        long longest = schedule.longestHoldNanos();
        return (longest < USUAL_HOLD_NANOS ? longest : BUDGET_NANOS)
                - (schedule.heldTime().nanos() - heldBefore);
    }

    /** Renews the budget. */
    void restart() {
        heldBefore = schedule.heldTime().nanos();
    }
}
