package dev.ariadne.host;

/** A running incarnation of a program. */
@FunctionalInterface
public interface Booted {
    /** Handles a message on the event loop. The program owns the array. */
    void receive(int from, byte[] message);
}
