package dev.ariadne.host.runtime;

import static com.google.common.base.Preconditions.checkState;
import static java.util.concurrent.TimeUnit.NANOSECONDS;
import static java.util.concurrent.TimeUnit.SECONDS;

import com.google.common.util.concurrent.Uninterruptibles;
import dev.ariadne.host.runtime.StopSignal.Task;
import io.netty.channel.EventLoop;
import io.netty.channel.EventLoopGroup;
import io.netty.channel.MultiThreadIoEventLoopGroup;
import io.netty.channel.nio.NioIoHandler;
import io.netty.util.concurrent.DefaultThreadFactory;
import io.netty.util.concurrent.FastThreadLocalThread;
import java.io.Closeable;
import java.io.IOException;
import java.lang.System.Logger.Level;
import java.time.Duration;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Executor;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ThreadFactory;
import org.jspecify.annotations.Nullable;

/**
 * The threads of a process, which all end after its {@link StopSignal}.
 *
 * <p>A thread may hang, for example in a sync. The process then counts as stopped after a timeout, but keeps its directory locked until the thread
 * returns. The threads that run the program are daemons, so a hung thread does not keep the JVM alive.
 */
final class Threads {
    static final System.Logger LOG = System.getLogger(Threads.class.getPackageName());

    /** A longer timeout lets slower jobs finish, and delays the restart of a process whose disk hangs. */
    static final Duration STOP_TIMEOUT = Duration.ofSeconds(10);

    final EventLoop loop;
    final StopSignal stop;
    private final int id;
    private final Duration stopTimeout;
    private final EventLoopGroup group;

    /** These threads are never interrupted, because an interrupt would close the file that they use. */
    private final ExecutorService workers;

    /** Describes the tasks that the workers are running. */
    private final Queue<String> running = new ConcurrentLinkedQueue<>();

    private final CompletableFuture<Boolean> loopEnded = new CompletableFuture<>();
    private final CompletableFuture<Boolean> allEnded = new CompletableFuture<>();

    /** Keeps the JVM alive until the stop, and then ends the other threads. */
    private final Thread owner;

    /** Is set if a thread was still running at the timeout. */
    private volatile @Nullable IOException hang;

    Threads(int id, Duration stopTimeout) {
        this.id = id;
        this.stopTimeout = stopTimeout;
        stop = new StopSignal(id);
        group = new MultiThreadIoEventLoopGroup(1, daemons("loop"), NioIoHandler.newFactory());
        loop = group.next();
        workers = Executors.newCachedThreadPool(daemons("worker"));
        owner = new ProcessThread(this, this::shutDownAfterStop, "host-" + id);
        owner.setDaemon(false);
        owner.start();
    }

    private ThreadFactory daemons(String role) {
        return new DefaultThreadFactory("host-" + id + "-" + role, true) {
            @Override
            protected Thread newThread(Runnable task, String name) {
                return new ProcessThread(Threads.this, task, name);
            }
        };
    }

    private void shutDownAfterStop() {
        stop.await().ifPresent(failure -> LOG.log(Level.ERROR, failure.getMessage()));
        long deadline = System.nanoTime() + stopTimeout.toNanos();
        group.shutdownGracefully(0, 1, SECONDS).awaitUninterruptibly(stopTimeout.toMillis() / 2);
        workers.execute(() -> loopEnded.complete(true)); // runs the callbacks of callers, which may block
        workers.shutdown();
        if (Uninterruptibles.awaitTerminationUninterruptibly(workers, deadline - System.nanoTime(), NANOSECONDS)
                && group.terminationFuture().awaitUninterruptibly(deadline - System.nanoTime(), NANOSECONDS)) {
            allEnded.complete(true);
            return;
        }
        String culprit = running.stream().findFirst().orElse("a handler or a callback");
        hang = new IOException("process " + id + " has stopped, but " + culprit
                + " is still running, so the directory stays locked: end the JVM to release it");
        LOG.log(Level.WARNING, hang.getMessage());
        daemons("cleaner").newThread(this::awaitHungThreads).start();
    }

    private void awaitHungThreads() {
        group.terminationFuture().awaitUninterruptibly();
        Uninterruptibles.awaitTerminationUninterruptibly(workers);
        allEnded.complete(true);
    }

    /** Runs an action when the event loop has ended, or has hung during the stop. */
    void afterLoop(Runnable action) {
        var unused = loopEnded.thenRun(action);
    }

    /** Closes a resource when no thread can use it any more. */
    void closeAtEnd(Closeable resource) {
        var unused = allEnded.thenRun(() -> {
            try {
                resource.close();
            } catch (IOException e) {
                LOG.log(Level.WARNING, "process " + id + " cannot release a resource", e);
            }
        });
    }

    /** Runs a task on the event loop, ahead of the work that waits in the {@link Dispatcher}. */
    void post(Task task) {
        submit(loop, task);
    }

    /**
     * Runs a task that may block.
     *
     * @param description names the task in the log if it hangs
     */
    void work(String description, Task task) {
        submit(workers, () -> {
            running.add(description);
            try {
                task.run();
            } finally {
                running.remove(description);
            }
        });
    }

    private void submit(Executor executor, Task task) {
        try {
            executor.execute(() -> stop.guard(task));
        } catch (RejectedExecutionException e) {
            stop.fail("cannot run a task: " + e, e); // has no effect if the process is already stopping
        }
    }

    /** Returns whether the current thread belongs to any process in this JVM. */
    static boolean isProcessThread() {
        return Thread.currentThread() instanceof ProcessThread;
    }

    private boolean isOwnThread() {
        return Thread.currentThread() instanceof ProcessThread thread && thread.threads == this;
    }

    void await() throws IOException, InterruptedException {
        checkState(
                !isOwnThread(),
                "process %s cannot wait for its own stop: call await from a thread that does not run the program",
                id);
        owner.join();
        Optional<IOException> failure = stop.await().or(() -> Optional.ofNullable(hang));
        if (failure.isPresent()) {
            throw failure.get();
        }
    }

    void close() {
        stop.request();
        if (!isOwnThread()) {
            Uninterruptibles.joinUninterruptibly(owner);
        }
    }

    private static final class ProcessThread extends FastThreadLocalThread {
        final Threads threads;

        ProcessThread(Threads threads, Runnable task, String name) {
            super(task, name);
            this.threads = threads;
        }
    }
}
