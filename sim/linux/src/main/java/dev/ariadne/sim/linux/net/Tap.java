package dev.ariadne.sim.linux.net;

/** Observes the data of one TCP connection that a server has accepted, at the moment of the server's system calls. */
public interface Tap {
    void received(byte[] data);

    /** Is called before the server sends data. If the result is false, the connection is reset instead. */
    boolean sends(byte[] data);

    /** Is called when the process that has used this connection last blocks in {@code epoll_wait}, as it does for a lock or for the next request. */
    default void waits() {}
}
