package dev.ariadne.raft.replica;

import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Executor;
import java.util.concurrent.SynchronousQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;

/**
 * Runs tasks that call the user's code, so that a task that blocks delays no other task.
 *
 * <p>A thread that leaves tasks in the queue first requests one more thread. A burst of short tasks therefore needs few
 * threads, whereas a cached pool could start one for each task. Idle threads end, so there is nothing to close.
 */
final class Callbacks implements Executor {
    private final Queue<Runnable> tasks = new ConcurrentLinkedQueue<>();

    /** Whether a thread has been requested and has not looked at the queue yet. */
    private final AtomicBoolean requested = new AtomicBoolean();

    private final Executor threads;

    Callbacks(String name) {
        threads = new ThreadPoolExecutor(0, Integer.MAX_VALUE, 1, TimeUnit.SECONDS, new SynchronousQueue<>(), body -> {
            Thread thread = new Thread(body, name);
            thread.setDaemon(true);
            return thread;
        });
    }

    @Override
    public void execute(Runnable task) {
        tasks.add(task);
        requestThread();
    }

    private void requestThread() {
        if (!tasks.isEmpty() && requested.compareAndSet(false, true)) {
            threads.execute(this::drain);
        }
    }

    private void drain() {
        requested.set(false);
        for (Runnable task = tasks.poll(); task != null; task = tasks.poll()) {
            requestThread();
            task.run();
            Thread.interrupted(); // one callback's interrupt must not affect the next callback
        }
    }
}
