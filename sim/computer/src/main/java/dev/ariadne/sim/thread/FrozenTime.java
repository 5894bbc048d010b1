package dev.ariadne.sim.thread;

import java.util.Comparator;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Runs the threads of one process while simulated time stands still, so that a test can query a server from an assertion, a callback or a client.
 * The caller gives the turns itself. Meanwhile, the threads are not preempted, and their disk calls take no time and meet no fault.
 */
public final class FrozenTime {
    private final Threads threads;
    private boolean isEnabled;
    private boolean isActive;
    private long diskCalls;

    FrozenTime(Threads threads) {
        this.threads = threads;
    }

    /** Must be called before the first {@link #runUntil}, unless no thread of the process has yielded yet. */
    public void enable() {
        isEnabled = true;
    }

    /** Returns whether a stop condition may need the threads of this process, which therefore must not evaluate one. */
    boolean isEnabled() {
        return isEnabled;
    }

    public boolean isActive() {
        return isActive;
    }

    /** Returns the number of disk calls that were made in frozen time. */
    public long diskCalls() {
        return diskCalls;
    }

    /**
     * Runs the ready threads until all of them wait. While the condition does not hold, it then ends their waits early, in the order in which the
     * waits would end. The caller must have its hooks disabled, and the condition must end a wait for a thread that yields forever.
     *
     * @param horizonNanos a wait with a timeout is ended only if it would expire within this time
     * @return whether the condition holds
     */
    public boolean runUntil(BooleanSupplier condition, long horizonNanos) {
        boolean wasActive = isActive;
        isActive = true;
        try {
            while (true) {
                threads.runReadyThreads();
                if (condition.getAsBoolean()) {
                    return true;
                }
                SimThread next = nextToContinue(horizonNanos);
                if (next == null) {
                    return false;
                }
                next.waits.hurry();
            }
        } finally {
            isActive = wasActive;
            threads.callSlice();
        }
    }

    private @Nullable SimThread nextToContinue(long horizonNanos) {
        return threads.alive().stream()
                .filter(thread -> thread.waits.remaining() <= horizonNanos)
                .min(Comparator.comparingLong(thread -> thread.waits.remaining()))
                .orElse(null);
    }

    void useDisk(Runnable calls) {
        diskCalls++;
        threads.host.disk().finishCalls();
        threads.host.disk().aside(() -> {
            calls.run();
            return calls;
        });
    }
}
