package dev.ariadne.sim.observe;

import java.lang.ref.WeakReference;
import org.jspecify.annotations.Nullable;

/** One attempt at an operation of a workload or a client. It is an attachment of the run's chronicle. Times are nanoseconds of simulated time. */
public final class OperationSpan {
    public final int machine;
    public final String thread;

    /** The workload's ID for the operation, which its retries share. It is empty for the attempt of a client. */
    public final String id;

    public final long start;

    /** Is {@link Long#MAX_VALUE} if the attempt never ended. */
    public long end = Long.MAX_VALUE;

    /** The class and the message of the attempt's exception, or null if it threw none. */
    public @Nullable String failure;

    /** The reference is weak, because tracing must not change what the garbage collector finds. */
    private @Nullable WeakReference<Throwable> thrown;

    public OperationSpan(int machine, String thread, String id, long start) {
        this.machine = machine;
        this.thread = thread;
        this.id = id;
        this.start = start;
    }

    public void failed(Throwable exception, String description) {
        thrown = new WeakReference<>(exception);
        failure = description;
    }

    public boolean threw(Throwable exception) {
        return thrown != null && thrown.refersTo(exception);
    }

    public boolean hasEnded() {
        return end != Long.MAX_VALUE;
    }
}
