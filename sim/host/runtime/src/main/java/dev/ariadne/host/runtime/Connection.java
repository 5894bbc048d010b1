package dev.ariadne.host.runtime;

import dev.ariadne.host.Host;
import dev.ariadne.host.runtime.Outbox.Chunk;
import dev.ariadne.raft.host.Wire;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.AdaptiveRecvByteBufAllocator;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelHandler;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.WriteBufferWaterMark;
import io.netty.handler.ssl.SslHandler;
import io.netty.handler.ssl.SslHandshakeCompletionEvent;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Collection;
import java.util.Objects;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLException;
import javax.net.ssl.SSLPeerUnverifiedException;
import org.jspecify.annotations.Nullable;

/**
 * One TCP connection between two processes, which carries {@link Frames}. With TLS, each side requires a certificate for the ID of its peer.
 *
 * <p>The connection reads its socket again only after the program has handled the previous read, so TCP slows down a fast sender. It still sends
 * heartbeats during such a pause. Timeouts count {@linkplain #tick ticks} instead of time, so a process never blames a peer for its own stall.
 */
final class Connection extends Dispatcher.Source {
    /** A connection ends after this silence. After a partition, a new connection works sooner than TCP's retransmissions would. */
    static final int SILENCE_SECONDS = 5;

    /** A transfer is stalled if it moves less than {@link SharedSpace#SMALL_BYTES} in each of this many seconds. */
    static final int STALL_SECONDS = 2;

    /** A larger read saves system calls, but each paused connection keeps one read in memory. */
    private static final int READ_BYTES_MAX = 32 << 10;

    interface Listener {
        /** Returns the outbox for a peer that has greeted, or null if the process has too many clients. */
        @Nullable
        Outbox accepted(int peer, Connection connection);

        /** Reports the first frame from a peer that this process has dialled. */
        void confirmed(int peer);

        /** @param peer null if an accepted connection has ended before its greeting */
        void closed(@Nullable Integer peer, Connection connection, String reason);
    }

    /** The parts of a process that all its connections use. */
    record Context(int id, Wire wire, Dispatcher dispatcher, Delivery delivery, TransportLog log, Listener listener) {}

    private enum State {
        /** The peer is not verified yet, so messages wait. */
        OPENING,
        OPEN,
        CLOSED
    }

    private final Context context;
    private final boolean isDialling;
    private final FrameReader reader = new FrameReader();
    private final Runnable flush = this::flush;
    private Outbox outbox = new Outbox(null);
    private State state = State.OPENING;
    private boolean isConfirmed;
    private boolean isFlushRequested;
    private boolean isWriting;

    /** Null until an accepted connection has had its greeting. */
    private @Nullable Integer peer;

    // These fields are null until there is a socket.
    private @Nullable Channel channel;
    private @Nullable SSLEngine tls;

    /** The memory that is reserved for the message that is arriving. */
    private int reservedBytes;

    private boolean isWaitingForSpace;

    // The progress since the last tick.
    private long readBytes;
    private long writtenBytes;

    // The numbers of consecutive ticks in each condition.
    private int silentTicks;
    private int waitingTicks;
    private int slowReadTicks;
    private int slowWriteTicks;

    private Connection(Context context, @Nullable Integer peer) {
        this.context = context;
        this.peer = peer;
        isDialling = peer != null;
        isConfirmed = !isDialling;
    }

    static Connection dialled(Context context, int peer) {
        return new Connection(context, peer);
    }

    static Connection accepted(Context context) {
        return new Connection(context, null);
    }

    /** Returns the handler for the pipeline of this connection's socket. */
    ChannelHandler newHandler() {
        return new SocketEvents();
    }

    /** Copies the message, which is written at the end of the turn. Returns false if the backlog is full. */
    boolean trySend(byte[] message) {
        boolean isAdded = outbox.tryAdd(message);
        requestFlush();
        return isAdded;
    }

    private void requestFlush() {
        if (!isFlushRequested) {
            isFlushRequested = true;
            context.dispatcher().flushLater(flush);
        }
    }

    /** Passes one chunk at a time to Netty, so that the backlog stays in the outbox, where it is counted. */
    private void flush() {
        isFlushRequested = false;
        while (state == State.OPEN && !isWriting) {
            Chunk chunk = outbox.poll();
            if (chunk == null) {
                return;
            }
            isWriting = true;
            ChannelFuture write =
                    channel().writeAndFlush(Unpooled.wrappedBuffer(chunk.bytes.array(), 0, chunk.bytes.position()));
            if (write.isDone()) {
                endWrite(chunk, write);
            } else {
                write.addListener(done -> {
                    endWrite(chunk, write);
                    requestFlush();
                });
            }
        }
    }

    private void endWrite(Chunk chunk, ChannelFuture write) {
        isWriting = false;
        if (!write.isSuccess()) {
            close(describe(write.cause()));
        } else if (state == State.OPEN) {
            writtenBytes += chunk.bytes.position();
            outbox.written(chunk);
        }
    }

    @Override
    boolean runNext() {
        if (state == State.CLOSED) {
            return false;
        } else if (!reader.readHeader()) {
            return awaitBytes();
        } else if (!isLegal(reader.type(), reader.length())) {
            reject("does not follow the protocol");
            return false;
        } else if (!isConfirmed) {
            isConfirmed = true;
            context.listener().confirmed(peer());
        }
        if (reader.type() == Frames.MESSAGE) {
            return readMessage();
        }
        byte[] body = reader.readBody();
        if (body == null) {
            return awaitBytes();
        } else if (reader.type() == Frames.GREETING) {
            ByteBuffer ids = ByteBuffer.wrap(body);
            accept(ids.getInt(), ids.getInt());
        }
        return true;
    }

    private boolean isLegal(byte type, int length) {
        if (state == State.OPENING) {
            return !isDialling && type == Frames.GREETING && length == Frames.GREETING_BYTES;
        }
        return type == Frames.MESSAGE
                ? length >= 0 && length <= Host.MESSAGE_BYTES_MAX
                : type == Frames.HEARTBEAT && length == 0;
    }

    private boolean readMessage() {
        Delivery delivery = context.delivery();
        isWaitingForSpace = false;
        if (delivery.pauses(this)) {
            slowReadTicks = 0;
            return false;
        } else if (reservedBytes == 0 && reader.length() > SharedSpace.SMALL_BYTES && !reader.hasBody()) {
            if (!reserve()) {
                return !isWaitingForSpace;
            }
        }
        byte[] message = reader.readBody();
        if (message == null) {
            return awaitBytes();
        }
        delivery.deliver(peer(), message);
        if (reservedBytes == 0) {
            return true;
        }
        releaseReservation();
        context.dispatcher().wake(this); // the connections that have waited for the space come first
        return false;
    }

    /** Reserves memory for the current message. After a long wait, drops the message instead, so that the smaller ones behind it can pass. */
    private boolean reserve() {
        if (context.delivery().tryReserve(this, reader.length())) {
            reservedBytes = reader.length();
            slowReadTicks = 0;
        } else if (waitingTicks < SILENCE_SECONDS) {
            isWaitingForSpace = true;
            return false;
        } else {
            reader.skipBody();
            context.log().dropped(1, peer(), "too many large messages were arriving at once");
        }
        waitingTicks = 0;
        return reservedBytes > 0;
    }

    private void releaseReservation() {
        context.delivery().release(reservedBytes);
        reservedBytes = 0;
    }

    private boolean awaitBytes() {
        channel().config().setAutoRead(true);
        return false;
    }

    private void greet() {
        if (isCertified(peer())) {
            state = State.OPEN;
            ByteBuffer ids = ByteBuffer.allocate(Frames.GREETING_BYTES);
            outbox.addFirst(
                    Frames.GREETING, ids.putInt(context.id()).putInt(peer()).array());
            requestFlush();
        }
    }

    private void accept(int from, int to) {
        if (to != context.id() || from == context.id()) {
            reject("is process " + from + ", and expects process " + to + " at this address");
        } else if (isCertified(from)) {
            Outbox granted = context.listener().accepted(from, this);
            if (granted == null) {
                reject("is one client too many");
                return;
            }
            peer = from;
            outbox = granted;
            state = State.OPEN;
            sendHeartbeat(); // confirms the connection
        }
    }

    private boolean isCertified(int process) {
        try {
            Collection<String> names = tls == null ? null : Wire.names(tls.getSession());
            if (names == null || names.contains("node-" + process)) {
                return true;
            }
            reject("has a certificate for " + names + ", but needs one for node-" + process);
        } catch (SSLPeerUnverifiedException e) {
            reject("has no usable certificate: " + e.getMessage());
        }
        return false;
    }

    private void sendHeartbeat() {
        outbox.addFirst(Frames.HEARTBEAT, new byte[0]);
        requestFlush();
    }

    /** Is called once a second. */
    void tick() {
        if (channel == null || !channel.isActive()) {
            return; // connecting has its own timeout
        }
        boolean isReading = channel.config().isAutoRead();
        silentTicks += isReading || state == State.OPENING ? 1 : 0;
        waitingTicks += isWaitingForSpace ? 1 : 0;
        slowReadTicks = isReading && readBytes < SharedSpace.SMALL_BYTES ? slowReadTicks + 1 : 0;
        slowWriteTicks = isWriting && writtenBytes < SharedSpace.SMALL_BYTES ? slowWriteTicks + 1 : 0;
        readBytes = 0;
        writtenBytes = 0;
        if (silentTicks > SILENCE_SECONDS) {
            close("it has not responded for " + SILENCE_SECONDS + " s");
        } else if (slowReadTicks >= STALL_SECONDS
                && reservedBytes > 0
                && context.delivery().isSpaceScarce()) {
            reject("has stalled in a large message, while other messages need the memory");
        } else if (slowWriteTicks >= STALL_SECONDS && outbox.occupiesScarceSpace()) {
            reject("does not read its messages, while other clients need the memory");
        } else if (state == State.OPEN && outbox.bytes() == 0) {
            sendHeartbeat();
        }
    }

    /** Closes the connection with a warning. The reason completes a sentence whose subject is the peer. */
    void reject(String reason) {
        if (state != State.CLOSED) {
            context.log().rejected("the peer at " + channel().remoteAddress() + " " + reason);
            close("it " + reason);
        }
    }

    /** Closes the connection, and drops the messages that wait for it. Further calls have no effect. */
    void close(String reason) {
        if (state == State.CLOSED) {
            return;
        }
        state = State.CLOSED;
        reader.close();
        context.delivery().remove(this);
        if (reservedBytes > 0) {
            releaseReservation();
        }
        int lost = outbox.close();
        if (lost > 0) {
            context.log().dropped(lost, peer(), "the peer was unreachable");
        }
        ChannelHandlerContext first =
                channel == null ? null : channel.pipeline().firstContext();
        if (first != null) {
            var unused = first.close(); // bypasses TLS, which would say goodbye to a peer that may not be reading
        }
        context.listener().closed(peer, this, reason);
    }

    static String describe(Throwable error) {
        return Objects.requireNonNullElse(error.getMessage(), "the connection was closed");
    }

    private int peer() {
        return Objects.requireNonNull(peer);
    }

    private Channel channel() {
        return Objects.requireNonNull(channel);
    }

    private final class SocketEvents extends ChannelInboundHandlerAdapter {
        @Override
        public void handlerAdded(ChannelHandlerContext handler) {
            channel = handler.channel();
            channel.config()
                    .setRecvByteBufAllocator(new AdaptiveRecvByteBufAllocator(512, 2048, READ_BYTES_MAX))
                    .setWriteBufferWaterMark(new WriteBufferWaterMark(0, 4 * Outbox.CHUNK_BYTES));
            tls = context.wire().newEngine(isDialling);
            if (tls != null) {
                handler.pipeline().addFirst(new SslHandler(tls));
            }
        }

        @Override
        public void channelActive(ChannelHandlerContext handler) {
            if (isDialling && tls == null && state == State.OPENING) {
                greet();
            }
        }

        @Override
        public void userEventTriggered(ChannelHandlerContext handler, Object event) {
            boolean isSecured = event instanceof SslHandshakeCompletionEvent handshake && handshake.isSuccess();
            if (isSecured && isDialling && state == State.OPENING) {
                greet();
            }
        }

        @Override
        public void channelRead(ChannelHandlerContext handler, Object message) {
            ByteBuf bytes = (ByteBuf) message;
            if (state == State.CLOSED) {
                bytes.release();
                return;
            }
            readBytes += bytes.readableBytes();
            reader.add(handler.alloc(), bytes);
            handler.channel().config().setAutoRead(false);
            context.dispatcher().wake(Connection.this);
        }

        /** Any byte shows that the peer is alive, even if it completes no frame or TLS record. It does not extend the time for the greeting. */
        @Override
        public void channelReadComplete(ChannelHandlerContext handler) {
            if (state == State.OPEN) {
                silentTicks = 0;
            }
        }

        /** Only the responses of TLS itself can exceed the limit of Netty's buffer, because it gets one chunk at a time. */
        @Override
        public void channelWritabilityChanged(ChannelHandlerContext handler) {
            if (handler.channel().isActive() && !handler.channel().isWritable()) {
                reject("does not read the responses to its TLS requests");
            }
        }

        @Override
        public void exceptionCaught(ChannelHandlerContext handler, Throwable cause) {
            if (cause instanceof IOException && !(cause instanceof SSLException)) {
                close(describe(cause));
            } else {
                reject("has caused " + Objects.requireNonNullElse(cause.getCause(), cause));
            }
        }

        @Override
        public void channelInactive(ChannelHandlerContext handler) {
            close("the connection was closed");
        }
    }
}
