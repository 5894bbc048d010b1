package dev.ariadne.sim.thread;

import dev.ariadne.sim.hook.thread.LoopHooks;
import dev.ariadne.sim.race.ThreadMemory;

/** Accounts for the processor time of one thread, and pauses the thread while its work takes simulated time. */
final class Computation {
    /** The simulated duration of a batch of loop iterations. It lets time pass during a busy wait. */
    private static final long TURNS_NANOS = 1_000_000;

    /** A thread that reads the clock for more than this many slices (about 10 ms) without blocking is assumed to be waiting for time to pass. */
    private static final int CLOCK_SPINS_MAX = 250;

    /** The duration of each slice after a thread has exceeded {@link #CLOCK_SPINS_MAX}. It bounds the real time that a busy wait costs. */
    private static final long CLOCK_SPIN_NANOS = 1_000_000;

    /** A thread that reads its interrupt status more than this many times without yielding is considered to be spinning. */
    private static final int MAX_INTERRUPT_POLLS = 1 << 22;

    /** A thread that only waits for shorter times than this is still busy. */
    private static final long SHORT_WAIT_NANOS = 10_000;

    /** A thread that has computed for this long without a wait is reported as a busy loop. */
    private static final long BUSY_LOOP_NANOS = 2_000_000_000;

    /**
     * A flag loop that has made this many iterations probably waits for a sleeping thread. A lower value saves real time, and lets more simulated time
     * pass in a loop that computes.
     */
    private static final int FLAG_ITERATIONS_MAX = 1 << 15;

    /**
     * Those iterations skip at most this much of a sleep, because the loop may be computing. They then take less time than those of a busy wait. A
     * lower value leaves a test with a stop flag and a long sleep fewer schedules.
     */
    private static final long FLAG_SKIP_MAX_NANOS = 1_000_000_000;

    private final SimThread thread;
    private final Threads threads;
    private final ClockPolling polling = new ClockPolling();
    private final BusyTime busy = new BusyTime();

    /** How often the thread has read its own interrupt status since it last yielded. */
    private int interruptPolls;

    /** The number of slices that the thread has spent reading the clock since it last blocked. */
    private int clockSpins;

    private long cpuNanos;

    /** The processor time at which the current busy period will have become a busy loop. */
    private long busyLoopAt = BUSY_LOOP_NANOS;

    private boolean isComputing;

    /** The iterations of flag loops since the thread last waited or polled. */
    private int flagIterations;

    Computation(SimThread thread, Threads threads) {
        this.thread = thread;
        this.threads = threads;
    }

    /** Returns whether the thread is waiting only because its own computation takes time. */
    boolean isComputing() {
        return isComputing;
    }

    long cpuNanos() {
        return cpuNanos;
    }

    void useProcessor(long nanos) {
        cpuNanos += nanos;
        threads.cpuNanos += nanos;
    }

    /** Must be called whenever the thread gives up its turn. */
    void beforePause() {
        interruptPolls = 0;
    }

    /**
     * Must be called whenever the thread begins to wait.
     *
     * @param staysBusy whether the thread waits for a lock or for the end of a hold, which does not end a busy period
     */
    void beforeWait(long nanos, boolean staysBusy) {
        if (!isComputing) {
            clockSpins = 0;
            polling.reset();
            if (!staysBusy && nanos >= SHORT_WAIT_NANOS) {
                busy.reset();
                busyLoopAt = cpuNanos + BUSY_LOOP_NANOS;
            }
        }
    }

    /** See {@link BusyTime#polled}. */
    void polled() {
        busy.polled();
        synchronizes();
    }

    /** Must be called when the thread has waited, or has polled shared state. */
    void synchronizes() {
        flagIterations = 0;
        if (thread.memory != null) {
            thread.memory.synchronize();
        }
    }

    /** Observed code is too slow to spin through a long sleep, so a run with such code lets the other threads run, or skips towards the end of that sleep. */
    void afterFlagIterations(int count) {
        if (thread.memory != null) {
            thread.memory.iteratedOnFlag(count);
        }
        flagIterations += count;
        if (flagIterations < FLAG_ITERATIONS_MAX) {
            return;
        }
        flagIterations = 0;
        long nanos = threads.isAnyReady()
                ? TURNS_NANOS * FLAG_ITERATIONS_MAX / LoopHooks.ITERATIONS
                : Math.min(threads.untilFirstSleepEnds(), FLAG_SKIP_MAX_NANOS);
        if (nanos > 0 && threads.schedule.permitsStaleReads()) {
            computeFor(nanos);
        } else if (nanos > 0) {
            threads.schedule.addLoopIterations(-FLAG_ITERATIONS_MAX);
        }
    }

    /**
     * Counts the iterations of a loop with callbacks. A run with stale reads first checks that no callback ends the loop. Other runs cannot observe the
     * callbacks, so they skip no time, and only exclude the iterations from the counted work.
     */
    void afterIterationsWithCallbacks(int count, long total) {
        ThreadMemory memory = thread.memory;
        boolean isFlagLoop = memory == null
                ? !threads.schedule.permitsStaleReads()
                : SimThread.simulate(() -> memory.iteratedWithCallbacks(total));
        if (isFlagLoop && memory != null && memory.keepsMissingWrite()) {
            memory.iteratedOnFlag(count); // a pause would show the write
        } else if (isFlagLoop) {
            afterFlagIterations(count);
        }
    }

    void callsMock() {
        if (threads.schedule.chargesMockCalls()) {
            busy.calledMock();
        }
    }

    void afterPoint() {
        charge(busy.afterPoint());
    }

    /** See {@link BusyTime#afterIterations}. */
    void afterIterations(int count, long total) {
        charge(busy.afterIterations(count, total));
    }

    void afterBatchOfIterations() {
        threads.schedule.addLoopIterations(LoopHooks.ITERATIONS);
        computeFor(TURNS_NANOS);
    }

    /** Loop iterations in the JDK are not counted, and some JDK loops spin on the interrupt status until another thread makes progress. */
    void beforeInterruptPoll() {
        if (++interruptPolls > MAX_INTERRUPT_POLLS) {
            afterBatchOfIterations();
        }
    }

    void beforeClockReading() {
        busy.readClock();
        synchronizes();
        long pause = polling.pauseNanos(cpuNanos);
        if (pause > 0) {
            computeFor(pause);
        }
    }

    /** Ends a slice in which the thread has read the clock very often. */
    void spinsOnClock() {
        if (clockSpins < CLOCK_SPINS_MAX) {
            clockSpins++;
            thread.yieldNow();
        } else {
            computeFor(CLOCK_SPIN_NANOS);
        }
    }

    private void charge(long nanos) {
        if (nanos > 0) {
            computeFor(nanos);
        }
    }

    private void computeFor(long nanos) {
        if (cpuNanos >= busyLoopAt) {
            busyLoopAt = Long.MAX_VALUE;
            // A thread may spin while it waits for a stalled one.
            if (!threads.schedule.heldTime().hasStalledSince(threads.host.worldNow() - BUSY_LOOP_NANOS)) {
                thread.spins("it has been spinning for 2 s without waiting.");
            }
        }
        isComputing = true;
        useProcessor(nanos);
        thread.waits.waitFor(nanos, false);
        isComputing = false;
    }
}
