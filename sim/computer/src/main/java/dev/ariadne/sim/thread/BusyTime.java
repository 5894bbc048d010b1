package dev.ariadne.sim.thread;

/**
 * Charges simulated time for the work that one thread does without waiting, so that a busy thread cannot stop the clock. The real cost of the work
 * must not affect a run, so this class counts switch points and loop iterations instead.
 *
 * <p>Ordinary work is cheap, so that a long computation causes no timeouts. A loop that keeps polling shared state is probably waiting for another
 * thread or a timer, unless it {@linkplain dev.ariadne.sim.loop makes progress}. Its iterations become more expensive the longer it runs, which limits their number whatever the body of the loop costs.
 */
final class BusyTime {
    /** A thread passes this many switch points for free after each wait. */
    private static final int FREE_POINTS = 1 << 20;

    private static final long POINT_NANOS = 100;

    /** A loop counts as a busy wait after this many iterations. */
    private static final int FREE_ITERATIONS = 4_096;

    /** A loop with a long body counts as a busy wait after fewer iterations, once the thread has passed {@link #LONG_BODY_POINTS}. */
    private static final int LONG_BODY_ITERATIONS = 256;

    private static final int LONG_BODY_POINTS = 1 << 17;

    private static final long POLLING_POINT_NANOS = 3_000;

    /** Mockito walks the stack at each call of a mock, so a call counts as this many switch points. */
    private static final int POINTS_PER_MOCK_CALL = 64;

    /** The nth iteration of a busy wait takes n divided by this number of nanoseconds, up to {@link #ITERATION_MAX_NANOS}. */
    private static final int ITERATIONS_PER_NANO = 2;

    private static final long ITERATION_MAX_NANOS = 100_000;

    /** Smaller charges accumulate, because every pause is an event. */
    private static final long PAUSE_MIN_NANOS = 200_000;

    /** A loop that reads the clock pauses for at most its duration so far divided by this number, so it overshoots a deadline by about 2 %. */
    private static final int PRECISION = 64;

    private static final long PRECISE_PAUSE_MIN_NANOS = 10_000;

    /** A busy wait is long after this many iterations, which take about 70 ms. */
    private static final int LONG_WAIT_ITERATIONS = 1 << 14;

    /**
     * The pauses of a busy wait grow to its duration so far divided by this number, up to {@link #LONG_PAUSE_MAX_NANOS}. An hour then takes about 40,000
     * pauses. The growth begins after six seconds.
     */
    private static final int LONG_WAIT_PRECISION = 4_096;

    private static final long LONG_PAUSE_MAX_NANOS = 100_000_000;

    private long points;
    private long iterations;

    /** The switch points and the reads of shared state since a loop last reported its iterations. */
    private long recentPoints;

    private long recentPolls;

    private boolean hasReadClock;
    private long owedNanos;
    private long pausedNanos;
    private long pauseMinNanos = PAUSE_MIN_NANOS;

    /** Must be called when the thread waits for something other than a lock. */
    void reset() {
        points = 0;
        iterations = 0;
        recentPoints = 0;
        recentPolls = 0;
        hasReadClock = false;
        owedNanos = 0;
        pausedNanos = 0;
        pauseMinNanos = PAUSE_MIN_NANOS;
    }

    /** Counts a read of state that another thread or the passing of time can change. */
    void polled() {
        recentPolls++;
    }

    void readClock() {
        hasReadClock = true;
        polled();
    }

    void calledMock() {
        recentPoints += POINTS_PER_MOCK_CALL;
        points += POINTS_PER_MOCK_CALL;
    }

    /** Counts a switch point, and returns how long the thread must pause, which is usually 0. */
    long afterPoint() {
        recentPoints++;
        return ++points <= FREE_POINTS ? 0 : charge(POINT_NANOS, Long.MAX_VALUE);
    }

    /** Returns whether {@link #afterIterations} will soon charge the loop that is about to report the given iterations. */
    boolean isNearlyBusyWait(int count, long total) {
        int free = points < LONG_BODY_POINTS / 2 ? FREE_ITERATIONS : LONG_BODY_ITERATIONS;
        return isWaitOf(count, total, free - LONG_BODY_ITERATIONS + LoopWatch.ITERATIONS_MIN);
    }

    boolean isLongWait(int count, long total) {
        return !hasReadClock && isWaitOf(count, total, LONG_WAIT_ITERATIONS);
    }

    private boolean isWaitOf(int count, long total, int length) {
        return recentPolls >= count && Math.min(iterations + count, total) >= length;
    }

    /**
     * Counts iterations of an open loop, and returns how long the thread must pause, which is usually 0.
     *
     * @param count the iterations since the loop's last report
     * @param total the iterations since the method that contains the loop was called
     */
    long afterIterations(int count, long total) {
        boolean polls = recentPolls >= count;
        long bodyNanos = Math.min(recentPoints, LONG_BODY_POINTS) * POLLING_POINT_NANOS;
        long limit = endReport();
        if (!polls) {
            return 0;
        }
        iterations += count;
        long length = Math.min(iterations, total);
        if (length < (points < LONG_BODY_POINTS ? FREE_ITERATIONS : LONG_BODY_ITERATIONS)) {
            return 0;
        }
        long nanos = bodyNanos + count * Math.min(length / ITERATIONS_PER_NANO, ITERATION_MAX_NANOS);
        long waited = Math.min(pausedNanos, length * ITERATION_MAX_NANOS);
        if (limit == Long.MAX_VALUE) {
            pauseMinNanos = Math.max(PAUSE_MIN_NANOS, Math.min(waited / LONG_WAIT_PRECISION, LONG_PAUSE_MAX_NANOS));
        }
        return charge(nanos, limit);
    }

    /** Like {@link #afterIterations}, for a loop that makes progress. It may be a counting wait, so it has no free switch points. */
    long afterProgress(int count) {
        long nanos = points > FREE_POINTS ? 0 : Math.max(recentPoints, count) * POINT_NANOS;
        iterations += count;
        return charge(nanos, endReport());
    }

    /** Must be called instead of {@link #afterIterations} if the loop has skipped time. */
    void skipped() {
        var unused = endReport();
    }

    /** Returns the longest pause that the reported iterations permit. */
    private long endReport() {
        long limit = hasReadClock ? Math.max(PRECISE_PAUSE_MIN_NANOS, pausedNanos / PRECISION) : Long.MAX_VALUE;
        recentPolls = 0;
        recentPoints = 0;
        hasReadClock = false;
        pauseMinNanos = PAUSE_MIN_NANOS;
        return limit;
    }

    private long charge(long nanos, long limit) {
        owedNanos += nanos;
        if (owedNanos < Math.min(pauseMinNanos, limit)) {
            return 0;
        }
        long pause = Math.min(owedNanos, limit);
        owedNanos = 0;
        pausedNanos += pause;
        return pause;
    }
}
