package dev.ariadne.sim.socket;

/**
 * Detects a loop that polls one descriptor without waiting. Computation takes no simulated time, so such a loop would stop the clock and
 * never see the event that it polls for. Ordinary programs do not reach the threshold, so their timing is unaffected.
 */
final class PollingLoop {
    private static final int MISSES_BEFORE_FIRST_PAUSE = 1_024;
    private static final int MISSES_BETWEEN_PAUSES = 32;

    /** If this much simulated time passes between two polls, the caller is not spinning. */
    private static final long GAP_NANOS = 50_000;

    /**
     * The shortest pause. It is longer than {@link #GAP_NANOS}, so a loop over many descriptors pauses for only one of
     * them.
     */
    private static final long PAUSE_MIN_NANOS = 100_000;

    private static final long PAUSE_MAX_NANOS = 1_000_000;

    /**
     * The maximum number of successful calls at one instant of simulated time. Without this limit, a loop of one-byte
     * writes would fill megabytes of buffer at one instant.
     */
    private static final int CALLS_PER_INSTANT = 1_024;

    private static final long CALL_NANOS = 2_000;

    /** A loop that has lasted this long is a busy loop. */
    private static final long LONG_NANOS = 2_000_000_000;

    private int callsAtThisInstant;
    private int misses;
    private long lastPollAt;
    private long pausedNanos;

    /** Records whether a poll achieved anything. */
    void polled(boolean isHit) {
        if (isHit) {
            misses = 0;
            pausedNanos = 0;
        } else {
            misses++;
        }
    }

    /** Returns how long the caller must pause before its next poll, which is usually 0. Pauses grow while the loop continues. */
    long pauseNanos(long now) {
        if (now - lastPollAt > GAP_NANOS) {
            polled(true);
        }
        callsAtThisInstant = now == lastPollAt ? callsAtThisInstant + 1 : 0;
        lastPollAt = now;
        if (misses < (pausedNanos == 0 ? MISSES_BEFORE_FIRST_PAUSE : MISSES_BETWEEN_PAUSES)) {
            return callsAtThisInstant > CALLS_PER_INSTANT ? CALLS_PER_INSTANT * CALL_NANOS : 0;
        }
        long pause = Math.max(PAUSE_MIN_NANOS, Math.min(pausedNanos / 8, PAUSE_MAX_NANOS));
        pausedNanos += pause;
        misses = 0;
        return pause;
    }

    /** Returns whether the pause that has just been computed makes the loop a long one. */
    boolean hasJustBecomeLong(long pause) {
        return pausedNanos >= LONG_NANOS && pausedNanos - pause < LONG_NANOS;
    }

    /**
     * Records the end of a pause that this class imposed, so that the pause is not mistaken for a wait by the program.
     */
    void resumed(long now) {
        callsAtThisInstant = 0;
        lastPollAt = now;
    }
}
