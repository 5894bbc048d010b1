package dev.ariadne.sim.thread;

import dev.ariadne.sim.check.GenericCheck;
import dev.ariadne.sim.schedule.Timeouts;
import java.util.concurrent.TimeUnit;
import org.jetbrains.annotations.ApiStatus.Internal;

/**
 * Detects a wait without a timeout inside an operation whose other waits have one, such as a connect before a read with a timeout. A long operation
 * is not enough, because it may be retrying.
 */
@Internal
public final class OperationWaits {
    /** A shorter wait may be limited by the watchdog thread of a library, which this class cannot see. */
    private static final long LONG_WAIT_NANOS = TimeUnit.SECONDS.toNanos(31);

    private final SimThread thread;

    /** The number of operations in progress, which can be nested. */
    private int depth;

    OperationWaits(SimThread thread) {
        this.thread = thread;
    }

    public void enter() {
        depth++;
    }

    public void leave() {
        depth--;
    }

    /** @param timeout {@link Long#MAX_VALUE} for none */
    void waited(long timeout, long nanos) {
        Threads threads = thread.threads;
        if (depth == 0) {
            return;
        } else if (Timeouts.isRelevant(timeout)) {
            threads.longestOperationTimeout = Math.max(threads.longestOperationTimeout, timeout);
        }
        long usual = threads.longestOperationTimeout;
        if (timeout == Long.MAX_VALUE && usual > 0 && nanos > Math.max(LONG_WAIT_NANOS, 3 * usual)) {
            thread.raise(
                    GenericCheck.MISSING_TIMEOUT,
                    "an operation waited for " + TimeUnit.NANOSECONDS.toSeconds(nanos)
                            + " s without a timeout, although its other waits time out within "
                            + Math.round(usual / 1e6) + " ms.");
        }
    }
}
