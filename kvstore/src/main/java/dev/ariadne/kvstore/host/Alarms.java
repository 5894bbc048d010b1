package dev.ariadne.kvstore.host;

import org.jetbrains.annotations.ApiStatus.Internal;

/** The clock and the timer of the request path. A simulator implements this port without threads. */
@Internal
public interface Alarms {
    /** Returns a monotonic time in nanoseconds, which is not negative. */
    long now();

    /** Runs a task after a delay, and returns the action that cancels the task. */
    Runnable set(Runnable task, long delayNanos);

    /** Discards the tasks that have not started. */
    void close();
}
