package dev.ariadne.sim.schedule;

/**
 * Generates thread switches from the seed. A method returns the duration of a hold, 0 for a preemption, or {@link Schedule#NO_HOLD}. The schedule
 * records each decision, so a plan replays it without the strategy.
 */
interface Strategy {
    /** Decides at a switch point. */
    default long atPoint(Pass pass) {
        return Schedule.NO_HOLD;
    }

    /** Decides at one of the access sites that {@link AccessSwitches} has selected. */
    default long atAccess(Pass pass) {
        return Schedule.NO_HOLD;
    }

    /** Decides before the start of a thread, a bind or a connect. */
    default long atStep(Pass pass) {
        return Schedule.NO_HOLD;
    }

    /** Raises the chances to their initial values, because the program is about to run new code. */
    default void restart() {}
}
