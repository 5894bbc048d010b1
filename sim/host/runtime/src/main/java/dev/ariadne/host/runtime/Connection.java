package dev.ariadne.host.runtime;

import dev.ariadne.raft.host.Wire;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.Unpooled;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.SimpleChannelInboundHandler;
import io.netty.channel.WriteBufferWaterMark;
import io.netty.handler.codec.DecoderException;
import io.netty.handler.codec.LengthFieldBasedFrameDecoder;
import io.netty.handler.ssl.SslHandler;
import io.netty.handler.ssl.SslHandshakeCompletionEvent;
import io.netty.handler.timeout.IdleState;
import io.netty.handler.timeout.IdleStateEvent;
import io.netty.handler.timeout.IdleStateHandler;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Objects;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLException;
import org.jspecify.annotations.Nullable;

/**
 * One TCP connection between two processes. A frame is its length in four bytes, a type in one byte, and a body. The process that dials begins with
 * a greeting, which has the IDs of both processes. With TLS, each side requires a certificate for the ID of its peer.
 */
final class Connection extends SimpleChannelInboundHandler<ByteBuf> {
    static final int MESSAGE_BYTES_MAX = 16 << 20;

    /** A connection ends after this silence. After a partition, a new connection works sooner than TCP's retransmissions would. */
    static final int SILENCE_SECONDS = 5;

    /** Further messages are dropped while this many bytes wait for a slow peer. */
    private static final int BACKLOG_BYTES_MAX = 16 << 20;

    /** The memory that a waiting message needs in addition to its bytes. */
    private static final int OVERHEAD_BYTES = 100;

    // The types of frames. A new version of the protocol needs another type of greeting.
    private static final byte GREETING = 'G';
    private static final byte MESSAGE = 'M';
    private static final byte HEARTBEAT = 'H';

    interface Listener {
        void accepted(int peer, Connection connection);

        void received(int from, Connection connection, byte[] message);

        void closed(int peer, Connection connection);

        void rejected(String reason);
    }

    private final int id;
    private final Listener listener;
    private final boolean isDialling;
    private final @Nullable SSLEngine tls;
    private final List<byte[]> waiting = new ArrayList<>();
    private long waitingBytes;

    /** Null until an accepted connection has had its greeting. */
    private @Nullable Integer peer;

    /** Null until the peer is verified. */
    private @Nullable Channel channel;

    private Connection(int id, @Nullable Integer peer, Wire wire, Listener listener) {
        this.id = id;
        this.peer = peer;
        this.listener = listener;
        isDialling = peer != null;
        tls = wire.newEngine(isDialling);
    }

    static Connection dialled(int id, int peer, Wire wire, Listener listener) {
        return new Connection(id, peer, wire, listener);
    }

    static Connection accepted(int id, Wire wire, Listener listener) {
        return new Connection(id, null, wire, listener);
    }

    void send(byte[] message) {
        if (channel != null) {
            write(MESSAGE, message);
        } else if (waitingBytes < BACKLOG_BYTES_MAX) {
            waiting.add(message);
            waitingBytes += message.length + OVERHEAD_BYTES;
        }
    }

    private void write(byte type, byte[] body) {
        if (channel != null && channel.isActive() && channel.isWritable()) {
            ByteBuffer header = ByteBuffer.allocate(5).putInt(1 + body.length).put(type);
            var unused = channel.writeAndFlush(Unpooled.wrappedBuffer(header.array(), body), channel.voidPromise());
        }
    }

    @Override
    public void handlerAdded(ChannelHandlerContext context) {
        context.channel()
                .config()
                .setWriteBufferWaterMark(new WriteBufferWaterMark(BACKLOG_BYTES_MAX / 2, BACKLOG_BYTES_MAX));
        context.pipeline().addFirst(new LengthFieldBasedFrameDecoder(5 + MESSAGE_BYTES_MAX, 0, 4, 0, 4));
        context.pipeline().addFirst(new IdleStateHandler(SILENCE_SECONDS, 1, 0));
        if (tls != null) {
            context.pipeline().addFirst(new SslHandler(tls));
        }
    }

    @Override
    public void channelActive(ChannelHandlerContext context) throws IOException {
        if (isDialling && tls == null) {
            greet(context);
        }
    }

    @Override
    public void userEventTriggered(ChannelHandlerContext context, Object event) throws IOException {
        if (event instanceof SslHandshakeCompletionEvent handshake && handshake.isSuccess() && isDialling) {
            greet(context);
        } else if (event instanceof IdleStateEvent idle) {
            if (idle.state() == IdleState.WRITER_IDLE) {
                write(HEARTBEAT, new byte[0]);
            } else {
                close(context);
            }
        }
    }

    private void greet(ChannelHandlerContext context) throws IOException {
        int to = Objects.requireNonNull(peer);
        if (isCertified(context, to)) {
            channel = context.channel();
            write(GREETING, ByteBuffer.allocate(8).putInt(id).putInt(to).array());
            waiting.forEach(this::send);
            waiting.clear();
        }
    }

    @Override
    protected void channelRead0(ChannelHandlerContext context, ByteBuf frame) throws IOException {
        if (!context.channel().isOpen()) {
            return; // the decoder still passes on the frames that followed a rejected one
        }
        byte type = frame.isReadable() ? frame.readByte() : 0;
        if (peer == null && type == GREETING && frame.readableBytes() == 8) {
            accept(context, frame.readInt(), frame.readInt());
        } else if (peer == null || channel == null || (type != MESSAGE && type != HEARTBEAT)) {
            reject(context, "does not follow the protocol");
        } else if (type == MESSAGE) {
            listener.received(peer, this, ByteBufUtil.getBytes(frame));
        }
    }

    private void accept(ChannelHandlerContext context, int from, int to) throws IOException {
        if (to != id || from == id) {
            reject(context, "is process " + from + ", and expects process " + to + " at this address");
        } else if (isCertified(context, from)) {
            peer = from;
            channel = context.channel();
            listener.accepted(from, this);
        }
    }

    private boolean isCertified(ChannelHandlerContext context, int process) throws IOException {
        if (tls == null) {
            return true;
        }
        Collection<String> names = Wire.names(tls.getSession());
        boolean isNamed = names.contains("node-" + process);
        if (!isNamed) {
            reject(context, "has a certificate for " + names + ", but needs one for node-" + process);
        }
        return isNamed;
    }

    @Override
    public void exceptionCaught(ChannelHandlerContext context, Throwable cause) {
        if (cause instanceof DecoderException || cause instanceof SSLException) {
            reject(context, "has caused " + Objects.requireNonNullElse(cause.getCause(), cause));
        } else {
            close(context);
        }
    }

    private void reject(ChannelHandlerContext context, String reason) {
        listener.rejected("the peer at " + context.channel().remoteAddress() + " " + reason);
        close(context);
    }

    /** Closes at once. TLS would first try to say goodbye to a peer that may not be reading. */
    private static void close(ChannelHandlerContext context) {
        var unused = context.pipeline().firstContext().close();
    }

    @Override
    public void channelInactive(ChannelHandlerContext context) {
        if (peer != null) {
            listener.closed(peer, this);
        }
    }
}
