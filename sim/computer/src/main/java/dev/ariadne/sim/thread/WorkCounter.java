package dev.ariadne.sim.thread;

import java.util.concurrent.TimeUnit;

/** Counts the events of one process that give it a reason to send a request, other than the previous response. This does not affect the run. */
public final class WorkCounter {
    /** A loop with a shorter delay can still send more than 100 requests per second, so that delay is not a backoff. */
    private static final long BACKOFF_MIN_NANOS = TimeUnit.MILLISECONDS.toNanos(10);

    private long timers;
    private long completions;
    private long backlog;

    /** The tasks with a delay that is too short for a backoff, whose waits have not expired yet. */
    private long shortDelays;

    /**
     * The counts at one moment. Only their differences have a meaning.
     *
     * @param timers the waits that have expired, and the executions of periodic tasks
     * @param completions the operations and the incoming requests that have ended
     * @param backlog the live threads, and the unfinished tasks of thread pools
     */
    public record Counts(long timers, long completions, long backlog) {}

    WorkCounter() {}

    public Counts counts() {
        return new Counts(timers, completions, backlog);
    }

    void taskDelayed(long nanos) {
        shortDelays += nanos < BACKOFF_MIN_NANOS ? 1 : 0;
    }

    /** A short wait counts unless its whole delay is known, because a scheduler with many backoffs waits only briefly for each. */
    void waitExpired(long nanos, boolean isSleep) {
        if (nanos >= BACKOFF_MIN_NANOS || (!isSleep && shortDelays == 0)) {
            timers++;
        } else if (!isSleep) {
            shortDelays--;
        }
    }

    void periodicTaskRan() {
        timers++;
    }

    public void completed() {
        completions++;
    }

    void changeBacklog(int change) {
        backlog += change;
    }
}
