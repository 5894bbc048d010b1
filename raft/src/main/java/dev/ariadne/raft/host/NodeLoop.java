package dev.ariadne.raft.host;

import static com.google.common.base.Preconditions.checkState;

import java.io.Closeable;
import java.util.ArrayDeque;
import java.util.Queue;
import java.util.concurrent.atomic.AtomicReference;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.LongConsumer;
import java.util.function.LongSupplier;
import org.jetbrains.annotations.ApiStatus.Internal;
import org.jspecify.annotations.Nullable;

/**
 * An event loop that runs one node on one thread. In each <em>turn</em>, the loop takes all queued inputs, passes them
 * to the node, and flushes once. Inputs that arrive together are therefore written, synced and sent together. Batching
 * needs no timer, because batches grow under load.
 *
 * <p>Waking a thread costs more CPU time and latency than running a short turn. A node can therefore allow other
 * threads to run turns while the loop's thread sleeps; see {@link Node#mayChangeThreads}.
 *
 * <p>Create the node before starting the loop, because the node needs the loop's clock and workers. After the start,
 * only the loop may access the node.
 */
public final class NodeLoop implements Closeable {
    /** The node that a loop runs. Only the loop's thread calls it, unless {@link #mayChangeThreads} returns true. */
    public interface Node {
        /**
         * Whether turns may also run on worker threads and on threads that call {@link #bring}. Turns still run one at
         * a time, and each sees the effects of the previous turns. A turn must not wait for any of these threads.
         */
        default boolean mayChangeThreads() {
            return false;
        }

        /** Runs the timers that are due. Called before the inputs of the same turn. */
        void wake(long now);

        /** Returns the time at which {@link #wake} should be called next. */
        long nextWake();

        /** Emits the output that the inputs of this turn have produced. */
        void flush();

        /** Returns the reason why the node has stopped itself, or null while it is running. */
        @Nullable
        String failure();

        /**
         * Stops the node. The node must then fail all pending and future requests. The loop calls this once, and
         * afterwards runs only the inputs that are still queued.
         */
        void stop(String reason);
    }

    /** The maximum number of queued external inputs. Results from the node's own workers are always accepted. */
    private static final int INPUTS_MAX = 4096;

    /** The maximum number of inputs between two flushes, so that a flood cannot delay ticks. */
    private static final int BATCH_MAX = 512;

    /**
     * The maximum number of consecutive loop iterations that a caller's thread runs. If inputs keep arriving, the
     * loop's own thread takes over.
     */
    private static final int LENT_TURNS_MAX = 3;

    private record End(String reason, @Nullable Throwable bug, boolean failed) {}

    private final String name;
    private final FailureListener listener;
    private final LongSupplier clock;
    private final long origin;
    private final Mailbox<LongConsumer> inputs = new Mailbox<>();

    /** Held by the thread that runs a turn, and by the loop's thread whenever it is awake. */
    private final ReentrantLock turns = new ReentrantLock();

    /**
     * Inputs that have been taken from the mailbox but have not run yet. Guarded by {@link #turns}, as are the next two
     * fields.
     */
    private final Queue<LongConsumer> taken = new ArrayDeque<>();

    /**
     * The node, if other threads may run its turns and the loop is running; otherwise null. Volatile only for
     * {@link #isLent}.
     */
    private volatile @Nullable Node lent;

    /** The time at which the loop's thread will wake up. It is meaningful only while that thread sleeps. */
    private long sleepsUntil;

    /** The reason for ending the loop; null while it runs. Written once. */
    private final AtomicReference<@Nullable End> end = new AtomicReference<>();

    private @Nullable Thread thread;

    public NodeLoop(String name, FailureListener listener) {
        this(name, listener, System::nanoTime);
    }

    /** @param clock returns monotonic nanoseconds; use {@link System#nanoTime} in production */
    public NodeLoop(String name, FailureListener listener, LongSupplier clock) {
        this.name = name;
        this.listener = listener;
        this.clock = clock;
        this.origin = clock.getAsLong();
    }

    /** Returns the monotonic nanoseconds since this loop was created. */
    public long now() {
        return clock.getAsLong() - origin;
    }

    /**
     * Queues an external input. It runs on the loop and receives the current time.
     *
     * @return false if the input was dropped because the queue is full or the loop has ended
     */
    public boolean offer(LongConsumer input) {
        return end.get() == null && inputs.offer(input, INPUTS_MAX);
    }

    /**
     * Like {@link #offer}, but runs the turn on the calling thread if the node allows it. The input has then run when
     * this method returns, unless another turn was in progress.
     */
    public boolean bring(LongConsumer input) {
        boolean isIn = end.get() == null && inputs.put(input, INPUTS_MAX);
        if (isIn) {
            runOrWake();
        }
        return isIn;
    }

    /** Whether other threads may run turns. */
    boolean isLent() {
        return lent != null;
    }

    /** Returns the number of queued inputs. */
    public int queued() {
        return inputs.size();
    }

    /** Queues an input that must not be dropped. */
    @Internal
    public void post(LongConsumer answer) {
        inputs.add(answer);
    }

    /** Like {@link #post}, but does not wake the loop. The caller must call {@link #runOrWake} after its last input. */
    void put(LongConsumer answer) {
        inputs.put(answer, Integer.MAX_VALUE);
    }

    /**
     * Ensures that the queued inputs run. If the loop's thread is sleeping and the node allows it, they run on the
     * calling thread. Otherwise, this method wakes the loop.
     */
    void runOrWake() {
        for (int i = 0; i < LENT_TURNS_MAX && isLent(); i++) {
            if (turns.isHeldByCurrentThread() || !turns.tryLock()) {
                return; // the thread that runs the current turn checks for more inputs afterwards
            }
            boolean isSooner;
            try {
                isSooner = lendThread();
            } finally {
                turns.unlock();
            }
            if (isSooner) {
                post(now -> {});
                return;
            }
            if (inputs.size() == 0) {
                return;
            }
        }
        inputs.wake();
    }

    /** Runs a turn, and returns whether the loop's thread must wake up earlier than planned. */
    private boolean lendThread() {
        Node node = lent;
        if (node == null || end.get() != null) {
            return false;
        }
        try {
            turn(node);
            return !taken.isEmpty() || node.nextWake() < sleepsUntil;
        } catch (Throwable bug) {
            fail(name + ": " + bug, bug);
            return false;
        }
    }

    /** Starts the thread. */
    public void start(Node node) {
        checkState(thread == null, "%s is already running", name);
        Thread started = new Thread(() -> run(node), name);
        started.setDaemon(true);
        thread = started;
        started.start();
    }

    /** Ends the loop because an essential component has failed. Any thread may call this; the first reason is kept. */
    public void fail(String reason, @Nullable Throwable bug) {
        end(new End(reason, bug, true));
    }

    /** Stops the node and waits for it. The failure listener is not notified. */
    @Override
    public void close() {
        end(new End("it was stopped", null, false));
        Thread running = thread;
        if (running != null && !turns.isHeldByCurrentThread()) {
            ThreadJoiner.join(running);
        }
    }

    private void end(End why) {
        if (end.compareAndSet(null, why)) {
            post(now -> {}); // wakes the loop
        }
    }

    private void run(Node node) {
        turns.lock();
        try {
            lent = node.mayChangeThreads() ? node : null;
            runToEnd(node);
        } finally {
            lent = null;
            turns.unlock();
        }
    }

    private void runToEnd(Node node) {
        try {
            while (end.get() == null) {
                if (taken.isEmpty() && inputs.size() == 0) {
                    sleep(node);
                }
                turn(node);
            }
        } catch (Throwable bug) { // a state machine in another JVM language can throw checked exceptions
            fail(name + ": " + bug, bug);
        }
        End why = end.get();
        if (why == null) {
            throw new AssertionError("the loop ended without a reason");
        }
        try {
            stop(node, why.reason());
        } finally {
            if (why.failed()) {
                listener.failed(why.reason(), why.bug());
            }
        }
    }

    /** Sleeps until an input arrives or a timer is due. */
    private void sleep(Node node) throws InterruptedException {
        boolean isAlone = lent == null;
        sleepsUntil = node.nextWake();
        long nanos = sleepsUntil - now();
        turns.unlock();
        try {
            if (isAlone) {
                inputs.await(nanos);
            } else {
                inputs.sleep(nanos);
            }
        } finally {
            turns.lock();
        }
    }

    private void turn(Node node) {
        taken.addAll(inputs.takeAll());
        long now = now();
        node.wake(now);
        for (int i = 0; i < BATCH_MAX && !taken.isEmpty(); i++) {
            taken.remove().accept(now);
        }
        node.flush();
        String failure = node.failure();
        if (failure != null) {
            fail(failure, null);
        }
    }

    /**
     * Stops the node and then runs the queued inputs, so that each queued request is told that the node has stopped.
     */
    private void stop(Node node, String reason) {
        node.stop(reason);
        taken.addAll(inputs.takeAll());
        long now = now();
        while (!taken.isEmpty()) {
            taken.remove().accept(now);
        }
    }
}
