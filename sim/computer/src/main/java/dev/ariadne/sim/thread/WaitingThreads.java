package dev.ariadne.sim.thread;

import java.util.ArrayList;
import java.util.List;

/** The threads that wait for a simulated resource, such as a socket, to change. */
public final class WaitingThreads {
    private final List<SimThread> threads = new ArrayList<>(1);

    /** Blocks the current thread until the resource changes. */
    public void await(SimThread thread) {
        await(thread, Long.MAX_VALUE, false);
    }

    /**
     * Blocks the current thread until the resource changes, the timeout expires on the local clock or, if the wait is
     * interruptible, the thread is interrupted. Returns false after a timeout.
     *
     * @param nanos the timeout, or {@link Long#MAX_VALUE} for none
     */
    public boolean await(SimThread thread, long nanos, boolean isInterruptible) {
        threads.add(thread);
        try {
            thread.waits.waitFor(nanos, isInterruptible);
        } finally {
            threads.remove(thread);
        }
        return !thread.waits.hasTimedOut();
    }

    /**
     * Parks the current thread until the resource changes. Returns false if the timeout has expired, or if the thread is unparked or interrupted.
     *
     * @param nanos the timeout, or {@link Long#MAX_VALUE} for none
     */
    public boolean park(SimThread thread, long nanos) {
        if (thread.waits.takePermit() || nanos <= 0) {
            return false;
        }
        thread.waits.showWaiting(nanos != Long.MAX_VALUE);
        boolean hasTime = await(thread, nanos, true);
        return !thread.waits.takePermit() && hasTime;
    }

    /** Like {@link #await(SimThread)}, for the end of a static initializer that another thread of the process runs. */
    public void awaitInitializer(SimThread thread, Class<?> type, SimThread runner) {
        threads.add(thread);
        try {
            thread.waits.blockOn(new Dependency.Initializer(type, runner));
            thread.waits.waitForThreads(Long.MAX_VALUE, false);
        } finally {
            thread.waits.blocker = null;
            threads.remove(thread);
        }
    }

    /** Wakes all waiting threads, so that they check their conditions again. */
    public void wakeAll() {
        for (int i = 0; i < threads.size(); i++) { // a thread leaves the list only when it runs again
            threads.get(i).wake();
        }
    }
}
