package dev.ariadne.host.runtime;

import java.io.IOException;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.RejectedExecutionException;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Runs the requests of other threads on the event loop, and bounds the memory that they can occupy. */
final class Calls {
    /** The limit of incomplete calls. A further call fails instead of waiting, because the earlier calls may depend on a later one. */
    static final int OPEN_MAX = 65_536;

    /** Calls wait while actors have yet to take the jobs of this many calls. The jobs of messages do not count, so a flood blocks no call. */
    static final int WITH_JOBS_MAX = 16_384;

    private final Dispatcher dispatcher;
    private final StopSignal stop;
    private final TaskQueue queue;
    private final Set<CompletableFuture<?>> open = ConcurrentHashMap.newKeySet();

    // Only the loop uses these fields.
    private int withJobs;
    private boolean isCallUncounted;

    Calls(Dispatcher dispatcher, StopSignal stop) {
        this.dispatcher = dispatcher;
        this.stop = stop;
        queue = new TaskQueue(dispatcher, stop, () -> withJobs >= WITH_JOBS_MAX);
    }

    @SuppressWarnings("CollectionUndefinedEquality") // futures are compared by identity
    <T extends @Nullable Object> CompletableFuture<T> add(Supplier<? extends CompletionStage<T>> request) {
        if (!Threads.isProcessThread()) { // the queue may be waiting for such a thread
            queue.awaitSpace();
        }
        if (open.size() >= OPEN_MAX) {
            return CompletableFuture.failedFuture(new RejectedExecutionException(
                    OPEN_MAX + " calls are incomplete: wait for some of them, or cancel them"));
        }
        CompletableFuture<T> result = new CompletableFuture<>();
        open.add(result);
        var unused = result.handle((value, error) -> open.remove(result));
        queue.add(() -> run(request, result));
        if (stop.isGiven()) {
            abort(result);
        }
        return result;
    }

    private <T extends @Nullable Object> void run(
            Supplier<? extends CompletionStage<T>> request, CompletableFuture<T> result) {
        isCallUncounted = true;
        var unused = CompletableFuture.completedFuture(request)
                .thenCompose(Supplier::get)
                .handle((value, error) -> error == null ? result.complete(value) : result.completeExceptionally(error));
        isCallUncounted = false;
    }

    /** Is called for each job. Returns true if the job is the first of a call, which then counts until {@link #removeJobs}. */
    boolean addJob() {
        boolean isFirst = isCallUncounted;
        isCallUncounted = false;
        withJobs += isFirst ? 1 : 0;
        return isFirst;
    }

    void removeJobs(int count) {
        if (withJobs >= WITH_JOBS_MAX) {
            dispatcher.wake(queue);
        }
        withJobs -= count;
    }

    void abortAll() {
        List.copyOf(open).forEach(Calls::abort);
    }

    static void abort(CompletableFuture<?> call) {
        call.completeExceptionally(new IOException("the process has stopped"));
    }
}
