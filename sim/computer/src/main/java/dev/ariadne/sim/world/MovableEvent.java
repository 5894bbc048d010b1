package dev.ariadne.sim.world;

/**
 * An event that may run on a thread other than the one that started the run; see {@link World#runOn}. It must not
 * depend on the current thread, and must not end any thread.
 */
public interface MovableEvent extends Runnable {
    /** Returns whether the event can run on another thread now. Called immediately before the event. */
    boolean canMove();
}
