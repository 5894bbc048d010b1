package dev.ariadne.host.runtime;

import dev.ariadne.host.SendBacklog;

/** Memory that many connections share. While it is scarce, a connection that occupies it without making progress is closed. */
final class SharedSpace {
    /** A connection may always occupy this much, so small messages pass even if the shared space is exhausted. */
    static final int SMALL_BYTES = SendBacklog.SMALL_BYTES;

    private long usedBytes;
    private boolean hasRejected;
    private boolean isScarce;

    /** Returns whether the given number of bytes is free, and otherwise remembers the shortage. */
    boolean admits(long bytes) {
        boolean fits = usedBytes + bytes <= SendBacklog.SHARED_BYTES_MAX;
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
