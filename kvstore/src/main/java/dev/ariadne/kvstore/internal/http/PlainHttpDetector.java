package dev.ariadne.kvstore.internal.http;

import io.netty.buffer.ByteBuf;
import io.netty.channel.ChannelHandler.Sharable;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.handler.ssl.SslHandler;
import java.net.InetSocketAddress;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;

/**
 * Detects plain HTTP on an HTTPS port, and makes the connection respond with an explanatory error. This handler
 * precedes the TLS handler. An HTTP request starts with a letter, and a TLS record never does (RFC 8446, §5.1).
 */
@Sharable
final class PlainHttpDetector extends ChannelInboundHandlerAdapter {
    private static final ApiResponse ANSWER =
            ApiResponse.line(400, "this port speaks HTTPS, not plain HTTP: use https://");

    private static final long COMPLAINT_PAUSE_NANOS = TimeUnit.SECONDS.toNanos(10);

    private final Consumer<String> complaints;

    /** The time of the last warning. */
    private final AtomicLong complainedAt = new AtomicLong(System.nanoTime() - COMPLAINT_PAUSE_NANOS);

    /** @param complaints receives rate-limited, one-line warnings about such clients */
    PlainHttpDetector(Consumer<String> complaints) {
        this.complaints = complaints;
    }

    @Override
    public void channelRead(ChannelHandlerContext context, Object message) {
        if (message instanceof ByteBuf bytes && bytes.isReadable()) {
            if (Character.isLetter(bytes.getByte(bytes.readerIndex()))) {
                context.pipeline().remove(SslHandler.class);
                complain(context);
                context.fireUserEventTriggered(ANSWER);
            }
            context.pipeline().remove(this);
        }
        context.fireChannelRead(message);
    }

    private void complain(ChannelHandlerContext context) {
        long now = System.nanoTime();
        long last = complainedAt.get();
        if (now - last >= COMPLAINT_PAUSE_NANOS
                && complainedAt.compareAndSet(last, now)
                && context.channel().remoteAddress() instanceof InetSocketAddress client) {
            complaints.accept("a client at " + client.getAddress().getHostAddress()
                    + " sent plain HTTP to the client port, which requires HTTPS (--tls-cert)");
        }
    }
}
