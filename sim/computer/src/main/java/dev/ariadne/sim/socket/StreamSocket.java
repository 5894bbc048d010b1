package dev.ariadne.sim.socket;

import dev.ariadne.sim.hook.NetCalls;
import dev.ariadne.sim.stack.Endpoint;
import dev.ariadne.sim.stack.IpAddress;
import dev.ariadne.sim.stack.NetworkStack;
import dev.ariadne.sim.stack.TcpConnection;
import dev.ariadne.sim.stack.TcpListener;
import dev.ariadne.sim.stack.TcpPort;
import java.io.IOException;
import java.net.ConnectException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.SocketException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** A TCP socket: fresh, bound, listening or connected. */
final class StreamSocket extends InetSocket {
    private static final long SECOND = 1_000_000_000;

    private @Nullable TcpPort port;
    private @Nullable TcpListener listener;
    private @Nullable TcpConnection connection;

    /** Observes the connection, if there is one. */
    private Traffic.@Nullable Connection observer;

    boolean isOutgoing;

    /** The fault that waits for the next write or for the response to it. */
    @Nullable
    RequestFailure requestFailure;

    StreamSocket(NetworkStack stack, Traffic traffic, boolean isIpv6) {
        super(stack, traffic, true, isIpv6);
    }

    @Override
    void bind(Endpoint local) throws IOException {
        port = stack.bind(local, options.settings());
    }

    private TcpPort boundPort() throws IOException {
        if (port == null) {
            bind(new Endpoint(bound, 0));
        }
        return Objects.requireNonNull(port);
    }

    @Override
    Endpoint local() {
        return connection != null ? connection.localEndpoint() : new Endpoint(bound, port == null ? 0 : port.number());
    }

    @Override
    List<SocketStatus> status() {
        List<SocketStatus> all = new ArrayList<>();
        if (listener != null && !isReleased()) {
            all.add(new SocketStatus(
                    SocketStatus.State.LISTEN, local().toSocketAddress(), null, listener.pending(), 0));
            listener.unaccepted().forEach(waiting -> all.add(SocketStatus.of(waiting)));
        } else if (connection != null) {
            all.add(SocketStatus.of(connection));
        }
        all.removeIf(status -> status.state() == SocketStatus.State.CLOSE);
        return all;
    }

    @Override
    void listen(int backlog) throws IOException {
        if (listener == null) {
            boundPort().checkCanListen();
            listener = boundPort().listen(queueLength(backlog));
            listener.onChange(this::changed);
        }
    }

    @Override
    boolean connect(InetAddress address, int toPort) throws IOException {
        IpAddress to = destination(address);
        stack.checkRoute(bound, to);
        if (toPort == 0) {
            throw new ConnectException("Connection refused");
        }
        use(boundPort().connectTo(new Endpoint(to, toPort)), new InetSocketAddress(address, toPort), true);
        return false;
    }

    private void use(TcpConnection made, InetSocketAddress to, boolean isOutgoing) {
        connection = made;
        observer = traffic.connection(made.localEndpoint(), made.remoteEndpoint(), isOutgoing);
        remote = to;
        this.isOutgoing = isOutgoing;
        made.onChange(this::changed);
        options.connected(stack.hasSmallSendBuffer(made.remoteEndpoint().address()));
        applyOptions(made);
    }

    @Override
    boolean finishConnect() throws ConnectException {
        try {
            return connection != null && connection.finishConnect();
        } catch (ConnectException e) {
            throw failed(e);
        }
    }

    private Traffic.Connection observer() {
        return Objects.requireNonNull(observer);
    }

    private <E extends IOException> E failed(E failure) {
        observer().ended(String.valueOf(failure.getMessage()));
        return failure;
    }

    @Override
    void timedOut(int bits) {
        if (connection != null) {
            observer().timedOut(!connection.isConnected() ? "connect" : (bits & NetCalls.IN) != 0 ? "read" : "write");
        }
    }

    @Override
    @Nullable
    StreamSocket accept() throws IOException {
        if (listener == null) {
            throw new SocketException("Invalid argument");
        }
        TcpConnection accepted = listener.accept();
        if (accepted == null) {
            return null;
        }
        StreamSocket socket = new StreamSocket(stack, traffic, isIpv6);
        socket.options.inherit(options);
        socket.use(accepted, accepted.remoteEndpoint().toSocketAddress(), false);
        return socket;
    }

    @Override
    int ready() {
        if (listener != null) {
            return listener.pending() > 0 ? NetCalls.IN : 0;
        }
        if (connection == null) {
            return NetCalls.OUT | NetCalls.HANG_UP;
        }
        return (connection.isReadable() ? NetCalls.IN : 0) | (connection.isWritable() ? NetCalls.OUT : 0);
    }

    @Override
    int hangUps() {
        if (connection != null && connection.isFailed()) {
            return NetCalls.ERROR | NetCalls.HANG_UP | Sockets.PEER_FINISHED;
        }
        return connection != null && connection.hasPeerFinished() ? Sockets.PEER_FINISHED : 0;
    }

    @Override
    byte @Nullable [] read(int most) throws IOException {
        if (connection == null) {
            throw new IOException("Transport endpoint is not connected");
        }
        if (requestFailure != null && requestFailure.losesResponse() && connection.available() > 0) {
            reset(connection, requestFailure);
            throw failed(new SocketException("Connection reset")); // even if the server has already closed its end
        }
        byte[] data = new byte[Math.min(most, Math.max(1, connection.available()))];
        int count;
        try {
            count = connection.read(data, 0, data.length);
        } catch (IOException e) {
            throw failed(e);
        }
        observer().received(data, count);
        return count == 0 ? null : Arrays.copyOf(data, Math.max(0, count));
    }

    /** Returns how long the next write must wait to stay within the machine's request limit. */
    long writeDelayNanos(long now) {
        return observer == null ? 0 : observer.writeDelayNanos(now);
    }

    @Override
    int write(byte[] data) throws IOException {
        if (connection == null) {
            throw new IOException("Broken pipe");
        }
        if (requestFailure != null && !requestFailure.losesResponse() && connection.isConnected()) {
            reset(connection, requestFailure);
            return data.length; // the next call reports the reset
        }
        try {
            int count = connection.write(data, 0, data.length);
            observer().sent(data, count);
            return count;
        } catch (SocketException e) {
            throw failed(new IOException(e.getMessage(), e)); // the JDK's channels throw a plain IOException here
        }
    }

    Optional<SocketUsage.Connection> usage() {
        return Optional.ofNullable(observer).map(Traffic.Connection::usage);
    }

    void injectReset() {
        if (connection != null) {
            connection.injectReset();
        }
    }

    private void reset(TcpConnection broken, RequestFailure failure) {
        requestFailure = null;
        failure.onEffect().run();
        broken.injectReset();
    }

    @Override
    int available() {
        return connection == null ? 0 : connection.available();
    }

    /** Sends one byte of urgent data. Returns false if the send buffer is full. */
    boolean writeUrgent(byte value) throws IOException {
        if (connection == null) {
            throw new SocketException("Broken pipe");
        }
        return connection.writeUrgent(value);
    }

    @Override
    void optionChanged(String name) {
        if (port != null) {
            port.configure(options.settings());
        }
        if (connection == null) {
            return;
        }
        applyOptions(connection);
        if (name.equals("TCP_QUICKACK") && options.isOn(name)) {
            connection.acknowledgeNow();
        } else if (name.equals("SO_SNDBUF") || name.equals("SO_OOBINLINE")) {
            changed();
        }
    }

    private void applyOptions(TcpConnection to) {
        to.configure(options.settings());
        to.linger(options.number("SO_LINGER"));
        to.readUrgent(options.isOn("SO_OOBINLINE"));
        to.noDelay(options.isOn("TCP_NODELAY"));
        to.userTimeout(1_000_000L * options.number("TCP_USER_TIMEOUT"));
        to.keepAlive(
                options.isOn("SO_KEEPALIVE") ? options.number("TCP_KEEPIDLE") * SECOND : 0,
                options.number("TCP_KEEPINTERVAL") * SECOND,
                options.number("TCP_KEEPCOUNT"));
    }

    @Override
    long lingerMillis() {
        return 1_000L * Math.max(0, options.number("SO_LINGER"));
    }

    @Override
    boolean isFlushed() {
        return connection == null || connection.isFlushed();
    }

    @Override
    void shutdown(boolean input, boolean output) {
        if (connection != null && input) {
            connection.shutdownInput();
        }
        if (connection != null && output) {
            connection.shutdownOutput();
        }
        changed();
    }

    @Override
    void close() {
        if (listener != null) {
            listener.close();
        } else if (connection == null) {
            if (port != null) {
                port.close();
            }
        } else {
            observer().closed();
            connection.close();
        }
    }
}
