package dev.ariadne.sim.thread;

import dev.ariadne.sim.hook.ThreadIds;
import dev.ariadne.sim.hook.thread.ThreadHooks;
import java.lang.management.LockInfo;
import java.lang.management.ManagementFactory;
import java.lang.management.ThreadInfo;
import org.jspecify.annotations.Nullable;

/**
 * Keeps the simulated monitors of one thread consistent with the real monitors that the thread holds or needs in JDK code.
 *
 * <p>The JVM enters some monitors directly, before any code of a synchronized method runs. This happens in JDK classes that were loaded before they
 * could be rewritten. A thread can block on such a monitor outside the simulation's control.
 */
final class ThreadMonitors {
    final HeldMonitors inJdk;

    private final SimThread thread;
    private final Threads threads;

    /** The object on which the thread has called {@code Object.wait}, while the wait lasts. */
    private @Nullable Object waitsOn;

    /** A JVM monitor that the thread holds and must release while it waits. */
    private @Nullable Object without;

    /** The JVM monitor that the real thread must enter before it can continue. */
    private volatile @Nullable Object needs;

    ThreadMonitors(SimThread thread) {
        this.thread = thread;
        threads = thread.threads;
        inJdk = new HeldMonitors(thread);
    }

    // The driver's side.

    /**
     * Returns whether the thread is blocked on a JVM monitor that another thread of the run holds. If so, queues it for the monitor. The thread
     * may be running during the check, so the result counts only if the given turn has lasted throughout.
     */
    boolean isKeptOut(int turn) {
        Object keptFrom = blockedOn();
        if (keptFrom == null || !threads.relay.isDuring(turn)) {
            return false;
        }
        needs = keptFrom;
        thread.waits.dependsOnThreads = true;
        return isInLine();
    }

    /** Returns the object whose monitor the thread is blocked on, if another thread of the same run holds that monitor. Otherwise returns null. */
    private @Nullable Object blockedOn() {
        Thread real = thread.execution.place();
        if (thread.isCarried() ? real.getState() != Thread.State.BLOCKED : !ThreadHooks.mayBeBlockedInJvm(real)) {
            return null;
        }
        LockInfo lock = awaitedLock(real);
        if (lock == null && thread.isCarried()) {
            threads.relay.carriers().settle();
            lock = awaitedLock(real);
        }
        // A thread also blocks briefly while a waiting thread passes through the monitor. That block ends by itself.
        return lock == null ? null : threads.shared.heldInJvm(thread, lock.getIdentityHashCode(), lock.getClassName());
    }

    private @Nullable LockInfo awaitedLock(Thread real) {
        // Requesting a stack makes the JVM stop the thread first. Otherwise the JVM can crash if the thread is just
        // leaving a continuation.
        ThreadInfo info =
                ManagementFactory.getThreadMXBean().getThreadInfo(ThreadIds.jvmId(real), thread.isCarried() ? 1 : 0);
        return info == null || info.getThreadState() != Thread.State.BLOCKED ? null : info.getLockInfo();
    }

    /** Returns whether another thread holds the monitor {@link #needs}. If so, queues the thread for the monitor. */
    boolean isInLine() {
        Object needed = needs;
        if (needed == null) {
            return false;
        }
        Monitors.unqueue(thread);
        boolean isInLine = threads.monitors.queueIfTaken(thread, needed) || threads.shared.queueIfTaken(thread, needed);
        if (isInLine) {
            thread.markWaiting();
        }
        return isInLine;
    }

    /** Returns whether the real thread is unable to continue or to end until another live thread releases a monitor. */
    boolean isHeldUp() {
        Object needed = needs;
        return needed != null && threads.shared.isHeldInJvm(thread, needed);
    }

    /** Returns whether the real thread holds the object's JVM monitor, and so keeps it until the thread's next turn. */
    boolean holdsInJvm(Object object) {
        return needs != object && inJdk.holds(object);
    }

    /** See {@link SimThread#awaitedMonitor}. */
    @Nullable
    Object awaited() {
        Object entering = Monitors.wantedBy(thread);
        return entering == null ? waitsOn : entering;
    }

    // The simulated thread's side.

    /** If the thread must release a JVM monitor while it waits, yields to the driver and returns true at the thread's next turn. */
    boolean yieldWithoutMonitor() {
        Object left = without;
        needs = left;
        if (left == null) {
            return false;
        }
        thread.execution.giveWay();
        thread.execution.awaitTurnWithout(left);
        needs = null;
        return true;
    }

    /** See {@link SimThread#entered}. */
    void entered(Object monitor) {
        if (needs != null) { // the JVM had blocked the thread and has resumed it outside its turn
            thread.inside = true;
            thread.execution.awaitTurnWithout(monitor);
            thread.inside = false;
            needs = null;
            thread.waits.dependsOnThreads = false;
            Monitors.unqueue(thread);
        }
        thread.checkAlive();
        without = monitor;
        try {
            inJdk.enter(monitor, true);
        } finally {
            without = null;
        }
    }

    /** See {@link SimThread#await}. */
    void await(Object monitor, long nanos) throws InterruptedException {
        thread.checkAlive();
        inJdk.tell();
        int shared = threads.shared.leaveAll(thread, monitor);
        without = Thread.holdsLock(monitor) ? monitor : null;
        waitsOn = monitor;
        try {
            thread.waits.showWaiting(nanos != 0);
            long timeout = nanos == 0 ? Long.MAX_VALUE : nanos;
            threads.monitors.await(thread, monitor, thread.takeSpuriousWakeUp() ? 0 : timeout);
            threads.shared.enterAgain(thread, monitor, shared);
        } finally {
            thread.waits.shownState = Thread.State.RUNNABLE;
            waitsOn = null;
            without = null;
        }
    }
}
