package dev.ariadne.kvstore.internal.http;

import dev.ariadne.raft.host.Address;
import io.netty.bootstrap.ServerBootstrap;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelInitializer;
import io.netty.channel.ChannelOption;
import io.netty.channel.EventLoopGroup;
import io.netty.channel.MultiThreadIoEventLoopGroup;
import io.netty.channel.group.ChannelGroup;
import io.netty.channel.group.DefaultChannelGroup;
import io.netty.channel.socket.SocketChannel;
import io.netty.handler.ssl.SslHandler;
import io.netty.util.concurrent.DefaultThreadFactory;
import io.netty.util.concurrent.GlobalEventExecutor;
import java.io.Closeable;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLEngine;
import org.jspecify.annotations.Nullable;

/**
 * The HTTP/1.1 server in front of {@link HttpApi}. A few event loops serve all connections without blocking, so a
 * request does not need a thread of its own. {@link ConnectionLimits} bounds the resources that clients can use.
 */
public final class ApiServer implements Closeable {
    /**
     * One event loop can serve more requests than a node can commit. A second one helps if there are spare processors.
     */
    private static final int LOOPS_MAX = 2;

    private static final int CONNECTIONS_WAITING_MAX = 1024;
    private static final long LAST_ANSWERS_MILLIS = 500;
    private static final long TERMINATION_MILLIS = 2_000;

    private final ConnectionLimits limits;
    private final ServerSecurity security;
    private final PlainHttpDetector plain;
    private final EventLoopGroup loops;
    private final Channel server;
    private final ChannelGroup connections = new DefaultChannelGroup(GlobalEventExecutor.INSTANCE);

    /** Null until {@link #start}. */
    private volatile HttpConnection.@Nullable Shared shared;

    /**
     * Binds the address. Connections are not accepted until {@link #start} is called.
     *
     * @param pollNanos see {@link PollingHandler}
     * @param complaints receives rate-limited, one-line warnings about clients that send plain HTTP to an HTTPS port
     */
    public ApiServer(
            Address listen,
            ConnectionLimits limits,
            ServerSecurity security,
            long pollNanos,
            Consumer<String> complaints)
            throws IOException {
        this.limits = limits;
        this.security = security;
        this.plain = new PlainHttpDetector(complaints);
        int count = Math.max(1, Math.min(LOOPS_MAX, Runtime.getRuntime().availableProcessors() / 4));
        loops = new MultiThreadIoEventLoopGroup(
                count,
                new DefaultThreadFactory("http", true),
                PollingHandler.around(Sockets.BEST.handlers(), pollNanos));
        ChannelFuture bound = new ServerBootstrap()
                .group(loops)
                .channel(Sockets.BEST.server())
                .option(ChannelOption.SO_BACKLOG, CONNECTIONS_WAITING_MAX)
                .option(ChannelOption.SO_REUSEADDR, true)
                .option(ChannelOption.AUTO_READ, false)
                .childOption(ChannelOption.TCP_NODELAY, true)
                .childHandler(new ConnectionInitializer())
                .bind(listen.resolve())
                .awaitUninterruptibly();
        server = bound.channel();
        Throwable error = bound.cause();
        if (error != null) {
            var unused = loops.shutdownGracefully(0, 0, TimeUnit.MILLISECONDS);
            throw new IOException("cannot listen at " + listen + " for clients: " + error.getMessage(), error);
        }
    }

    public int port() {
        return ((InetSocketAddress) server.localAddress()).getPort();
    }

    /** Returns the event loops, which other non-blocking code may share. */
    public EventLoopGroup loops() {
        return loops;
    }

    public void start(HttpApi api) {
        shared = new HttpConnection.Shared(api, security, limits);
        server.config().setAutoRead(true);
    }

    /** Stops accepting connections. Open connections are still served. */
    public void stopAccepting() {
        server.close().awaitUninterruptibly();
    }

    /** Stops accepting requests, and waits up to the given time for the responses to the requests in flight. */
    public void drain(long millisMax) {
        stopAccepting();
        for (Channel connection : connections) {
            connection.pipeline().fireUserEventTriggered(HttpConnection.LAST_ANSWER);
        }
        connections.newCloseFuture().awaitUninterruptibly(millisMax);
    }

    /** Waits briefly for pending responses to be sent, then stops the server. */
    @Override
    public void close() {
        drain(LAST_ANSWERS_MILLIS);
        connections.close().awaitUninterruptibly(LAST_ANSWERS_MILLIS);
        loops.shutdownGracefully(0, 0, TimeUnit.MILLISECONDS).awaitUninterruptibly(TERMINATION_MILLIS);
    }

    /** Installs the HTTP decoder and the connection handler in the channel's pipeline. */
    static <C extends Channel> C pipeline(C channel, HttpConnection connection) {
        channel.pipeline().addLast(connection.decoder(), connection);
        return channel;
    }

    /** Returns the TLS handler for a new connection, or null for plain HTTP. */
    private @Nullable SslHandler tls() {
        SSLContext context = security.tls();
        if (context == null) {
            return null;
        }
        SSLEngine engine = context.createSSLEngine();
        engine.setUseClientMode(false);
        engine.setWantClientAuth(security.requestsCertificates());
        return new SslHandler(engine);
    }

    private final class ConnectionInitializer extends ChannelInitializer<SocketChannel> {
        @Override
        protected void initChannel(SocketChannel channel) {
            HttpConnection.Shared started = shared;
            if (started == null) {
                var unused = channel.close();
                return;
            }
            connections.add(channel);
            SslHandler tls = tls();
            if (tls != null) {
                channel.pipeline().addLast(plain, tls);
            }
            pipeline(channel, new HttpConnection(started, tls));
        }
    }
}
