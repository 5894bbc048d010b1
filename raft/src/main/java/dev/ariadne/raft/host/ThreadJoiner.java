package dev.ariadne.raft.host;

import java.util.concurrent.TimeUnit;

/** Waits a limited time for a thread to end. */
final class ThreadJoiner {
    /**
     * How long to wait for a thread. A thread that has not ended after this time is stuck in disk or network I/O, and
     * ends with the process.
     */
    private static final long PATIENCE_MILLIS = TimeUnit.SECONDS.toMillis(5);

    private ThreadJoiner() {}

    static void join(Thread thread) {
        try {
            thread.join(PATIENCE_MILLIS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
