package dev.ariadne.kvstore.host;

import java.util.List;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;

/**
 * Runs tasks that may call user code, so that a task that blocks does not delay the others. Before a thread starts a
 * task, it ensures that another thread is on its way to the remaining tasks. A burst of short tasks therefore needs only
 * a few threads, whereas a cached thread pool could start one for each task.
 *
 * <p>The number of busy threads has a limit, because slow tasks that share a lock would otherwise get a thread each. The
 * limit doubles if no task ends for a while, since the running tasks may be waiting for the queued ones.
 */
final class CallbackExecutor implements Executor {
    static final int BUSY_MAX = 256;
    private static final Executor AFTER_PAUSE =
            CompletableFuture.delayedExecutor(100, TimeUnit.MILLISECONDS, Runnable::run);

    private final Executor threads;
    private final Queue<Runnable> tasks = new ConcurrentLinkedQueue<>();
    private final AtomicBoolean isThreadRequested = new AtomicBoolean();
    private final AtomicInteger busy = new AtomicInteger();
    private final AtomicLong ended = new AtomicLong();
    private volatile int busyMax = BUSY_MAX;

    /** @param threads must not limit the number of its threads */
    CallbackExecutor(Executor threads) {
        this.threads = threads;
    }

    /** Returns a pool that suits the constructor. */
    static DaemonThreads daemonThreads(String name) {
        return new DaemonThreads(name);
    }

    @Override
    public void execute(Runnable task) {
        tasks.add(task);
        requestThread();
    }

    /** Starts the tasks on the calling thread. Other threads may take some of them. */
    void runAll(List<Runnable> added) {
        tasks.addAll(added);
        if (busy.get() < busyMax) {
            drain();
        } else {
            requestThread();
        }
    }

    private void drain() {
        busy.incrementAndGet();
        try {
            for (Runnable task = tasks.poll(); task != null; task = tasks.poll()) {
                requestThread();
                task.run();
                ended.incrementAndGet();
            }
        } finally {
            if (busy.decrementAndGet() == 0) {
                busyMax = BUSY_MAX;
            }
        }
    }

    private void requestThread() {
        if (tasks.isEmpty()
                || !isThreadRequested.compareAndSet(false, true)
                || (busy.get() < busyMax && startThread())) {
            return;
        }
        long endedBefore = ended.get();
        AFTER_PAUSE.execute(() -> {
            if (ended.get() == endedBefore) {
                busyMax = Math.max(BUSY_MAX, 2 * busy.get());
            }
            isThreadRequested.set(false);
            requestThread();
        });
    }

    /** Returns false if the operating system permits no further thread. */
    private boolean startThread() {
        try {
            threads.execute(() -> {
                isThreadRequested.set(false);
                drain();
            });
            return true;
        } catch (OutOfMemoryError noThread) {
            return false;
        }
    }
}
