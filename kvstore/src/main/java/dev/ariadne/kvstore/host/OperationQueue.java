package dev.ariadne.kvstore.host;

import dev.ariadne.kvstore.client.Outcome;
import dev.ariadne.kvstore.client.ValueBytes;
import dev.ariadne.kvstore.command.KvReply;
import dev.ariadne.kvstore.command.Operation;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.TimeUnit;

/** Limits the operations that an {@link AsyncKvClient} runs at once, and queues the others in order. Thread-safe. */
final class OperationQueue {
    /** A queued operation needs about 300 bytes of heap in addition to its key and value. */
    static final int WAITING_MAX = 100_000;

    /** More data in flight would not raise the throughput, but would make attempts time out and be sent again. */
    private static final long RUNNING_BYTES_MAX = 8 << 20;

    private final SessionPool sessions;
    private final int runningMax;
    private final long attemptNanos;
    private final Executor callbacks;
    private final ScheduledThreadPoolExecutor timer = ThreadAlarms.newTimer();

    /** The queued operations with their alarms. This field and the following ones are guarded by {@code this}. */
    private final Map<Task, Future<?>> waiting = new LinkedHashMap<>();

    private int running;
    private long runningBytes;
    private boolean closed;

    /** @param callbacks runs everything that may call user code */
    OperationQueue(SessionPool sessions, int runningMax, long attemptNanos, Executor callbacks) {
        this.sessions = sessions;
        this.runningMax = runningMax;
        this.attemptNanos = attemptNanos;
        this.callbacks = callbacks;
    }

    CompletableFuture<Outcome> execute(Operation operation, long nanosMax) {
        Task task = new Task(operation, nanosMax);
        synchronized (this) {
            if (!closed && !hasCapacity()) {
                enqueue(task, nanosMax);
                return task.outcome;
            }
            acquire(task);
        }
        task.start();
        return task.outcome;
    }

    /** An operation that started just before its deadline would end as unknown, so it must leave the queue earlier. */
    private void enqueue(Task task, long nanosMax) {
        if (waiting.size() >= WAITING_MAX) {
            task.refuse();
        } else {
            long waitNanos = nanosMax - Math.min(attemptNanos, nanosMax / 2);
            waiting.put(task, timer.schedule(() -> expire(task), waitNanos, TimeUnit.NANOSECONDS));
        }
    }

    private synchronized void expire(Task task) {
        if (waiting.remove(task) != null) {
            callbacks.execute(task::refuse);
        }
    }

    /** Invariant: no operation is queued while there is capacity. */
    private boolean hasCapacity() {
        return running < runningMax && runningBytes < RUNNING_BYTES_MAX;
    }

    private void acquire(Task task) {
        running++;
        runningBytes += task.bytes;
    }

    private synchronized void release(Task ended) {
        running--;
        runningBytes -= ended.bytes;
        while (!waiting.isEmpty() && hasCapacity()) {
            Map.Entry<Task, Future<?>> first = waiting.entrySet().iterator().next();
            Task next = first.getKey();
            first.getValue().cancel(false);
            waiting.remove(next);
            acquire(next);
            callbacks.execute(next::start);
        }
    }

    /** Refuses the queued operations, and ends the others as if they had timed out. */
    void close() {
        List<Task> unsent;
        synchronized (this) {
            closed = true;
            unsent = List.copyOf(waiting.keySet());
            waiting.clear();
        }
        timer.shutdownNow();
        sessions.close();
        unsent.forEach(Task::refuse);
    }

    private final class Task {
        private final Operation operation;
        private final int bytes;
        private final long deadline;
        private final CompletableFuture<Outcome> outcome = new CompletableFuture<>();

        Task(Operation operation, long nanosMax) {
            this.operation = operation;
            bytes = ValueBytes.of(operation);
            deadline = System.nanoTime() + nanosMax;
        }

        /** Releases the capacity before it completes the outcome, because a callback may wait for a queued operation. */
        void start() {
            try {
                var unused = sessions.execute(operation, Math.max(1, deadline - System.nanoTime()))
                        .whenComplete((result, denial) -> {
                            release(this);
                            if (denial == null) {
                                outcome.complete(result);
                            } else {
                                outcome.completeExceptionally(denial);
                            }
                        });
            } catch (RuntimeException fromTransport) {
                release(this);
                outcome.completeExceptionally(fromTransport);
                throw fromTransport;
            }
        }

        void refuse() {
            outcome.complete(new Outcome.Refused(KvReply.Reason.BUSY));
        }
    }
}
