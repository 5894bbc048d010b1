package dev.ariadne.sim.engine.search;

/**
 * The order in which the sweep tries its trials. A trial's rank is the rank of its fault in {@code StepFaults} plus the delays that apply to it, and lower ranks come first.
 *
 * <p>The unit is a run: each run of a {@linkplain Trial.Group group} adds one to the ranks of its remaining trials. The order therefore decides only
 * what a small budget finds, and not what a complete round tries. The values are estimates of how often a trial exposes a bug that the trials
 * before it miss. {@code .ci/measure/incidents} and {@code .ci/measure/shipped-bugs} measure the effect of a change.
 */
final class Ranks {
    static final int NO_DELAY = 0;

    /** The delay for a step whose source lines an earlier step shares, such as the second write of one call. */
    static final int SAME_LINES = 1;

    /** The delay for a request that commits nothing. A fault at the next commit usually has the same effect. */
    static final int QUERY = 2;

    /** The delay for a step in a library's own thread. The user's code is less tested than the library. */
    static final int LIBRARY = 3;

    /** The delay for each machine or peer that already has trials at the step, because all of them run the same code. */
    static final int OTHER_MACHINE = 1;

    /** The delay for each fault that must precede the trial's own fault, because each makes the step less certain to be reached. */
    static final int EARLIER_FAULT = 1;

    /** The delay for a crash after a recovery. It needs a run of its own, and the crashes during that recovery find more bugs. */
    static final int AFTER_RECOVERY = 8;

    /** The delay for a trial that lasts longer than its window. */
    static final int OVERRUN = 1;

    /** The delay for a fault that has been tried at the same step, on another machine or in another window. */
    static final int REPETITION = 2;

    /** The delay for a trial that has missed its step, and now needs a run of its own. */
    static final int EXACT_RUN = 2;

    /** The delay for a duration just above a timeout. The usual duration already outlasts the short timeouts. */
    static final int ABOVE_TIMEOUT = 2;

    /** The delay for a duration just below a timeout, which matters only if it adds up with another delay. */
    static final int BELOW_TIMEOUT = 4;

    /** The delay for an outage of several minutes, which costs many more events than the usual one. */
    static final int VERY_LONG = 1;

    /** The very long outages get a further delay after this many steps, so that they cannot use up the budget. */
    static final int LONG_OUTAGES_PER_RANK = 4;

    /** The crashes at the disk calls of one machine get a further delay after this many, because each needs a run of its own. */
    static final int DISK_CALLS_PER_RANK = 4;

    private Ranks() {}

    /** Returns the rank of a fault when it lasts very long. Its own rank counts twice, so that only the plainest faults get that cost early. */
    static int ofVeryLong(int usualRank) {
        return 2 * usualRank + VERY_LONG;
    }
}
