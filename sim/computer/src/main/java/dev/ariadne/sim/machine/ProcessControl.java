package dev.ariadne.sim.machine;

import dev.ariadne.sim.hook.Guest;
import dev.ariadne.sim.thread.SimThread;
import dev.ariadne.sim.world.World;
import java.util.concurrent.locks.LockSupport;

/** Lets test code on a machine start and stop processes, which only the event loop can do safely. */
final class ProcessControl {
    private ProcessControl() {}

    /**
     * Runs an action immediately, or as the next event if the caller is on a machine. Code on a machine waits for the action to complete, but a log
     * reader cannot wait.
     */
    static void run(World world, Runnable action) {
        if (Guest.of(Thread.currentThread()) == null) {
            action.run();
            return;
        }
        if (world.isEvaluatingElsewhere()) { // called from runUntil's condition; runs before the next event
            world.finish(action);
            return;
        }
        boolean[] isDone = {false};
        SimThread.simulate(() -> world.schedule(world.now(), () -> {
            action.run();
            isDone[0] = true;
        }));
        boolean wasInterrupted = false;
        while (!isDone[0] && Guest.current() != null) {
            wasInterrupted |= Thread.interrupted();
            LockSupport.parkNanos(1_000);
        }
        if (wasInterrupted) {
            Thread.currentThread().interrupt();
        }
    }
}
