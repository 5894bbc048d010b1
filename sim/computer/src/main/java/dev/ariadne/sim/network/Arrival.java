package dev.ariadne.sim.network;

import org.jetbrains.annotations.ApiStatus.Internal;

/** A message that has reached its receiver's machine. It must be delivered or dropped exactly once. */
@Internal
public interface Arrival {
    int from();

    int to();

    String label();

    void deliver();

    void drop();

    /** Traces that the message is held back, and returns the action that delivers it. */
    Runnable hold();

    /** Returns a duplicate, which has not been delivered yet. */
    Arrival copy();
}
