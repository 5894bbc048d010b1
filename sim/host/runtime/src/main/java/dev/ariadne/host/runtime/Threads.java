package dev.ariadne.host.runtime;

import com.google.common.util.concurrent.Uninterruptibles;
import io.netty.channel.EventLoop;
import io.netty.channel.EventLoopGroup;
import io.netty.channel.MultiThreadIoEventLoopGroup;
import io.netty.channel.nio.NioIoHandler;
import io.netty.util.concurrent.DefaultThreadFactory;
import java.io.Closeable;
import java.io.IOException;
import java.lang.System.Logger.Level;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;

/** The threads of a process. The first exception of the program stops all of them, as a crash would. */
final class Threads {
    static final System.Logger LOG = System.getLogger(Threads.class.getPackageName());

    /** Code of the program. */
    interface Task {
        void run() throws Exception;
    }

    final EventLoop loop;
    private final int id;
    private final EventLoopGroup group;

    /** These threads are never interrupted, because an interrupt would close the file that they use. */
    private final ExecutorService workers;

    /** Is complete once the process must stop. Its value is the failure, if there was one. */
    private final CompletableFuture<Optional<IOException>> stopping = new CompletableFuture<>();

    /** Is complete once the loop and the workers have ended. */
    private final CompletableFuture<Boolean> stopped = new CompletableFuture<>();

    /** Waits for the stop, and ends the other threads. */
    private final Thread owner;

    Threads(int id) {
        this.id = id;
        String name = "host-" + id;
        group = new MultiThreadIoEventLoopGroup(1, new DefaultThreadFactory(name + "-loop"), NioIoHandler.newFactory());
        loop = group.next();
        workers = Executors.newCachedThreadPool(new DefaultThreadFactory(name + "-worker"));
        owner = new Thread(this::shutDownAfterStop, name);
        owner.start();
    }

    private void shutDownAfterStop() {
        stopping.join().ifPresent(failure -> LOG.log(Level.ERROR, failure.getMessage()));
        group.shutdownGracefully(0, 1, TimeUnit.SECONDS).awaitUninterruptibly();
        workers.shutdown();
        Uninterruptibles.awaitTerminationUninterruptibly(workers);
        stopped.complete(true);
    }

    /** Closes a resource when no thread can use it any more. */
    void onStop(Closeable resource) {
        var unused = stopped.thenRun(() -> {
            try {
                resource.close();
            } catch (IOException e) {
                LOG.log(Level.WARNING, "process " + id + " cannot release a resource", e);
            }
        });
    }

    /** Runs a task on the current thread, unless the process is stopping. */
    void run(Task task) {
        try {
            if (!isStopping()) {
                task.run();
            }
        } catch (Throwable e) {
            fail("has failed: " + e, e);
        }
    }

    /** Runs a task on the event loop. */
    void post(Task task) {
        submit(loop, task);
    }

    /** Runs a task that may block. */
    void work(Task task) {
        submit(workers, task);
    }

    private void submit(Executor executor, Task task) {
        try {
            executor.execute(() -> run(task));
        } catch (RejectedExecutionException e) {
            fail("cannot run a task: " + e, e); // has no effect if the process is already stopping
        }
    }

    /** @param reason completes a sentence whose subject is the process */
    void fail(String reason, Throwable cause) {
        stopping.complete(Optional.of(new IOException("process " + id + " " + reason, cause)));
    }

    boolean isStopping() {
        return stopping.isDone();
    }

    /** Returns the failure that has stopped the process. */
    IOException failure() {
        return stopping.join().orElseThrow();
    }

    void await() throws IOException, InterruptedException {
        owner.join();
        if (stopping.join().isPresent()) {
            throw failure();
        }
    }

    void close() {
        stopping.complete(Optional.empty());
        Uninterruptibles.joinUninterruptibly(owner);
    }
}
