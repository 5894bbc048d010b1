package dev.ariadne.host;

/** An action that {@link Host#after} has scheduled. */
public interface Timer {
    /** Cancels the action. Has no effect if the action has already run. Only the event loop may call this method. */
    void cancel();

    /** Returns true until the action has begun or has been cancelled. */
    boolean isPending();
}
