package dev.ariadne.sim.machine;

import dev.ariadne.sim.thread.SimThread;
import dev.ariadne.sim.thread.Stacks;
import java.util.List;

/**
 * Reports a deadlock. The stack trace is that of the first thread, and suppressed exceptions carry those of the other
 * threads.
 */
public final class DeadlockError extends Error {
    private static final long serialVersionUID = 1;

    DeadlockError(String message, List<SimThread> threads) {
        super(message);
        setStackTrace(Stacks.of(threads.get(0).thread()));
        threads.stream().skip(1).map(Waiting::new).forEach(this::addSuppressed);
    }

    /** The stack of one thread. */
    private static final class Waiting extends Throwable {
        private static final long serialVersionUID = 1;

        Waiting(SimThread thread) {
            super("thread " + thread, null, false, true);
            setStackTrace(Stacks.of(thread.thread()));
        }
    }
}
