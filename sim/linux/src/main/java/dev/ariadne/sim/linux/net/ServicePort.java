package dev.ariadne.sim.linux.net;

import dev.ariadne.sim.linux.net.ClientConnection.Addresses;
import java.util.ArrayDeque;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** The TCP port of a server whose protocol Ariadne knows. Its connections get a {@link Tap}, and the test can connect without the network. */
public final class ServicePort {
    final int number;
    final Function<Addresses, Tap> taps;
    final ArrayDeque<DirectSocket> unaccepted = new ArrayDeque<>();

    /** The first socket that has listened on this port. */
    @Nullable
    NetworkSocket listener;

    public ServicePort(int number, Function<Addresses, Tap> taps) {
        this.number = number;
        this.taps = taps;
    }

    /** Returns a connection that the server has yet to accept, or null if the server does not listen. */
    public @Nullable DirectSocket connect() {
        if (listener == null || listener.isClosed()) {
            return null;
        }
        DirectSocket socket = new DirectSocket(listener, number);
        unaccepted.add(socket);
        listener.changes.signal();
        return socket;
    }
}
