package dev.ariadne.kvstore.internal.http;

import io.netty.channel.Channel;
import io.netty.channel.IoHandlerFactory;
import io.netty.channel.ServerChannel;
import io.netty.channel.nio.NioIoHandler;
import io.netty.channel.socket.nio.NioServerSocketChannel;
import io.netty.channel.socket.nio.NioSocketChannel;
import io.netty.channel.uring.IoUring;
import io.netty.channel.uring.IoUringIoHandler;
import io.netty.channel.uring.IoUringServerSocketChannel;
import io.netty.channel.uring.IoUringSocketChannel;

/**
 * A Netty transport: its I/O handlers and the matching channel types.
 *
 * @param handlers the I/O handlers for the event loops, which support only these channel types
 */
public record Sockets(
        IoHandlerFactory handlers, Class<? extends ServerChannel> server, Class<? extends Channel> client) {
    /**
     * Prefers io_uring, which performs the I/O of many connections in one system call. Falls back to NIO, because some
     * systems lack io_uring and containers may forbid it.
     */
    public static final Sockets BEST = IoUring.isAvailable()
            ? new Sockets(IoUringIoHandler.newFactory(), IoUringServerSocketChannel.class, IoUringSocketChannel.class)
            : new Sockets(NioIoHandler.newFactory(), NioServerSocketChannel.class, NioSocketChannel.class);
}
