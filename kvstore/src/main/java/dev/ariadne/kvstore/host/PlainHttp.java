package dev.ariadne.kvstore.host;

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
 * Stands before TLS, and has clients told that come without it. Their first byte is the first letter of a method, and no record of TLS
 * begins with one (RFC 8446, §5.1).
 */
@Sharable
final class PlainHttp extends ChannelInboundHandlerAdapter {
    private static final HttpAnswer ANSWER =
            HttpAnswer.line(400, "this port speaks HTTPS, not plain HTTP: use https://");

    private static final long COMPLAINT_PAUSE_NANOS = TimeUnit.SECONDS.toNanos(10);

    private final Consumer<String> complaints;

    /** When one was last made. */
    private final AtomicLong complainedAt = new AtomicLong(System.nanoTime() - COMPLAINT_PAUSE_NANOS);

    /** @param complaints hears of such clients in a line, now and then */
    PlainHttp(Consumer<String> complaints) {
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
