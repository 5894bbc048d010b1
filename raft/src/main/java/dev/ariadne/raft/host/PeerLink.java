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
import java.net.SocketException;
import java.nio.ByteBuffer;
import java.util.Objects;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import javax.net.ssl.SSLException;
import org.jspecify.annotations.Nullable;

/**
 * The outgoing connection to one peer, with a send queue and a thread that connects, performs the handshake and drains
 * the queue. Over plain TCP, the sending thread writes as much as it can without blocking and queues only the rest.
 * Messages are dropped if the queue is full or there is no connection, which Raft tolerates.
 *
 * <p>A second thread reads the acknowledgements of the peer's {@link PeerInput}, and closes the connection if they stop. TCP alone would keep the
 * connection for many minutes, and would resume only after a pause about as long as the outage.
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

    /** The time without an acknowledgement after which the link sends a ping. */
    static final int PING_MILLIS = 500;

    /** The number of ping intervals without an acknowledgement after which the link closes its connection. */
    private static final int SILENT_INTERVALS_MAX = 4;

    /** The longest time between two connection attempts. It is shorter than TCP's own delay before it repeats an attempt. */
    private static final int RETRY_MILLIS_MAX = 500;

    private static final long RETRY_MILLIS_MIN = 20;

    /** Some attempts wait longer, so that they can reach a peer with a long round-trip time. */
    private static final int LONG_CONNECT_EVERY = 8;

    private static final int LONG_CONNECT_MILLIS = 2_000;

    /** A handshake that has begun on a new connection. */
    private record PendingHandshake(Socket socket, long start, long roundTripNanos) {}

    private final NodeId peer;
    private final Wire wire;
    private final Address address;

    /** Supplies the handshake for each new connection. */
    private final Supplier<Handshake> hello;

    /** Checks the peer's handshake. Returns a one-line reason to reject the peer, or null. */
    private final Function<Handshake, @Nullable String> admission;

    private final Consumer<String> refusals;
    private final Consumer<NodeId> disconnected;
    private final FailureListener failures;
    private final Thread thread;
    private final ArrayBlockingQueue<Supplier<ByteBuffer>> queue = new ArrayBlockingQueue<>(QUEUE_MESSAGES_MAX);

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

    /** False while the peer runs an older version, whose silence this link cannot detect. */
    private volatile boolean peerAcceptsPings;

    private volatile @Nullable Socket socket;

    private final AtomicReference<@Nullable PendingHandshake> pending = new AtomicReference<>();

    /** Whether a handshake was aborted since the last one succeeded. Two slow nodes must not keep aborting each other's. */
    private volatile boolean hasAborted;

    /** The reason why the last connection attempt failed; null while connected and before the first attempt. */
    private volatile @Nullable String trouble;

    /** The number of messages dropped because the queue was full. */
    private final AtomicLong dropped = new AtomicLong();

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
        this.failures = failures;
        this.thread = newThread("to-" + peer, this::run);
    }

    private Thread newThread(String name, Runnable body) {
        Thread created = new Thread(body, name);
        created.setDaemon(true);
        created.setUncaughtExceptionHandler((t, bug) -> failures.failed("link to node " + peer + ": " + bug, bug));
        return created;
    }

    void start() {
        thread.start();
    }

    /** Sends or queues a message without blocking on the peer. */
    void send(Message message) {
        if (!send(() -> ByteBuffer.wrap(MessageCodec.encode(clusterId, message)), message instanceof SnapshotChunk)) {
            dropped.incrementAndGet();
        }
    }

    /**
     * @param isLarge whether the link's thread should encode the frame, because that would delay the caller
     * @return false if the queue is full
     */
    private synchronized boolean send(Supplier<ByteBuffer> frame, boolean isLarge) {
        PeerOutput open = output;
        if (open == null) {
            return true;
        }
        Supplier<ByteBuffer> rest = frame;
        if (open.isDirect() && unwritten.get() == 0 && !isLarge) {
            ByteBuffer bytes = frame.get();
            open.begin(bytes);
            if (!bytes.hasRemaining()) {
                return true;
            }
            rest = () -> bytes;
        }
        unwritten.incrementAndGet();
        boolean isQueued = queue.offer(rest);
        if (!isQueued) {
            unwritten.decrementAndGet();
        }
        return isQueued;
    }

    private void ping() {
        send(() -> ByteBuffer.wrap(new byte[] {PeerInput.PING}), false);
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
        disconnect(socket);
    }

    /** Resets the current connection without sending its queued data. The link then reconnects. */
    void reset() {
        Socket connection = socket;
        try {
            if (connection != null) {
                connection.setSoLinger(true, 0);
                disconnect(connection);
            }
        } catch (SocketException alreadyClosed) {
            // The link is reconnecting anyway.
        }
    }

    /**
     * Notifies the link that the peer has connected to this node. If an older handshake still gets no response, the peer has
     * probably lost power during it, so the link reconnects without waiting for the handshake's timeout.
     */
    void peerIsRunning() {
        PendingHandshake waiting = pending.get();
        if (waiting == null || hasAborted) {
            return;
        }
        long graceNanos = TimeUnit.MILLISECONDS.toNanos(RETRY_MILLIS_MAX) + 4 * waiting.roundTripNanos();
        long delayNanos = Math.max(graceNanos, waiting.start() + 2 * graceNanos - System.nanoTime());
        CompletableFuture.delayedExecutor(delayNanos, TimeUnit.NANOSECONDS, Runnable::run)
                .execute(() -> {
                    if (pending.compareAndSet(waiting, null)) {
                        hasAborted = true;
                        TcpTransport.close(waiting.socket());
                    }
                });
    }

    private void disconnect(@Nullable Socket connection) {
        TcpTransport.close(connection);
        ping(); // wakes the link's thread, whose write then fails
    }

    /** Waits for the link's thread to end. */
    void join() {
        ThreadJoiner.join(thread);
    }

    private void run() {
        try {
            long backoff = RETRY_MILLIS_MIN;
            for (int attempt = 1; !isClosed(); attempt++) {
                long start = System.nanoTime();
                if (connectAndPump(attempt % LONG_CONNECT_EVERY == 0 ? LONG_CONNECT_MILLIS : RETRY_MILLIS_MAX)) {
                    backoff = RETRY_MILLIS_MIN;
                    disconnected.accept(peer);
                }
                closed.await(
                        TimeUnit.MILLISECONDS.toNanos(backoff) - (System.nanoTime() - start), TimeUnit.NANOSECONDS);
                backoff = Math.min(2 * backoff, RETRY_MILLIS_MAX);
            }
        } catch (InterruptedException e) {
            throw new AssertionError(e);
        }
    }

    private boolean isClosed() {
        return closed.getCount() == 0;
    }

    /** Connects and sends until the connection ends. Returns whether the handshake succeeded. */
    private boolean connectAndPump(int connectMillis) throws InterruptedException {
        boolean welcome = false;
        try (Socket dialled = wire.newSocket()) {
            socket = dialled;
            if (isClosed()) {
                return false; // hangUp ran before it could see this socket
            }
            dialled.setTcpNoDelay(true);
            long start = System.nanoTime();
            dialled.connect(address.resolve(), connectMillis);
            pending.set(new PendingHandshake(dialled, start, System.nanoTime() - start));
            dialled.setSoTimeout(HELLO_MILLIS_MAX);
            Socket talk = wire.dialled(dialled);
            Handshake introduction = hello.get();
            String refusal = introduce(talk, introduction);
            if (refusal == null) {
                pending.set(null);
                hasAborted = false;
                welcome = true;
                trouble = null;
                PeerOutput begun = PeerOutput.on(talk);
                connected(begun, introduction.from().clusterId());
                pump(begun, dialled);
            } else {
                trouble = refusal;
                refusals.accept(refusal);
            }
        } catch (SSLException e) {
            if (pending.get() != null && !isClosed()) {
                String reason = "node " + peer + " at " + address + " cannot be reached securely: " + Wire.reason(e);
                trouble = reason;
                refusals.accept(reason);
            }
        } catch (IOException gone) {
            if (!welcome) {
                unreachable(gone.getMessage() == null ? "it closed the connection" : gone.getMessage());
            }
        } finally {
            pending.set(null);
            connected(null, 0);
        }
        return welcome;
    }

    private void unreachable(String reason) {
        trouble = "node " + peer + " at " + address + " cannot be reached: " + reason;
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
            peerAcceptsPings = welcome.acceptsPings();
            return welcome.from().nodeId().equals(peer)
                    ? admission.apply(welcome)
                    : "the peer at " + address + " is node " + welcome.from().nodeId() + ", not node " + peer;
        } catch (CodecException e) {
            return "the peer at " + address + " is not a node of this version: " + e.getMessage();
        }
    }

    /** Writes queued messages, and flushes when the queue is empty so that consecutive messages share packets. */
    private void pump(PeerOutput out, Socket connection) throws IOException, InterruptedException {
        Thread watcher = newThread("watch-" + peer, () -> watch(out, connection));
        watcher.start();
        try (out;
                connection) {
            while (!isClosed()) {
                for (Supplier<ByteBuffer> frame = queue.take(); frame != null; frame = queue.poll()) {
                    out.write(frame.get());
                    unwritten.decrementAndGet();
                }
                out.flush();
            }
        } finally {
            watcher.join(); // it must not ping the next connection
        }
    }

    /**
     * Reads acknowledgements until the connection ends or the peer falls silent, and then closes the connection. This method counts intervals
     * instead of measuring time, so that it does not mistake a pause of this process for the peer's silence.
     */
    private void watch(PeerOutput out, Socket connection) {
        try {
            int acknowledgements = 0;
            for (int silent = 0; silent < SILENT_INTERVALS_MAX && acknowledgements >= 0; ) {
                if (acknowledgements == 0 && peerAcceptsPings) {
                    ping();
                }
                acknowledgements = out.awaitAcknowledgements();
                silent = acknowledgements == 0 && peerAcceptsPings ? silent + 1 : 0;
            }
            unreachable(
                    acknowledgements < 0
                            ? "it closed the connection"
                            : "it has not responded for " + SILENT_INTERVALS_MAX * PING_MILLIS + " ms");
        } catch (IOException e) {
            unreachable(Objects.requireNonNullElse(e.getMessage(), "the connection was closed"));
        } finally {
            disconnect(connection);
        }
    }
}
