package dev.ariadne.sim.socket;

/** A token bucket for the requests of one connection. It starts full, and holds the requests of one second. */
final class RequestLimit {
    private static final long SECOND = 1_000_000_000;

    private final long intervalNanos;

    /** The time at which the bucket is full again. */
    private long fullAt = Long.MIN_VALUE;

    RequestLimit(int perSecond) {
        intervalNanos = SECOND / perSecond;
    }

    /** Takes a token, and returns how long the caller must wait for it. */
    long takeNanos(long now) {
        fullAt = Math.max(fullAt, now) + intervalNanos;
        return Math.max(0, fullAt - now - SECOND);
    }
}
