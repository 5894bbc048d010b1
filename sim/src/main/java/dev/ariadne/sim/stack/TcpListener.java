package dev.ariadne.sim.stack;

import java.util.ArrayDeque;
import org.jspecify.annotations.Nullable;

/** A port on which connections are accepted. */
public final class TcpListener {
    private final NetworkStack stack;
    private final Binding binding;
    private final int backlog;
    private final ArrayDeque<TcpConnection> waiting = new ArrayDeque<>();
    private Runnable onChange = () -> {};
    private boolean isClosed;

    TcpListener(NetworkStack stack, Binding binding, int backlog) {
        this.stack = stack;
        this.binding = binding;
        this.backlog = backlog;
    }

    public int port() {
        return binding.port;
    }

    /** The connection that waits longest, or null if none does. */
    public @Nullable TcpConnection accept() {
        return waiting.poll();
    }

    /** How many connections wait. */
    public int pending() {
        return waiting.size();
    }

    /** Calls this, from now on, whenever one more connection waits. */
    public void onChange(Runnable hook) {
        onChange = hook;
    }

    /** Listens no more, and resets the connections that were not accepted. */
    public void close() {
        if (!isClosed) {
            isClosed = true;
            stack.close(this);
            waiting.forEach(TcpConnection::abort);
            waiting.clear();
        }
    }

    Binding binding() {
        return binding;
    }

    boolean hasRoom() {
        return waiting.size() < backlog;
    }

    void add(TcpConnection connection) {
        waiting.add(connection);
        onChange.run();
    }
}
