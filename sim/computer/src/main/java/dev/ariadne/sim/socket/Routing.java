package dev.ariadne.sim.socket;

import java.net.InetSocketAddress;
import org.jspecify.annotations.Nullable;

/** Lets a test influence the outgoing connections of a machine. The methods run on the machine's thread, with the hooks disabled. */
public interface Routing {
    Routing DIRECT = new Routing() {};

    /** Is called before a name lookup or a connection attempt, and may block the thread in simulated time. */
    default void beforeUse() {}

    /** Returns the endpoint that receives the connections to a loopback port, or null if the port is not forwarded. */
    default @Nullable InetSocketAddress forwarded(int port) {
        return null;
    }
}
