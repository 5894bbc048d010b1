package dev.ariadne.sim.stack;

import java.util.ArrayDeque;
import java.util.List;
import org.jetbrains.annotations.ApiStatus.Internal;
import org.jspecify.annotations.Nullable;

/** A listening TCP socket. */
@Internal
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

    /** Returns the oldest pending connection, or null if no connection is pending. */
    public @Nullable TcpConnection accept() {
        return waiting.poll();
    }

    /** Returns the number of connections that are waiting to be accepted. */
    public int pending() {
        return waiting.size();
    }

    /** Returns the connections that are waiting to be accepted. */
    public List<TcpConnection> unaccepted() {
        return List.copyOf(waiting);
    }

    /** Sets the callback that runs whenever a new connection is ready to be accepted. */
    public void onChange(Runnable hook) {
        onChange = hook;
    }

    /** Stops listening, and resets the connections that have not been accepted. */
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
