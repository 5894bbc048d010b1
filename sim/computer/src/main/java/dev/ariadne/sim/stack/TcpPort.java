package dev.ariadne.sim.stack;

import static com.google.common.base.Preconditions.checkArgument;
import static com.google.common.base.Preconditions.checkState;

import java.net.BindException;
import org.jetbrains.annotations.ApiStatus.Internal;

/** A bound TCP port. After {@link #listen} or {@link #connect}, closing the listener or the connection frees the port. */
@Internal
public final class TcpPort {
    private final NetworkStack stack;
    private final Binding binding;
    private boolean isUsed;

    TcpPort(NetworkStack stack, Binding binding) {
        this.stack = stack;
        this.binding = binding;
    }

    public int number() {
        return binding.port;
    }

    /** Changes the settings of this port, and of the connections that it makes or accepts from now on. */
    public void configure(SocketSettings settings) {
        binding.settings = settings;
    }

    /** Throws if another socket that shares this port through SO_REUSEADDR has started to listen. */
    public void checkCanListen() throws BindException {
        stack.checkCanListen(binding);
    }

    /**
     * Listens on this port.
     *
     * @param backlog how many connections may wait to be accepted; further clients have to retry
     */
    public TcpListener listen(int backlog) {
        checkArgument(backlog > 0, "backlog must be positive, is %s", backlog);
        use();
        return stack.listen(binding, backlog);
    }

    /** Starts to connect from this port. {@link TcpConnection#finishConnect} reports when the connection is established. */
    public TcpConnection connect(HostPort remote) throws BindException {
        return connectTo(stack.endpoint(remote));
    }

    /** Connects to a particular address, which {@link NetworkStack#checkRoute} must accept. */
    public TcpConnection connectTo(Endpoint remote) throws BindException {
        use();
        return stack.connect(binding, remote);
    }

    /** Frees the port, unless a listener or a connection has taken it over. */
    public void close() {
        if (!isUsed) {
            use();
            stack.free(binding);
        }
    }

    private void use() {
        checkState(!isUsed, "port %s is in use, or closed", binding.port);
        isUsed = true;
    }
}
