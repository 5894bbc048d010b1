package dev.ariadne.host.runtime;

import static com.google.common.base.Preconditions.checkArgument;

import dev.ariadne.host.Booted;
import dev.ariadne.raft.host.Address;
import dev.ariadne.raft.host.Wire;
import io.netty.bootstrap.Bootstrap;
import io.netty.bootstrap.ServerBootstrap;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelInitializer;
import io.netty.channel.ChannelOption;
import io.netty.channel.socket.nio.NioServerSocketChannel;
import io.netty.channel.socket.nio.NioSocketChannel;
import java.io.IOException;
import java.lang.System.Logger.Level;
import java.net.InetSocketAddress;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Carries the messages of a process over TCP. A message to a peer uses the newest connection with that peer, whichever side has opened it. If there
 * is none, the message opens one. Messages are dropped while the peer is unreachable, because the program must tolerate losses anyway.
 *
 * <p>After the constructor, only the event loop uses this class.
 */
final class Transport implements Connection.Listener {
    /** The pause after a connection has ended, which keeps a busy program from dialling a dead peer for every message. */
    private static final long REDIAL_MILLIS = 50;

    /** A misconfigured peer dials many times a second, so the log gets only one complaint in this time. */
    private static final long COMPLAINT_SECONDS = 10;

    private final int id;
    private final Map<Integer, Address> addresses;
    private final Wire wire;
    private final Threads threads;
    private final Map<Integer, Connection> connections = new TreeMap<>();
    private final @Nullable Channel server;
    private @Nullable Booted program;
    private boolean hasComplained;

    /**
     * Takes the port of the process, if it has an address. Connections wait until {@link #deliverTo} is called.
     *
     * @param chosen null if the user has chosen neither TLS nor plain TCP
     */
    Transport(int id, Map<Integer, Address> addresses, @Nullable Wire chosen, Threads threads) throws IOException {
        this.id = id;
        this.addresses = addresses;
        this.threads = threads;
        wire = Objects.requireNonNullElse(chosen, Wire.PLAIN);
        Address own = addresses.get(id);
        server = own == null ? null : listen(own, chosen != null);
    }

    private Channel listen(Address own, boolean allowsAnyAddress) throws IOException {
        InetSocketAddress resolved = own.resolve();
        if (resolved.isUnresolved()) {
            throw new IOException("cannot listen at " + own + ": the host name is unknown");
        } else if (!allowsAnyAddress && !resolved.getAddress().isLoopbackAddress()) {
            throw new IOException("listening at " + own + " would let any host send messages as any process:"
                    + " pass Wire.tls(context), or Wire.PLAIN if the network is trusted");
        }
        ChannelFuture bound = new ServerBootstrap()
                .group(threads.loop)
                .channel(NioServerSocketChannel.class)
                .option(ChannelOption.AUTO_READ, false)
                .childHandler(new ChannelInitializer<>() {
                    @Override
                    protected void initChannel(Channel channel) {
                        channel.pipeline().addLast(Connection.accepted(id, wire, Transport.this));
                    }
                })
                .bind(resolved)
                .awaitUninterruptibly();
        if (!bound.isSuccess()) {
            throw new IOException(
                    "cannot listen at " + own + ": " + bound.cause().getMessage(), bound.cause());
        }
        return bound.channel();
    }

    void deliverTo(Booted booted) {
        program = booted;
        if (server != null) {
            server.config().setAutoRead(true);
        }
    }

    void send(int to, byte[] message) {
        checkArgument(
                message.length <= Connection.MESSAGE_BYTES_MAX,
                "a message must have at most %s bytes, but has %s",
                Connection.MESSAGE_BYTES_MAX,
                message.length);
        byte[] copy = message.clone();
        Address address = addresses.get(to);
        if (to == id) {
            threads.post(() -> deliver(id, copy));
        } else if (connections.containsKey(to) || address != null) {
            connections
                    .computeIfAbsent(to, peer -> dial(peer, Objects.requireNonNull(address)))
                    .send(copy);
        }
    }

    private Connection dial(int peer, Address address) {
        Connection connection = Connection.dialled(id, peer, wire, this);
        threads.work(() -> {
            InetSocketAddress resolved = address.resolve();
            threads.post(() -> {
                if (resolved.isUnresolved()) {
                    rejected("the host name of " + address + " is unknown");
                    closed(peer, connection);
                    return;
                }
                new Bootstrap()
                        .group(threads.loop)
                        .channel(NioSocketChannel.class)
                        .handler(connection)
                        .option(ChannelOption.CONNECT_TIMEOUT_MILLIS, Connection.SILENCE_SECONDS * 1000)
                        .connect(resolved)
                        .addListener(attempt -> {
                            if (!attempt.isSuccess()) {
                                closed(peer, connection);
                            }
                        });
            });
        });
        return connection;
    }

    @Override
    public void accepted(int peer, Connection connection) {
        connections.put(peer, connection);
    }

    @Override
    public void received(int from, Connection connection, byte[] message) {
        connections.putIfAbsent(from, connection); // a newer connection may have ended before this one
        deliver(from, message);
    }

    private void deliver(int from, byte[] message) {
        threads.run(() -> Objects.requireNonNull(program).receive(from, message));
    }

    @Override
    public void closed(int peer, Connection connection) {
        later(REDIAL_MILLIS, () -> connections.remove(peer, connection));
    }

    @Override
    public void rejected(String reason) {
        if (!hasComplained) {
            hasComplained = true;
            later(COMPLAINT_SECONDS * 1000, () -> hasComplained = false);
            Threads.LOG.log(Level.WARNING, "process " + id + " cannot use a connection: " + reason);
        }
    }

    private void later(long millis, Runnable action) {
        if (!threads.isStopping()) {
            var unused = threads.loop.schedule(action, millis, TimeUnit.MILLISECONDS);
        }
    }
}
