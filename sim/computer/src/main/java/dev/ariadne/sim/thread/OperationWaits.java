package dev.ariadne.sim.thread;

import dev.ariadne.sim.observe.OperationSpan;
import org.jspecify.annotations.Nullable;

/** Tracks the operation of one thread, and reports the waits inside it. A traced run also records the span of each outermost operation. */
public final class OperationWaits {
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
        // Concurrently.run waits without a timeout, but its tasks may all have one.
        long untimed = timeout == Long.MAX_VALUE ? Math.min(nanos, thread.awaitedTasks.longestUntimedNanos()) : 0;
        longestUntimedNanos = Math.max(longestUntimedNanos, untimed);
        if (depth > 0) {
            thread.threads.owner.listener().waited(thread, timeout, nanos, untimed);
        }
    }
}
