package dev.ariadne.host.runtime;

import static java.util.concurrent.TimeUnit.NANOSECONDS;

import java.util.ArrayDeque;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.LongSupplier;

/**
 * Shares the event loop fairly between the sources of the program's work.
 *
 * <p>Netty runs queued tasks for up to a second, and handles all messages of a read, before it polls its timers and sockets again. The program
 * therefore runs in turns. A turn gives one time slice to the due timers, and one to the other sources in rotation. It then writes the messages
 * that the program has sent, with one system call for each connection.
 */
final class Dispatcher {
    /** A longer slice saves a poll of the sockets now and then, and delays timers and sent messages under load. */
    static final long SLICE_NANOS = 1_000_000;

    /**
     * The clock is read at least once for this many items. A slice can overrun by as many slow items if they follow fast ones, and
     * {@code .ci/measure/message-speed} shows the cost of a lower value.
     */
    private static final int GROUP_MAX = 16;

    /** A queue of work, such as a connection or the results of an actor. */
    abstract static class Source {
        private final AtomicBoolean isReady = new AtomicBoolean();

        /** Runs one item on the loop. Returns false if the source has no work until it is woken again. */
        abstract boolean runNext();
    }

    private final ScheduledExecutorService loop;
    private final StopSignal stop;
    private final LongSupplier clock;
    private final Queue<Source> ready = new ConcurrentLinkedQueue<>();
    private final Queue<Runnable> dueTimers = new ArrayDeque<>();
    private final Queue<Runnable> flushes = new ArrayDeque<>();
    private final Runnable turn = this::runTurn;

    /** Is true from the request of a turn until the end of that turn. */
    private final AtomicBoolean hasTurn = new AtomicBoolean();

    /** The duration of all turns since Netty was last made to poll. */
    private long busyNanos;

    Dispatcher(ScheduledExecutorService loop, StopSignal stop, LongSupplier clock) {
        this.loop = loop;
        this.stop = stop;
        this.clock = clock;
    }

    /** Reports that a source may have work. Any thread may call this method. */
    void wake(Source source) {
        if (source.isReady.compareAndSet(false, true)) {
            ready.add(source);
            requestTurn();
        }
    }

    /** Runs the action of a timer in the next turn. Only the loop may call this method. */
    void addDueTimer(Runnable action) {
        dueTimers.add(action);
        requestTurn();
    }

    /** Runs an action at the end of the turn, even if the program stops the process first. Only the loop may call this method. */
    void flushLater(Runnable flush) {
        flushes.add(flush);
        requestTurn();
    }

    /** Runs an action of the runtime itself after a delay, unless the process stops first. Only the loop may call this method. */
    void later(long delay, TimeUnit unit, StopSignal.Task action) {
        if (!stop.isGiven()) {
            var unused = loop.schedule(() -> stop.guard(action), delay, unit);
        }
    }

    private void requestTurn() {
        if (!hasTurn.get() && hasTurn.compareAndSet(false, true)) {
            try {
                loop.execute(turn);
            } catch (RejectedExecutionException e) {
                stop.fail("cannot run a task: " + e, e); // has no effect if the process is already stopping
            }
        }
    }

    private void runTurn() {
        long start = clock.getAsLong();
        stop.guard(() -> runSources(runTimers(start)));
        try {
            for (Runnable flush = flushes.poll(); flush != null; flush = flushes.poll()) {
                flush.run();
            }
        } catch (RuntimeException | Error e) {
            stop.fail("has failed: " + e, e);
        }
        busyNanos += clock.getAsLong() - start;
        if (stop.isGiven()) {
            return;
        } else if (busyNanos >= SLICE_NANOS) {
            busyNanos = 0;
            var unused = loop.schedule(turn, 0, NANOSECONDS); // unlike execute, lets Netty poll first
            return;
        }
        hasTurn.set(false);
        if (!ready.isEmpty()) {
            requestTurn();
        }
    }

    /** Returns the time at which the last timer has ended. */
    private long runTimers(long start) {
        long now = start;
        while (!dueTimers.isEmpty() && now - start < SLICE_NANOS && !stop.isGiven()) {
            dueTimers.remove().run();
            now = clock.getAsLong();
        }
        return now;
    }

    private void runSources(long start) {
        for (Source source = ready.poll(); source != null; source = ready.poll()) {
            source.isReady.set(false);
            runWithinSlice(source, start);
            if (clock.getAsLong() - start >= SLICE_NANOS) {
                wake(source);
                return;
            }
        }
    }

    /** Runs the items of a source in groups, which grow as long as the slice lasts. */
    private void runWithinSlice(Source source, long start) {
        int group = 1;
        do {
            for (int i = 0; i < group; i++) {
                if (stop.isGiven() || !source.runNext()) {
                    return;
                }
            }
            group = Math.min(2 * group, GROUP_MAX);
        } while (clock.getAsLong() - start < SLICE_NANOS);
    }
}
