package dev.ariadne.raft.host;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.ariadne.raft.codec.CodecException;
import dev.ariadne.raft.codec.MessageCodec;
import dev.ariadne.raft.core.Message;
import dev.ariadne.raft.core.Message.SnapshotChunk;
import dev.ariadne.raft.membership.NodeId;
import java.io.DataInputStream;
import java.io.IOException;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import javax.net.ssl.SSLException;
import org.jspecify.annotations.Nullable;

/**
 * The outgoing connection to one peer, with a send queue and a thread that connects, performs the handshake and drains
 * the queue. Over plain TCP, the sending thread writes as much as it can without blocking and queues only the rest.
 * Messages are dropped if the queue is full or there is no connection, which Raft tolerates.
 */
final class PeerLink {
    /**
     * The first byte of a handshake response. It is followed by the peer's {@link Handshake} or by the reason for a
     * rejection.
     */
    static final int WELCOME = 1;

    static final int REFUSED = 0;
    static final int REFUSAL_BYTES_MAX = 1024;

    static final int HELLO_MILLIS_MAX = 5_000;

    private static final int QUEUE_MESSAGES_MAX = 1024;
    private static final int CONNECT_MILLIS_MAX = 2_000;
    private static final long BACKOFF_MILLIS_MIN = 20;
    private static final long BACKOFF_MILLIS_MAX = 1_000;

    /**
     * The interval at which an idle link checks that its peer is still connected. Without the check, the next message
     * could be lost on a dead connection, and that message may be a vote request.
     */
    private static final long IDLE_MILLIS = 100;

    private final NodeId peer;
    private final Wire wire;
    private final Address address;

    /** Supplies the handshake for each new connection. */
    private final Supplier<Handshake> hello;

    /** Checks the peer's handshake. Returns a one-line reason to reject the peer, or null. */
    private final Function<Handshake, @Nullable String> admission;

    private final Consumer<String> refusals;
    private final Consumer<NodeId> disconnected;
    private final Thread thread;
    private final ArrayBlockingQueue<Outgoing> queue = new ArrayBlockingQueue<>(QUEUE_MESSAGES_MAX);

    /** The number of queued messages that are not completely written yet. Later messages must queue behind them. */
    private final AtomicInteger unwritten = new AtomicInteger();

    private final CountDownLatch closed = new CountDownLatch(1);

    /**
     * The output of the current connection. It is null while there is no connection, and messages are then dropped
     * instead of queued. Guarded by this object's monitor.
     */
    private @Nullable PeerOutput output;

    /** The cluster ID of both ends of {@link #output}. */
    private long clusterId;

    private volatile @Nullable Socket socket;

    /** The reason why the last connection attempt failed; null while connected and before the first attempt. */
    private volatile @Nullable String trouble;

    /** The number of messages dropped because the queue was full. */
    private final AtomicLong dropped = new AtomicLong();

    /**
     * A message in the send queue.
     *
     * @param rest the rest of the frame if part of it has been written already, otherwise null
     */
    private record Outgoing(Message message, @Nullable ByteBuffer rest) {}

    PeerLink(
            NodeId peer,
            Wire wire,
            Supplier<Handshake> hello,
            Address address,
            Function<Handshake, @Nullable String> admission,
            Consumer<String> refusals,
            Consumer<NodeId> disconnected,
            FailureListener failures) {
        this.peer = peer;
        this.wire = wire;
        this.address = address;
        this.hello = hello;
        this.admission = admission;
        this.refusals = refusals;
        this.disconnected = disconnected;
        this.thread = new Thread(this::run, "to-" + peer);
        thread.setDaemon(true);
        thread.setUncaughtExceptionHandler((t, bug) -> failures.failed("link to node " + peer + ": " + bug, bug));
    }

    void start() {
        thread.start();
    }

    /** Sends or queues a message without blocking on the peer. */
    synchronized void send(Message message) {
        PeerOutput open = output;
        if (open == null) {
            return;
        }
        ByteBuffer rest = null;
        if (open.isDirect() && unwritten.get() == 0 && !(message instanceof SnapshotChunk)) {
            rest = frame(message);
            open.begin(rest);
            if (!rest.hasRemaining()) {
                return;
            }
        }
        unwritten.incrementAndGet();
        if (!queue.offer(new Outgoing(message, rest))) {
            unwritten.decrementAndGet();
            dropped.incrementAndGet();
        }
    }

    private ByteBuffer frame(Message message) {
        return ByteBuffer.wrap(MessageCodec.encode(clusterId, message));
    }

    /** Switches to a new connection, or to none. Called on the link's thread while it is not writing. */
    private synchronized void connected(@Nullable PeerOutput begun, long cluster) {
        output = begun;
        clusterId = cluster;
        queue.clear();
        unwritten.set(0);
    }

    long dropped() {
        return dropped.get();
    }

    Address address() {
        return address;
    }

    /** Returns a one-line reason why the peer is unreachable, or null if it is reachable or no attempt was made yet. */
    @Nullable
    String trouble() {
        return trouble;
    }

    /** Closes the link without waiting for its thread. */
    void hangUp() {
        closed.countDown();
        TcpTransport.close(socket);
    }

    /** Waits for the link's thread to end. */
    void join() {
        ThreadJoiner.join(thread);
    }

    private void run() {
        try {
            for (long backoff = BACKOFF_MILLIS_MIN; !isClosed(); backoff = Math.min(2 * backoff, BACKOFF_MILLIS_MAX)) {
                if (connectAndPump()) {
                    backoff = BACKOFF_MILLIS_MIN;
                    disconnected.accept(peer);
                }
                closed.await(backoff, TimeUnit.MILLISECONDS);
            }
        } catch (InterruptedException e) {
            throw new AssertionError(e);
        }
    }

    private boolean isClosed() {
        return closed.getCount() == 0;
    }

    /** Connects and sends until the connection ends. Returns whether the handshake succeeded. */
    private boolean connectAndPump() throws InterruptedException {
        boolean welcome = false;
        try (Socket dialled = wire.newSocket()) {
            socket = dialled;
            dialled.setTcpNoDelay(true);
            dialled.connect(address.resolve(), CONNECT_MILLIS_MAX);
            dialled.setSoTimeout(HELLO_MILLIS_MAX);
            Socket talk = wire.dialled(dialled);
            Handshake introduction = hello.get();
            String refusal = introduce(talk, introduction);
            if (refusal == null) {
                welcome = true;
                trouble = null;
                PeerOutput begun = PeerOutput.on(talk);
                connected(begun, introduction.from().clusterId());
                pump(begun);
            } else {
                trouble = refusal;
                refusals.accept(refusal);
            }
        } catch (SSLException e) {
            if (!welcome && !isClosed()) {
                String reason = "node " + peer + " at " + address + " cannot be reached securely: " + Wire.reason(e);
                trouble = reason;
                refusals.accept(reason);
            }
        } catch (IOException gone) {
            trouble = "node " + peer + " at " + address + " cannot be reached: "
                    + (gone.getMessage() == null ? "it closed the connection" : gone.getMessage());
            return welcome;
        } finally {
            connected(null, 0);
        }
        return welcome;
    }

    private @Nullable String introduce(Socket talk, Handshake introduction) throws IOException {
        String objection = wire.objection(talk, peer);
        if (objection != null) {
            return "at " + address + ": " + objection;
        }
        talk.getOutputStream().write(introduction.encode());
        DataInputStream in = new DataInputStream(talk.getInputStream());
        int answer = in.readUnsignedByte();
        if (answer == REFUSED) {
            byte[] reason = in.readNBytes(REFUSAL_BYTES_MAX);
            return "node " + peer + " at " + address + " rejected the connection: " + new String(reason, UTF_8);
        }
        try {
            Handshake welcome = Handshake.decode(in.readNBytes(Handshake.BYTES));
            return welcome.from().nodeId().equals(peer)
                    ? admission.apply(welcome)
                    : "the peer at " + address + " is node " + welcome.from().nodeId() + ", not node " + peer;
        } catch (CodecException e) {
            return "the peer at " + address + " is not a node of this version: " + e.getMessage();
        }
    }

    /** Writes queued messages, and flushes when the queue is empty so that consecutive messages share packets. */
    private void pump(PeerOutput out) throws IOException, InterruptedException {
        while (!isClosed()) {
            Outgoing outgoing = queue.poll(IDLE_MILLIS, TimeUnit.MILLISECONDS);
            if (outgoing == null) {
                out.checkAlive();
                continue;
            }
            for (; outgoing != null; outgoing = queue.poll()) {
                out.write(outgoing.rest == null ? frame(outgoing.message) : outgoing.rest);
                unwritten.decrementAndGet();
            }
            out.flush();
        }
    }
}
