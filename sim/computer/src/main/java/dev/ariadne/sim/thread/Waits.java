package dev.ariadne.sim.thread;

import dev.ariadne.sim.hook.Baton;
import dev.ariadne.sim.hook.Guest;
import dev.ariadne.sim.schedule.HeldTime;
import dev.ariadne.sim.schedule.Schedule;
import dev.ariadne.sim.schedule.Timeouts;
import dev.ariadne.sim.world.Timer;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.locks.AbstractOwnableSynchronizer;
import java.util.concurrent.locks.LockSupport;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/** The waits of one thread, and the timeouts, permits and interrupts that end them. */
final class Waits {
    final WaitStatistics blocked = new WaitStatistics();
    final WaitStatistics waited = new WaitStatistics();
    final IdleTicks ticks = new IdleTicks();

    /** Whether the thread is in a wait without a timeout that only another thread of the process can end. */
    boolean dependsOnThreads;

    /** The object of the current wait without a timeout, unless that is a monitor; see {@link Dependency#of}. */
    @Nullable
    Object blocker;

    boolean isInterrupted;

    /** The state that the program sees while the thread waits. As on a JVM, waiting for I/O counts as running. */
    Thread.State shownState = Thread.State.RUNNABLE;

    private final SimThread thread;
    private final Threads threads;
    private final List<SimThread> joiners = new ArrayList<>();

    private boolean isPermitted;
    private boolean wakesOnInterrupt;
    private boolean timedOut;
    private boolean isSleeping;
    private long sleepEnd;

    /** The time of the local clock at which the current wait times out. */
    private long waitEnd = Long.MAX_VALUE;

    /** The time of the local clock at which the latest timed wait times out, even if that wait has ended early. */
    private long latestTimeout;

    /** The simulated time at which the current wait began. */
    private long waitStart;

    /** Whether the scheduler is delaying the thread at a code site. */
    private boolean isHeld;

    Waits(SimThread thread) {
        this.thread = thread;
        threads = thread.threads;
    }

    /**
     * Waits for {@link SimThread#wake}, for a timeout on the local clock or, if the wait is interruptible, for an interrupt.
     *
     * @param nanos the timeout, or {@link Long#MAX_VALUE} for none
     */
    void waitFor(long nanos, boolean isInterruptible) {
        thread.checkAlive();
        threads.detail("waits", thread.label());
        thread.computation.beforeWait(
                nanos, thread.waitsFor != null || blocker instanceof AbstractOwnableSynchronizer || isHeld);
        thread.markWaiting();
        boolean wasHeld = isHeld;
        wakesOnInterrupt = isInterruptible;
        timedOut = false;
        long delay = threads.clocks().delayed(nanos);
        waitEnd = deadline(delay);
        waitStart = threads.host.worldNow();
        latestTimeout = waitEnd == Long.MAX_VALUE ? latestTimeout : waitEnd;
        HeldTime heldTime = threads.schedule.heldTime();
        long heldBefore = heldTime.nanos();
        long pausedBefore = threads.host.pausedNanos();
        WaitStatistics statistics =
                Monitors.wantedBy(thread) != null ? blocked : shownState == Thread.State.RUNNABLE ? null : waited;
        if (statistics != null) {
            statistics.begin(threads.host.now());
        }
        Timeouts.Timeout timeout = thread.computation.isComputing() ? null : thread.steps.beforeWait(nanos);
        TestTiming timing = nanos == Long.MAX_VALUE || thread.computation.isComputing() ? null : threads.timing;
        TestTiming.Begun timed = timing == null ? null : timing.waitBegins(thread, delay, isSleeping);
        Timer timer = nanos == Long.MAX_VALUE ? null : threads.host.after(Math.max(0, delay), this::timeOut);
        try {
            thread.pause();
        } finally {
            if (timer != null) {
                timer.cancel(); // also for a killed thread, whose objects the timer would retain
            }
        }
        if (!wasHeld && !thread.computation.isComputing()) {
            thread.computation.observesTime();
        }
        if (timing != null && timed != null) {
            timing.waitEnded(thread, timed, timedOut);
        }
        long held = heldTime.nanos() - heldBefore;
        // A background thread that sleeps may be a watchdog.
        if (timedOut && !(isSleeping && thread.operationWaits.isInOperation())) {
            heldTime.timedOut(nanos, held);
        }
        if (!isSleeping && !isHeld) {
            // No timeout could have ended the wait while the process was paused or a thread was stalled.
            long paused = threads.host.pausedNanos() - pausedBefore + (heldTime.hasStalledSince(waitStart) ? held : 0);
            thread.operationWaits.waited(nanos, threads.host.worldNow() - waitStart - paused);
        }
        if (timedOut && !thread.computation.isComputing()) {
            threads.work.waitExpired(nanos, isSleeping);
        }
        if (timeout != null && timedOut) {
            timeout.expired();
        }
        if (statistics != null) {
            statistics.end(threads.host.now());
        }
        shownState = Thread.State.RUNNABLE;
        wakesOnInterrupt = false;
    }

    /** Like {@link #waitFor}, for a wait that only another thread of the process can end. */
    void waitForThreads(long nanos, boolean isInterruptible) {
        dependsOnThreads = nanos == Long.MAX_VALUE;
        try {
            waitFor(nanos, isInterruptible);
        } finally {
            dependsOnThreads = false;
        }
    }

    /** Records the object of the wait that the thread is beginning, and checks for a deadlock. */
    void blockOn(@Nullable Object object) {
        blocker = object;
        WaitCycle.check(thread);
    }

    /** Makes the next wait appear as {@code WAITING} or {@code TIMED_WAITING}. */
    void showWaiting(boolean isTimed) {
        shownState = isTimed ? Thread.State.TIMED_WAITING : Thread.State.WAITING;
    }

    /** Returns the time that the local clock will show after a delay, or {@link Long#MAX_VALUE} if the delay is practically infinite. */
    private long deadline(long nanos) {
        return nanos > Long.MAX_VALUE / 2 ? Long.MAX_VALUE : threads.host.now() + nanos;
    }

    private void timeOut() {
        timedOut = true;
        thread.wake();
    }

    boolean isHeld() {
        return isHeld;
    }

    /** Returns whether the last wait timed out. */
    boolean hasTimedOut() {
        return timedOut;
    }

    /** Returns the time until the wait times out, or {@link Long#MAX_VALUE} if it has no timeout. A hold or a disk call counts as 0. */
    long remaining() {
        if (!thread.isWaiting()) {
            return Long.MAX_VALUE;
        }
        return isHeld || thread.disk.isPending()
                ? 0
                : waitEnd == Long.MAX_VALUE ? waitEnd : waitEnd - threads.host.now();
    }

    /** Returns the time until the latest timed wait times out. If an event loop was woken early, its timer is still due then. */
    long untilLatestTimeout() {
        return latestTimeout - threads.host.now();
    }

    /** Returns the duration so far of the current wait, or 0 if the wait will end by itself. */
    long untimedNanos() {
        return thread.isWaiting() && !isSleeping && remaining() == Long.MAX_VALUE
                ? threads.host.worldNow() - waitStart
                : 0;
    }

    /** Ends a wait early, as if its time had passed. */
    void hurry() {
        thread.disk.finish();
        isHeld = false;
        timeOut();
    }

    /** Suspends the thread for a duration that is independent of clock faults. The program sees the thread as runnable. */
    void holdFor(long nanos) {
        holdFor(nanos, () -> Schedule.NO_HOLD);
    }

    /** @param extension is called whenever the hold would end, and returns a further duration or {@link Schedule#NO_HOLD} */
    void holdFor(long nanos, LongSupplier extension) {
        isHeld = true;
        endHoldAfter(nanos, extension);
        while (isHeld) {
            waitFor(Long.MAX_VALUE, false);
        }
    }

    private void endHoldAfter(long nanos, LongSupplier extension) {
        threads.host.laterAnywhere(nanos, "hold", () -> {
            long further = extension.getAsLong();
            if (further == Schedule.NO_HOLD) {
                isHeld = false;
                thread.wake();
            } else {
                endHoldAfter(further, extension);
            }
        });
    }

    // Sleeping.

    void sleep(long nanos) throws InterruptedException {
        checkSleepInterrupt();
        long longest = Math.min(threads.schedule.longestHoldNanos(), IdleTicks.SLEEP_NANOS_MAX);
        boolean isMerged = !threads.owner.runsTestCode()
                && !thread.operationWaits.isInOperation()
                && ticks.mayOversleep(nanos, longest)
                && SimThread.simulate(threads.schedule.mergesTicks::getAsBoolean);
        long until = deadline(isMerged ? longest : nanos);
        do {
            showWaiting(true);
            isSleeping = until != Long.MAX_VALUE;
            sleepEnd = until;
            waitFor(until == Long.MAX_VALUE ? Long.MAX_VALUE / 2 : until - threads.host.now(), true);
            isSleeping = false;
            checkSleepInterrupt();
        } while (threads.host.now() < until);
    }

    /** Returns the time until the thread's finite sleep ends, or 0 if it is not in such a sleep. Any thread that has the turn may call this method. */
    long remainingSleep() {
        return isSleeping ? Math.max(0, sleepEnd - threads.host.now()) : 0;
    }

    private void checkSleepInterrupt() throws InterruptedException {
        if (thread.clearInterrupt()) {
            throw new InterruptedException("sleep interrupted");
        }
    }

    // Parking.

    void park(long nanos, boolean isTimed) {
        thread.checkAlive();
        if (threads.monitors.isLockedOutside(thread)) {
            Baton.rest();
            return;
        }
        if (!thread.takeSpuriousWakeUp() && !isPermitted && !isInterrupted) {
            if (nanos == Long.MAX_VALUE) {
                blockOn(LockSupport.getBlocker(thread.thread()));
            }
            showWaiting(isTimed);
            waitForThreads(nanos, true);
            blocker = null;
            if (timedOut && thread.observer != null) {
                SimThread.simulate(() -> threads.activities().waitExpired(thread));
            }
        } else {
            thread.point();
        }
        isPermitted = false;
    }

    /** Consumes the permit of {@link #unpark}. Returns whether a park must end, because there was a permit or the thread is interrupted. */
    boolean takePermit() {
        boolean ends = isPermitted || isInterrupted;
        isPermitted = false;
        return ends;
    }

    void unpark() {
        if (isCallerOutsideRun()) {
            return; // the thread polls whenever it waits for a thread outside its run
        }
        isPermitted = true;
        if (wakesOnInterrupt) {
            thread.wake();
        }
    }

    /** Returns whether the current thread runs concurrently with this run, so that its effects would depend on real time. */
    private boolean isCallerOutsideRun() {
        Thread caller = Thread.currentThread();
        return Guest.of(caller) == null ? threads.relay.isDriverWaiting() : !thread.isOfSameRun(caller);
    }

    // Joining.

    /** @param nanos the timeout, or 0 for none */
    void join(SimThread awaited, long nanos) throws InterruptedException {
        long until = nanos == 0 ? Long.MAX_VALUE : deadline(nanos);
        while (awaited.isAlive() && threads.host.now() < until) {
            checkInterrupt();
            long left = until == Long.MAX_VALUE ? until : until - threads.host.now();
            blocker = nanos == 0 ? awaited : null;
            try {
                if (threads.monitors.holds(thread, awaited.thread())) {
                    // As on a JVM, joining releases the monitor of the awaited thread.
                    thread.await(awaited.thread(), nanos == 0 ? 0 : left);
                } else {
                    awaited.waits.joiners.add(thread);
                    showWaiting(nanos != 0);
                    waitForThreads(left, true);
                    awaited.waits.joiners.remove(thread);
                    checkInterrupt();
                }
            } finally {
                blocker = null;
            }
        }
    }

    void wakeJoiners() {
        joiners.forEach(SimThread::wake);
    }

    // Interrupts.

    void interrupt() {
        isInterrupted = true;
        if (wakesOnInterrupt) {
            thread.wake();
        }
    }

    void checkInterrupt() throws InterruptedException {
        if (thread.clearInterrupt()) {
            throw new InterruptedException();
        }
    }
}
