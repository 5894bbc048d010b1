package dev.ariadne.sim.thread;

/** Counts the waits of one kind that a thread has begun, and sums their durations. */
final class WaitStatistics {
    private long count;
    private long completedNanos;
    private long since;
    private boolean isWaiting;

    void begin(long now) {
        count++;
        since = now;
        isWaiting = true;
    }

    /** Ends the current wait, if there is one. */
    void end(long now) {
        completedNanos = nanos(now);
        isWaiting = false;
    }

    long count() {
        return count;
    }

    /** Returns the total duration, including a wait in progress. */
    long nanos(long now) {
        return completedNanos + (isWaiting ? now - since : 0);
    }
}
