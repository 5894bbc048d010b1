package dev.ariadne.sim.thread;

/**
 * Lets an idle timer wheel sleep for several ticks at once, because its ticks can be most of a run's events. Such a thread computes its ticks
 * from the clock, and catches up without sleeping. A thread that does not catch up may be counting its sleeps, so it oversleeps only once.
 */
final class IdleTicks {
    /** A merged sleep lasts as long as a tick of the timers of Windows, unless the test has chosen shorter holds. */
    static final long SLEEP_NANOS_MAX = 16_000_000;

    /** This many short sleeps in a row must have had no effect. */
    private static final int IDLE_TICKS_MIN = 4;

    /** A longer sleep must replace at least this many ticks. */
    private static final int MERGED_TICKS_MIN = 4;

    private boolean hasHadEffect;
    private int readings;
    private int idleTicks;

    /** The readings of the clock that show that the thread has caught up, or 0 unless its last sleep was merged. */
    private int dueReadings;

    private boolean mayCountSleeps;

    /** Must be called when the thread wakes another one, or does any I/O. */
    void hasEffect() {
        hasHadEffect = true;
    }

    void readsClock() {
        readings++;
    }

    /** Returns whether the sleep that the thread is beginning may have the longer duration. */
    boolean mayOversleep(long nanos, long mergedNanos) {
        mayCountSleeps |= readings < dueReadings;
        boolean isIdle = nanos > 0 && nanos <= mergedNanos / MERGED_TICKS_MIN && readings > 0 && !hasHadEffect;
        idleTicks = isIdle ? Math.min(idleTicks + 1, IDLE_TICKS_MIN) : 0;
        boolean merges = idleTicks == IDLE_TICKS_MIN && !mayCountSleeps;
        dueReadings = !merges ? 0 : dueReadings > 0 ? dueReadings : readings + MERGED_TICKS_MIN - 1;
        hasHadEffect = false;
        readings = 0;
        return merges;
    }
}
