package dev.ariadne.host.runtime;

import dev.ariadne.raft.host.Address;
import io.netty.bootstrap.Bootstrap;
import io.netty.bootstrap.ServerBootstrap;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelHandler;
import io.netty.channel.ChannelInitializer;
import io.netty.channel.ChannelOption;
import io.netty.channel.socket.nio.NioServerSocketChannel;
import io.netty.channel.socket.nio.NioSocketChannel;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.util.function.Supplier;

/** Opens the sockets of a process. */
final class Sockets implements Transport.Dialler {
    private final Threads threads;

    Sockets(Threads threads) {
        this.threads = threads;
    }

    /** Takes the port. Connections wait until the caller enables reading on the returned channel. */
    Channel listen(Address own, boolean allowsAnyAddress, Supplier<ChannelHandler> handlers) throws IOException {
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
                        channel.pipeline().addLast(handlers.get());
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

    @Override
    public void dial(Address address, Connection connection) {
        threads.work("the lookup of " + address.host(), () -> {
            InetSocketAddress resolved = address.resolve();
            threads.post(() -> connect(resolved, connection));
        });
    }

    private void connect(InetSocketAddress address, Connection connection) {
        if (address.isUnresolved()) {
            connection.close("the host name is unknown");
            return;
        }
        new Bootstrap()
                .group(threads.loop)
                .channel(NioSocketChannel.class)
                .handler(connection.newHandler())
                .option(ChannelOption.CONNECT_TIMEOUT_MILLIS, Connection.SILENCE_SECONDS * 1000)
                .connect(address)
                .addListener(attempt -> {
                    if (!attempt.isSuccess()) {
                        // Netty calls this listener on another thread if it cannot even create the socket.
                        threads.post(() -> connection.close(Connection.describe(attempt.cause())));
                    }
                });
    }
}
