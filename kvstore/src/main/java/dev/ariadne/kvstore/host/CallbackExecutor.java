package dev.ariadne.kvstore.host;

import io.netty.util.concurrent.DefaultThreadFactory;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Executor;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicBoolean;

/**
 * Runs tasks that may call user code, so that a task that blocks does not delay the others. Before a thread starts a
 * task, it ensures that another thread is on its way to the remaining tasks. A burst of short tasks therefore needs only
 * a few threads, whereas a cached thread pool could start one for each task.
 */
final class CallbackExecutor implements Executor {
    private final Executor threads;
    private final Queue<Runnable> tasks = new ConcurrentLinkedQueue<>();
    private final AtomicBoolean isThreadRequested = new AtomicBoolean();

    /** @param threads must not limit the number of its threads */
    CallbackExecutor(Executor threads) {
        this.threads = threads;
    }

    /** Returns an unbounded pool of daemon threads, which exit after they have been idle for a minute. */
    static Executor daemonThreads(String name) {
        return Executors.newCachedThreadPool(new DefaultThreadFactory(name, true));
    }

    @Override
    public void execute(Runnable task) {
        tasks.add(task);
        requestThread();
    }

    /** Starts the tasks on the calling thread. Other threads may take some of them. */
    void runAll(List<Runnable> added) {
        tasks.addAll(added);
        drain();
    }

    private void drain() {
        for (Runnable task = tasks.poll(); task != null; task = tasks.poll()) {
            if (!tasks.isEmpty()) {
                requestThread();
            }
            task.run();
        }
    }

    private void requestThread() {
        if (isThreadRequested.compareAndSet(false, true)) {
            threads.execute(() -> {
                isThreadRequested.set(false);
                drain();
            });
        }
    }
}
