package dev.ariadne.sim.thread;

/**
 * Lets simulated time pass for a thread that keeps reading the clock without blocking. A reading takes only nanoseconds of simulated time, so a
 * loop that polls until a deadline would otherwise cost many times its duration in real time.
 */
final class ClockPolling {
    /** Ordinary work stays below this number of readings between two waits, so its timing is unaffected. */
    private static final int FREE_READINGS = 4_096;

    private static final int READINGS_BETWEEN_PAUSES = 256;

    /** Each pause lasts the thread's polling time so far divided by this number, so a loop overshoots its deadline by less than 2 %. */
    private static final int GROWTH = 64;

    private static final long PAUSE_MAX_NANOS = 1_000_000;

    private long readings;
    private long sinceNanos;

    /** Must be called when the thread blocks. */
    void reset() {
        readings = 0;
    }

    /**
     * Counts a reading, and returns how long the thread must pause first, which is usually 0.
     *
     * @param cpuNanos the simulated processor time of the thread
     */
    long pauseNanos(long cpuNanos) {
        if (readings++ == 0) {
            sinceNanos = cpuNanos;
        }
        boolean isDue = readings > FREE_READINGS && readings % READINGS_BETWEEN_PAUSES == 0;
        return isDue ? Math.min((cpuNanos - sinceNanos) / GROWTH, PAUSE_MAX_NANOS) : 0;
    }
}
