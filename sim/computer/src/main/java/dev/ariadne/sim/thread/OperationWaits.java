package dev.ariadne.sim.thread;

import dev.ariadne.sim.check.GenericCheck;
import dev.ariadne.sim.observe.OperationSpan;
import dev.ariadne.sim.schedule.Timeouts;
import java.util.concurrent.TimeUnit;
import org.jetbrains.annotations.ApiStatus.Internal;
import org.jspecify.annotations.Nullable;

/**
 * Detects a wait without a timeout inside an operation whose other waits have one, such as a connect before a read with a timeout. A long operation
 * is not enough, because it may be retrying. A traced run also records the span of each outermost operation.
 */
@Internal
public final class OperationWaits {
    /** A shorter wait may be limited by the watchdog thread of a library, which this class cannot see. */
    private static final long LONG_WAIT_NANOS = TimeUnit.SECONDS.toNanos(31);

    private final SimThread thread;

    /** The number of operations in progress, which can be nested. */
    private int depth;

    private String current = "";

    private @Nullable OperationSpan span;

    /** The longest wait without a timeout that the thread has completed, even outside an operation. */
    long longestUntimedNanos;

    OperationWaits(SimThread thread) {
        this.thread = thread;
    }

    public boolean isInOperation() {
        return depth > 0;
    }

    /** Returns the ID of the operation in progress, or an empty string. */
    public String operation() {
        return depth > 0 ? current : "";
    }

    /** @param id is empty if the operation has no ID */
    public void enter(String id) {
        if (depth++ == 0) {
            current = id;
            span = thread.threads.activities().beginOperation(thread, id);
        }
    }

    /** @param thrown null if the operation has succeeded */
    public void leave(@Nullable Throwable thrown) {
        OperationSpan ended = span;
        if (--depth > 0) {
            return;
        }
        thread.threads.work.completed();
        if (ended != null && !thread.isKilled()) {
            ended.end = thread.threads.host.worldNow();
            if (thrown != null) {
                SimThread.simulate(() -> ended.failed(thrown, PathRecorder.describe(thrown)));
            }
        }
    }

    /** @param timeout {@link Long#MAX_VALUE} for none */
    void waited(long timeout, long nanos) {
        Threads threads = thread.threads;
        // Concurrently.run waits without a timeout, but its tasks may all have one.
        long untimed = timeout == Long.MAX_VALUE ? Math.min(nanos, thread.awaitedTasks.longestUntimedNanos()) : 0;
        longestUntimedNanos = Math.max(longestUntimedNanos, untimed);
        if (depth == 0) {
            return;
        } else if (Timeouts.isRelevant(timeout)) {
            threads.longestOperationTimeout = Math.max(threads.longestOperationTimeout, timeout);
        }
        long usual = threads.longestOperationTimeout;
        if (usual > 0 && untimed > Math.max(LONG_WAIT_NANOS, 3 * usual)) {
            thread.raise(
                    GenericCheck.MISSING_TIMEOUT,
                    "an operation waited for " + TimeUnit.NANOSECONDS.toSeconds(nanos)
                            + " s without a timeout, although its other waits time out within "
                            + Math.round(usual / 1e6) + " ms.");
        }
    }
}
