package dev.ariadne.sim.stack;

/** Computes the retransmission timeout from measured round-trip times (RFC 6298). */
final class RetryTimeout {
    private static final long FIRST_NANOS = 1_000_000_000;

    /** Caps the backoff exponent. Further doublings would make no practical difference. */
    private static final int DOUBLINGS_MAX = 20;

    private final long minNanos;
    private final long maxNanos;

    /** The smoothed round-trip time; negative before the first sample. */
    private long mean = -1;

    private long deviation;
    private int doublings;

    RetryTimeout(long minNanos, long maxNanos) {
        this.minNanos = minNanos;
        this.maxNanos = maxNanos;
    }

    long nanos() {
        long once = mean < 0 ? FIRST_NANOS : mean + Math.max(minNanos, 4 * deviation);
        return Math.min(maxNanos, Math.min(maxNanos, once) << doublings);
    }

    /** Records a round-trip time and resets the backoff. */
    void answered(long nanos) {
        deviation = mean < 0 ? nanos / 2 : (3 * deviation + Math.abs(mean - nanos)) / 4;
        mean = mean < 0 ? nanos : (7 * mean + nanos) / 8;
        relax();
    }

    /** Doubles the timeout after it has expired. */
    void backOff() {
        doublings = Math.min(DOUBLINGS_MAX, doublings + 1);
    }

    /** Resets the backoff. */
    void relax() {
        doublings = 0;
    }
}
