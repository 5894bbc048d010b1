package dev.ariadne.sim.thread;

import org.jspecify.annotations.Nullable;

/** Runs the disk operations of one thread, and blocks the thread until the disk has completed them. */
final class DiskWait {
    private final SimThread thread;
    private final Threads threads;

    /** Identifies the disk operation that the thread waits for. */
    private @Nullable Object operation;

    DiskWait(SimThread thread) {
        this.thread = thread;
        threads = thread.threads;
    }

    void run(Runnable calls) {
        thread.checkAlive();
        if (threads.frozenTime.isActive()) {
            threads.frozenTime.useDisk(calls);
            return;
        }
        thread.passes.diskCall();
        thread.steps.beforeDiskCall();
        boolean was = thread.inside;
        thread.inside = true;
        try {
            if (thread.loaderDepth > 0) {
                // The JVM may hold the lock of a class that it is linking, so no other thread may run meanwhile.
                threads.host.useDisk(calls, () -> {});
                return;
            }
            threads.host.useDisk(calls, () -> {
                operation = operation == calls ? null : operation;
                thread.wake();
            });
            operation = calls;
            thread.steps.afterDiskCall();
            long start = threads.host.worldNow();
            while (operation != null) {
                thread.waits.waitFor(Long.MAX_VALUE, false);
            }
            threads.activities().waitedForDisk(start);
        } finally {
            thread.inside = was;
        }
        thread.passes.afterDiskCall();
    }

    boolean isPending() {
        return operation != null;
    }

    /** Completes the pending operation at once, if there is one. */
    void finish() {
        if (operation != null) {
            threads.host.disk().finishCalls();
            operation = null;
        }
    }
}
