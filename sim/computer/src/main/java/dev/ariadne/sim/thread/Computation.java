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

    /** The thread omits at most this many yields after a report of its loop, because it may leave that loop. */
    private static final int OMITTED_YIELDS_MAX = 4_096;

    final LoopWatch loops;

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

    /** The yields since {@link #omitNextYields}, up to their limit. */
    private int recentYields;

    private int omittedYieldsLeft;

    Computation(SimThread thread, Threads threads) {
        this.thread = thread;
        this.threads = threads;
        loops = new LoopWatch(thread, threads.relay.spinners);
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
        if (!loops.isFutile()) {
            threads.relay.spinners.disturb();
        }
    }

    /** Must be called when the thread ends. */
    void end() {
        loops.reset();
        threads.relay.spinners.disturb();
    }

    /** Returns whether a yield would only cost real time, because the thread is in a long busy wait and no other thread is ready. */
    boolean omitsYield() {
        recentYields = Math.min(recentYields + 1, OMITTED_YIELDS_MAX);
        if (omittedYieldsLeft == 0 || threads.isAnyReady() || thread.isKilled()) {
            return false;
        }
        omittedYieldsLeft--;
        return true;
    }

    /** Expects the loop to yield as often before its next report as it has before this one. */
    private void omitNextYields() {
        omittedYieldsLeft = recentYields;
        recentYields = 0;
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
                loops.reset();
                omittedYieldsLeft = 0;
                busyLoopAt = cpuNanos + BUSY_LOOP_NANOS;
            } else if (staysBusy && loops.isFutile()) {
                threads.relay.spinners.disturb(); // the thread may have left its loop
            }
        }
    }

    /** See {@link BusyTime#polled}. */
    void polled() {
        busy.polled();
        loops.polled();
        synchronizes();
    }

    /** Must be called when the thread has waited, or reads a clock. */
    void observesTime() {
        synchronizes();
        if (thread.memory != null) {
            thread.memory.observesTime();
        }
    }

    /** Must be called when the thread begins, or has polled shared state. */
    void synchronizes() {
        flagIterations = 0;
        if (thread.memory != null) {
            thread.memory.poll();
        }
    }

    /** Observed code is too slow to spin through a long sleep, so a run with such code lets the other threads run, or skips towards the end of that sleep. */
    void afterFlagIterations(int count) {
        if (thread.memory != null) {
            thread.memory.loops.iteratedOnFlag(count);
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
                : SimThread.simulate(() -> memory.loops.iteratedWithCallbacks(total));
        if (isFlagLoop && memory != null && memory.loops.keepsMissingWrite()) {
            memory.loops.iteratedOnFlag(count); // a pause would show the write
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

    /** See {@link LoopWatch#iterated}. */
    boolean afterOpenIterations(long total, int method) {
        int count = LoopHooks.OPEN_ITERATIONS;
        boolean wantsLocals = loops.iterated(count, total, method, busy.isNearlyBusyWait(count, total));
        if (skipsTime()) {
            busy.skipped();
        } else if (loops.makesProgress()) {
            charge(busy.afterProgress(count));
        } else {
            if (!loops.isFutile() && busy.isLongWait(count, total)) {
                omitNextYields();
            }
            charge(busy.afterIterations(count, total));
        }
        return wantsLocals;
    }

    /** A bounded loop is never charged as a busy wait, but it can be futile, for example as an iteration over a cyclic list. */
    boolean afterBoundedIterations(long total, int method) {
        boolean wantsLocals =
                loops.iterated(LoopHooks.BOUNDED_ITERATIONS, total, ~method, /* isNearlyBusyWait= */ false);
        var unused = skipsTime();
        return wantsLocals;
    }

    /** Lets a futile loop skip time, and returns whether it has done so. */
    private boolean skipsTime() {
        if (loops.isInFutileLoop()) {
            omitNextYields();
        }
        long nanos = loops.skipNanos();
        // The state of the loop does not show a write that the thread has yet to see.
        if (nanos == 0
                || threads.frozenTime.isActive()
                || (thread.memory != null && thread.memory.loops.keepsMissingWrite())) {
            return false;
        }
        checkBusyLoop();
        long start = threads.host.now();
        isComputing = true;
        loops.skip(nanos);
        isComputing = false;
        useProcessor(Math.min(nanos, threads.host.now() - start));
        return true;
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
        loops.readsInput();
        observesTime();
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

    private void checkBusyLoop() {
        if (cpuNanos >= busyLoopAt) {
            busyLoopAt = Long.MAX_VALUE;
            // A thread may spin while it waits for a stalled one.
            if (!threads.schedule.heldTime().hasStalledSince(threads.host.worldNow() - BUSY_LOOP_NANOS)) {
                thread.spins("it has been spinning for 2 s without waiting.");
            }
        }
    }

    private void computeFor(long nanos) {
        checkBusyLoop();
        isComputing = true;
        useProcessor(nanos);
        thread.waits.waitFor(nanos, false);
        isComputing = false;
    }
}
