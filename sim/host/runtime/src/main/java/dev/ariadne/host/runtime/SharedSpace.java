package dev.ariadne.host.runtime;

import dev.ariadne.host.Host;

/** Memory that many connections share. While it is scarce, a connection that occupies it without making progress is closed. */
final class SharedSpace {
    /** Two maximal messages leave space for smaller ones. More space lets more large messages travel at once, and needs a larger heap. */
    static final long BYTES_MAX = 5L * Host.MESSAGE_BYTES_MAX / 2;

    /** A connection may always occupy this much, so small messages pass even if the shared space is exhausted. */
    static final int SMALL_BYTES = 4 << 10;

    private long usedBytes;
    private boolean hasRejected;
    private boolean isScarce;

    /** Returns whether the given number of bytes is free, and otherwise remembers the shortage. */
    boolean admits(long bytes) {
        boolean fits = usedBytes + bytes <= BYTES_MAX;
        hasRejected |= !fits;
        return fits;
    }

    /** @param bytes is negative to free space */
    void add(long bytes) {
        usedBytes += bytes;
    }

    /** Is called once a second. */
    void tick() {
        isScarce = hasRejected;
        hasRejected = false;
    }

    /** Returns whether a request was rejected between the last two ticks. */
    boolean isScarce() {
        return isScarce;
    }
}
