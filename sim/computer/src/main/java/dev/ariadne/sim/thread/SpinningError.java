package dev.ariadne.sim.thread;

/**
 * Ends a run in which a thread never yields, because it loops without waiting or blocks inside the JVM. The stack trace
 * is that thread's.
 */
public final class SpinningError extends Error {
    private static final long serialVersionUID = 1;

    SpinningError(SimThread spinning) {
        super(
                spinning.threads.owner.name() + ", thread " + spinning + " never yields, at "
                        + Stacks.place(spinning.thread()),
                null,
                false,
                true);
        setStackTrace(Stacks.of(spinning.thread()));
    }
}
