package dev.ariadne.sim.thread;

import dev.ariadne.sim.hook.Baton;
import dev.ariadne.sim.hook.Inspection;
import dev.ariadne.sim.hook.thread.ContinuationThreads;
import dev.ariadne.sim.hook.thread.Continuations;
import dev.ariadne.sim.hook.thread.TestThreads;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;

/** The real thread or the continuation that executes a simulated thread. It passes the turn between that thread, its successor and the driver. */
final class Execution {
    /** How long, in real time, a thread may take to yield after the driver has been interrupted. */
    private static final long GRACE_NANOS = 2_000_000_000;

    /** The real time after which the driver first checks whether a running thread is blocked on a JVM monitor. */
    private static final long LOOK_NANOS = 1_000_000;

    private final SimThread thread;
    private final Relay relay;
    private final Baton toThread = new Baton();
    private final Baton toDriver = new Baton();

    /** The real thread that carries the simulated one, or null while its {@link #continuation} is unmounted. */
    private final AtomicReference<@Nullable Thread> place = new AtomicReference<>();

    /** Null if the simulated thread has a real thread of its own. */
    private final @Nullable Object continuation;

    /** The real thread that drives the world while the simulated thread runs. */
    private @Nullable Thread driver;

    /** If set, the thread runs the callback once it is mounted, and then waits for its turn instead of continuing. */
    private @Nullable Runnable arrival;

    private volatile boolean isLost;

    Execution(SimThread thread) {
        this.thread = thread;
        relay = thread.threads.relay;
        if (relay.carriers().areUsed() && !TestThreads.isClaimed(thread.thread())) {
            continuation = Continuations.of(this::live);
        } else {
            continuation = null;
            place.set(thread.thread());
        }
    }

    private void live() {
        try {
            ContinuationThreads.live(thread.thread());
        } catch (Throwable e) {
            throw new IllegalStateException(e);
        }
    }

    // The driver's side.

    /** Runs the thread, and blocks the driver until that thread or a successor returns the turn. */
    void goOn() {
        driver = Continuations.carrier();
        resume();
        for (long nanos = LOOK_NANOS; !toDriver.take(nanos); nanos = Math.min(2 * nanos, 100 * LOOK_NANOS)) {
            int turn = relay.turns();
            SimThread running = thread.isKilled() ? thread : relay.running(thread);
            if (Thread.interrupted()) { // the exceptions below report the interrupt
                relay.recall();
                running.execution.isLost = !toDriver.take(GRACE_NANOS);
                if (!running.execution.isLost && !running.computation.isComputing()) {
                    throw new IllegalStateException("interrupted");
                }
                throw new SpinningError(running);
            }
            if (running.monitors.isKeptOut(turn)) {
                return;
            }
        }
    }

    /** Returns whether the thread did not yield and the driver has stopped waiting for it. */
    boolean isLost() {
        return isLost;
    }

    /** Gives a lost thread a last turn, and waits briefly for it. */
    void resumeLost() {
        resume();
        toDriver.take(GRACE_NANOS);
    }

    /** Returns the real thread that is waiting in {@link #goOn}. */
    Thread driver() {
        if (driver == null) {
            throw new AssertionError("No driver is waiting for " + thread);
        }
        return driver;
    }

    /** Resumes the thread, and mounts it on a carrier if necessary. */
    void resume() {
        if (place.get() != null || !relay.carriers().carry(this)) {
            toThread.give(place());
        }
    }

    // The simulated thread's side.

    /** Passes the turn to the given thread, or to the driver if that is null, and waits for the next turn. */
    void handOver(@Nullable SimThread next) {
        Execution successor = next == null ? null : next.execution;
        if (continuation != null && relay.carriers().leave(this, successor, thread.monitors.inJdk.isAnyByJvm())) {
            Runnable callback = arrival;
            if (callback != null) {
                arrival = null;
                callback.run();
                awaitTurn();
            }
            return;
        }
        if (successor == null) {
            giveWay();
        } else {
            successor.resume();
        }
        awaitTurn();
    }

    /** Returns the turn to the driver. */
    void giveWay() {
        Execution awaited = thread.isKilled() || isLost ? this : relay.first(thread).execution;
        awaited.toDriver.give(awaited.driver());
    }

    void awaitTurn() {
        toThread.take();
        Inspection.hasTurn(thread);
    }

    /** Waits for the turn, and releases a JVM monitor during the wait. */
    void awaitTurnWithout(Object monitor) {
        toThread.takeWithout(monitor);
    }

    // Carriers.

    boolean isCarried() {
        return continuation != null;
    }

    /** Returns the real thread that carries the simulated one. When the simulated thread blocks on a JVM monitor, it is this thread that blocks. */
    Thread place() {
        Thread there = place.get();
        return there == null ? thread.thread() : there;
    }

    /** Assigns a carrier. Returns false if the thread already has one or has ended. */
    boolean take(Thread carrier) {
        return place.compareAndSet(null, carrier) && thread.isAlive();
    }

    /** Makes the thread wait for its turn on the next carrier that mounts it. */
    void stay(Runnable whenThere) {
        arrival = whenThere;
    }

    /** Runs the continuation on its assigned carrier, which is the calling thread, until it unmounts. */
    void carry(Thread carrier) {
        Continuations.run(Objects.requireNonNull(continuation), carrier, thread.thread());
        place.set(null);
    }

    /** @param hasFrames whether the thread has begun and has not ended */
    StackTraceElement[] stackTrace(boolean hasFrames) {
        Thread there = place.get();
        if (continuation == null || (there == null && !hasFrames)) {
            return thread.thread().getStackTrace();
        }
        if (thread.thread()
                == Thread.currentThread()) { // a request for the carrier's stack would add frames of its own
            return Continuations.above(new Throwable().getStackTrace());
        }
        return there == null ? Continuations.stack(continuation) : Continuations.above(there.getStackTrace());
    }
}
