package dev.ariadne.sim.harness;

import static com.google.common.base.Preconditions.checkArgument;

import com.google.common.base.Throwables;
import com.google.common.util.concurrent.Uninterruptibles;
import dev.ariadne.sim.agent.Jdwp;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongFunction;
import org.jetbrains.annotations.ApiStatus.Internal;
import org.jspecify.annotations.Nullable;

/**
 * Performs numbered runs on several threads, and delivers their results in order on the calling thread. The listener
 * therefore receives the same results with any number of threads, even if it stops early. If a run throws an exception,
 * the caller gets that exception in place of the run's result.
 *
 * @param <R> the result of a run
 */
@Internal
public final class ParallelRuns<R> {
    private static final long POLL_MILLIS = 200;

    /**
     * How many runs each thread may be ahead of the first unfinished run. The limit is needed because a result stays in memory until it is delivered.
     */
    private static final int AHEAD_MAX = 16;

    /** How long a hanging run may take to end after it is interrupted. */
    private static final Duration GRACE = Duration.ofSeconds(10);

    private final long count;
    private final LongFunction<R> run;
    private final long hangNanos;
    private final Listener<R> listener;
    private final List<Worker> workers = new ArrayList<>();

    /** The index of the next run to start. */
    private final AtomicLong next = new AtomicLong();

    private final Semaphore ahead = new Semaphore(0);
    private final FairClock clock = new FairClock();
    private final BlockingQueue<Delivery> finished = new LinkedBlockingQueue<>();

    /** Results that wait for those of earlier runs, by index. */
    private final Map<Long, Delivery> waiting = new TreeMap<>();

    /** The number of runs to deliver. It falls if the listener wants no more runs. */
    private final AtomicLong due;

    private int threads;
    private long admitted;
    private long delivered;
    private boolean isOver;

    /** Receives the results, on the thread that started the runs. */
    @FunctionalInterface
    public interface Listener<R> {
        /** Receives the result of a run. Returns false to discard all later runs. */
        boolean finished(long index, R result);

        /**
         * Returns how many runs the listener has planned but not yet received. A thread starts a run only if it is planned, and all threads stop when
         * this method returns zero.
         */
        default int pendingRuns() {
            return Integer.MAX_VALUE;
        }

        /** Returns false if no further run should start. The runs in progress are still delivered. Any thread may call this method. */
        default boolean wantsMoreRuns() {
            return true;
        }

        /**
         * Receives a run that exceeded the time limit. All later runs are discarded.
         *
         * @param where captures the stack at which the run hung
         * @param late the result that the run returned after it was interrupted, or null if it did not end
         */
        default void hung(long index, Throwable where, @Nullable R late) {
            throw new IllegalStateException("run " + index + " did not end", where);
        }

        /**
         * Returns a task for the thread that has produced a result, or null. That thread calls this method, and runs the task instead of its next run once
         * {@link #finished} has returned true. The task must not throw, and has no time limit.
         */
        default @Nullable Runnable followUpOf(R result) {
            return null;
        }

        /** Called several times a second. */
        default void poll() {}
    }

    private ParallelRuns(long count, LongFunction<R> run, long hangNanos, Listener<R> listener) {
        this.count = count;
        this.run = run;
        this.hangNanos = hangNanos;
        this.listener = listener;
        due = new AtomicLong(count);
        isOver = count <= 0;
    }

    /**
     * Performs the runs with the indexes from 0 to {@code count - 1}.
     *
     * @param hang the real time after which a run is interrupted; time spent waiting for a processor does not count. A JVM with a
     *     debug agent has no limit, because a thread at a breakpoint cannot be distinguished from a thread that hangs.
     */
    public static <R> void run(long count, LongFunction<R> run, int threads, Duration hang, Listener<R> listener) {
        new ParallelRuns<>(count, run, hang.toNanos(), listener).perform(threads);
    }

    /** Returns an action that gives the current thread's run its whole time limit again. Any thread may call the action. */
    public static Runnable timeLimitRenewal() {
        return Thread.currentThread() instanceof ParallelRuns<?>.Worker worker ? worker::renewTimeLimit : () -> {};
    }

    /** Returns the context class loader that the threads of further runs would inherit from the caller. */
    static ClassLoader inheritedLoader() {
        return Thread.currentThread().getContextClassLoader();
    }

    /** Calls a task whose runs inherit the given context class loader instead of the caller's. */
    static void withInheritedLoader(ClassLoader loader, Runnable task) {
        ClassLoader own = inheritedLoader();
        Thread.currentThread().setContextClassLoader(loader);
        try {
            task.run();
        } finally {
            Thread.currentThread().setContextClassLoader(own);
        }
    }

    private void perform(int threadsMax) {
        threads = threadsMax;
        checkArgument(threads > 0, "threads must be positive, but is %s", threads);
        admitRuns();
        try {
            while (!isOver) {
                Delivery result = finished.poll(POLL_MILLIS, TimeUnit.MILLISECONDS);
                if (result != null) {
                    waiting.putIfAbsent(result.index(), result);
                }
                abandonHanging();
                deliverWaiting();
                isOver |= delivered >= due.get();
                listener.poll();
            }
            startNoMore();
            awaitSurplusRuns();
        } catch (InterruptedException e) {
            startNoMore();
            workers.forEach(Worker::interrupt);
            Thread.currentThread().interrupt();
            throw new IllegalStateException("the batch was interrupted", e);
        } finally {
            startNoMore();
        }
    }

    /** Lets further runs start, and adds the threads for them. */
    private void admitRuns() {
        long pending = Math.min(listener.pendingRuns(), count - delivered);
        isOver |= pending <= 0;
        while (workers.size() < Math.min(threads, pending)) {
            Worker worker = new Worker();
            workers.add(worker);
            worker.start();
        }
        long end = delivered + Math.min(pending, threads == 1 ? 1 : (long) AHEAD_MAX * threads);
        for (; admitted < end; admitted++) {
            ahead.release();
        }
    }

    private void startNoMore() {
        next.set(count);
        ahead.release(workers.size());
        workers.forEach(worker -> worker.resumption.release());
    }

    /** Waits for runs whose results are not needed. They are not interrupted, because an interrupt could close a jar file that later runs share. */
    private void awaitSurplusRuns() throws InterruptedException {
        for (Worker worker : workers) {
            while (worker.isAlive() && !worker.isAbandoned) {
                worker.join(POLL_MILLIS);
                abandonHanging();
            }
        }
    }

    private void deliverWaiting() {
        while (!isOver && waiting.containsKey(delivered)) {
            Delivery result = Objects.requireNonNull(waiting.remove(delivered++));
            result.action().run();
            isOver |= delivered == count;
            if (!isOver) {
                admitRuns();
            }
        }
    }

    private void abandonHanging() {
        if (Jdwp.isActive()) {
            return;
        }
        clock.update();
        for (Worker worker : workers) {
            Task task = worker.task;
            if (task != null && !worker.isAbandoned && clock.now() - task.begun() > hangNanos) {
                next.set(count);
                waiting.put(task.index(), worker.abandon(task.index()));
            }
        }
    }

    private record Task(long index, long begun) {}

    /** The action that reports the end of a run on the calling thread. */
    private record Delivery(long index, Runnable action) {}

    private final class Worker extends Thread {
        /** The current run; null between two runs. */
        private volatile @Nullable Task task;

        private volatile boolean isAbandoned;

        /** The result of a run that ended after it was abandoned. */
        private volatile @Nullable R late;

        private final Semaphore resumption = new Semaphore(0);
        private @Nullable Runnable followUp;
        private volatile boolean isResumed;

        Worker() {
            super("sim");
            setDaemon(true);
        }

        void renewTimeLimit() {
            Task current = task;
            task = current == null ? null : new Task(current.index(), clock.now());
        }

        /** Tries to end a hanging run. */
        Delivery abandon(long index) {
            isAbandoned = true;
            AssertionError where = new AssertionError("the run hung here");
            where.setStackTrace(getStackTrace());
            interrupt();
            Uninterruptibles.joinUninterruptibly(this, GRACE);
            return new Delivery(index, () -> {
                isOver = true;
                listener.hung(index, where, late);
            });
        }

        @Override
        public void run() {
            while (next.get() < count) {
                ahead.acquireUninterruptibly();
                if (!listener.wantsMoreRuns()) {
                    due.accumulateAndGet(next.getAndSet(count), Math::min);
                }
                long index = next.getAndUpdate(current -> current < count ? current + 1 : current);
                if (index < count) {
                    task = new Task(index, clock.now());
                    Runnable action = perform(index);
                    task = null;
                    finished.add(new Delivery(index, action));
                    runFollowUp();
                }
            }
        }

        private void runFollowUp() {
            if (followUp != null) {
                resumption.acquireUninterruptibly();
                if (isResumed) {
                    followUp.run();
                }
                followUp = null;
                isResumed = false;
            }
        }

        private Runnable perform(long index) {
            try {
                R result = run.apply(index);
                late = isAbandoned ? result : null;
                followUp = isAbandoned ? null : listener.followUpOf(result);
                boolean pauses = followUp != null;
                return () -> {
                    isOver = !listener.finished(index, result);
                    if (pauses && !isOver) {
                        isResumed = true;
                        resumption.release();
                    }
                };
            } catch (Throwable thrown) {
                return () -> {
                    Throwables.throwIfUnchecked(thrown);
                    throw new IllegalStateException(thrown);
                };
            }
        }
    }
}
