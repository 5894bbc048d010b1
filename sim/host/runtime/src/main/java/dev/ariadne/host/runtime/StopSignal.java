package dev.ariadne.host.runtime;

import java.io.IOException;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/** The decision that a process must stop, with its reason. Any thread may give the signal, and only the first reason counts. */
final class StopSignal {
    private final int id;
    private final CompletableFuture<Optional<IOException>> failure = new CompletableFuture<>();

    StopSignal(int id) {
        this.id = id;
    }

    /** Stops the process without a failure. */
    void request() {
        failure.complete(Optional.empty());
    }

    /** @param reason completes a sentence whose subject is the process */
    void fail(String reason, Throwable cause) {
        failure.complete(Optional.of(new IOException("process " + id + " " + reason, cause)));
    }

    boolean isGiven() {
        return failure.isDone();
    }

    /** Runs an action, which must not block, on the thread that gives the signal. */
    void whenGiven(Runnable action) {
        var unused = failure.thenRun(action);
    }

    /** Waits for the signal, and returns the failure if there was one. */
    Optional<IOException> await() {
        return failure.join();
    }

    /** Runs a task on the current thread, unless the process is stopping. An exception stops the process, as a crash would. */
    void guard(Task task) {
        try {
            if (!isGiven()) {
                task.run();
            }
        } catch (Throwable e) {
            fail("has failed: " + e, e);
        }
    }

    /** Code that belongs to the program, or calls it. */
    interface Task {
        void run() throws Exception;
    }
}
