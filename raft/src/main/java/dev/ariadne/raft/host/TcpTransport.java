package dev.ariadne.raft.host;

import static com.google.common.base.Preconditions.checkState;
import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.common.util.concurrent.Uninterruptibles;
import dev.ariadne.raft.codec.ByteReader;
import dev.ariadne.raft.codec.CodecException;
import dev.ariadne.raft.codec.MessageCodec;
import dev.ariadne.raft.core.Message;
import dev.ariadne.raft.log.Snapshot;
import dev.ariadne.raft.membership.AddressBook;
import dev.ariadne.raft.membership.Contact;
import dev.ariadne.raft.membership.NodeId;
import dev.ariadne.raft.node.Outbox;
import dev.ariadne.raft.storage.Identity;
import java.io.BufferedInputStream;
import java.io.Closeable;
import java.io.DataInputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.net.ServerSocket;
import java.net.Socket;
import java.time.Duration;
import java.util.Arrays;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;
import org.jetbrains.annotations.ApiStatus.Internal;
import org.jspecify.annotations.Nullable;

/**
 * Sends Raft messages over TCP. Each node connects to every other node and writes only on its outgoing connections, so
 * each pair of nodes has two connections. A connection starts with a handshake in which each side checks the other's
 * identity. After that, {@link MessageCodec} frames flow in one direction. The connection is closed if a frame is
 * corrupt, or if its sender or receiver differs from the handshake. With a TLS {@link Wire}, certificates authenticate
 * both nodes. Both ends close a connection on which the other end has fallen silent.
 *
 * <p>The membership determines which nodes the transport connects to, and which incarnation of each member it accepts;
 * see {@link #members}. A peer that is not a known member is still admitted as a <em>guest</em>, because the local
 * membership may be stale and the peer may be the new leader. The transport connects back to the guest's host, at the
 * port in its handshake, until the guest disconnects or becomes a member. There are at most 16 guests, and an
 * additional one evicts the oldest. A leader with the ID of a member but a different incarnation is also a guest, but
 * the transport accepts from it only the kinds of message that leaders send.
 */
public final class TcpTransport implements Outbox, Closeable {
    private static final int MOVE_QUERY_MILLIS = 500;

    private static final int BUFFER_BYTES = 64 << 10;
    private static final int TOLD_MAX = 100;

    /**
     * The initial buffer size for a frame. The buffer grows only as data arrives, regardless of the declared length.
     */
    private static final int FRAME_BYTES_FIRST = 256 << 10;

    private static final long ACCEPT_AGAIN_NANOS = 100_000_000;

    private final ServerSocket server;
    private final Wire wire;
    private final Map<NodeId, Address> byHand;
    private final Consumer<String> refusals;
    private final FailureListener failures;
    private final Consumer<Thread> starter;

    /**
     * The rejections already reported. Rejected connections are retried often, but each reason is reported once.
     */
    private final Set<String> told = ConcurrentHashMap.newKeySet();

    private final PendingConnections pending = new PendingConnections(PeerLink.HELLO_MILLIS_MAX);
    private final AtomicLong damagedFrames = new AtomicLong();
    private final AtomicLong strangersMessages = new AtomicLong();

    /** The membership; empty while it is unknown. */
    private volatile AddressBook book = AddressBook.EMPTY;

    /** Null until {@link #start}. */
    private volatile @Nullable PeerLinks links;

    /** Null until {@link #start}. The port is released only after this thread has returned from {@code accept}. */
    private volatile @Nullable Thread accepting;

    private volatile boolean closed;

    /**
     * Binds the listening address. Incoming connections wait until {@link #start} is called.
     *
     * @param wire plain TCP or TLS, for both outgoing and incoming connections
     * @param byHand the addresses of some or all peers, used until the membership is known
     * @param refusals receives one line for each new reason why this node rejects a peer or is rejected by one
     * @throws IOException if the address is in use or is not local
     */
    public TcpTransport(
            Address listen, Wire wire, Map<NodeId, Address> byHand, Consumer<String> refusals, FailureListener failures)
            throws IOException {
        this(listen, wire, byHand, refusals, failures, Thread::start);
    }

    /**
     * Like the public constructor, with control over how threads start.
     *
     * @param starter starts the transport's threads, possibly with a delay
     */
    TcpTransport(
            Address listen,
            Wire wire,
            Map<NodeId, Address> byHand,
            Consumer<String> refusals,
            FailureListener failures,
            Consumer<Thread> starter)
            throws IOException {
        this.wire = wire;
        this.byHand = new TreeMap<>(byHand);
        this.refusals = refusals;
        this.failures = failures;
        this.starter = starter;
        server = wire.newServerSocket();
        try {
            server.setReuseAddress(true);
            server.bind(listen.resolve());
        } catch (IOException | RuntimeException e) {
            server.close();
            throw new IOException("cannot listen at " + listen + " for other nodes: " + e.getMessage(), e);
        }
    }

    /** Returns the listening port. */
    public int port() {
        return server.getLocalPort();
    }

    /**
     * Listens for the given time, and returns the address of the first peer that tries to connect to a member with this
     * ID, or null if none does. Call this only before {@link #start}.
     */
    @Internal
    public @Nullable Address awaitCaller(NodeId self, Duration time) throws IOException {
        return new CallerListener(server, wire).await(self, time);
    }

    /**
     * Starts connecting to peers and accepting their connections.
     *
     * @param clientPort this node's client port, which is announced to its peers; 0 if it serves no clients
     */
    public synchronized void start(Identity self, int clientPort, KnownPeers known, Receiver receiver) {
        checkState(links == null, "the transport is already running");
        PeerPolicy policy = new PeerPolicy(self, clientPort, known);
        PeerLinks started = new PeerLinks(policy, wire, port(), this::tell, receiver::disconnected, failures);
        links = started;
        if (book.contacts().isEmpty()) {
            AddressBook first = AddressBook.EMPTY;
            for (Map.Entry<NodeId, Address> peer : byHand.entrySet()) {
                first = first.with(peer.getKey(), new Contact(peer.getValue().toString(), 0));
            }
            started.dial(first);
        } else {
            started.members(book);
        }
        accepting = startThread("accept", () -> accept(policy, started, receiver));
    }

    /**
     * Updates the membership. Once the membership is not empty, the transport connects to the members' addresses
     * instead of the addresses that were passed to the constructor. If a contact has an incarnation, only that
     * incarnation is accepted as the member. If its incarnation is 0, the first node that connects with the ID is
     * accepted until the ID is removed. Changing a contact closes the connections with that ID.
     *
     * <p>Any thread may call this, before or after {@link #start}. It never waits for a peer, but writes to the disk
     * when a member was removed. It does nothing if the address book is unchanged.
     *
     * @param members the address book as of this node's last applied entry. An address that {@link Address#parse}
     *     rejects is reported to {@code refusals}.
     */
    public void members(AddressBook members) {
        if (!members.equals(book)) {
            follow(members);
        }
    }

    private synchronized void follow(AddressBook members) {
        book = members;
        PeerLinks running = links;
        if (running != null) {
            running.members(members);
        }
    }

    /**
     * Sets whether this node is the leader. The handshake includes this flag, because peers accept messages from a
     * leader whose incarnation they do not recognize yet.
     */
    public void leads(boolean now) {
        PeerLinks running = links;
        if (running != null) {
            running.leads(now);
        }
    }

    @Override
    public void send(Message message) {
        PeerLinks running = links;
        if (running != null) {
            running.send(message);
        }
    }

    /** Resets the outgoing connections, which discards the messages that the links and the kernel have queued. */
    @Internal
    public void discardQueued() {
        PeerLinks running = links;
        if (running != null) {
            running.reset();
        }
    }

    /** Returns the client address of a peer, or null if it is unknown. */
    public @Nullable Address clientAddress(NodeId peer) {
        PeerLinks running = links;
        return running == null ? null : running.clientAddress(peer);
    }

    /**
     * Asks each member that reaches this node, but is unreachable itself, for its committed address. A node that has
     * missed the move of its leader could otherwise never acknowledge the entries that contain the move. This method blocks.
     *
     * @param applied the index of this node's own membership
     */
    @Internal
    public void followMoves(long clusterId, long applied) {
        PeerLinks running = links;
        if (running == null) {
            return;
        }
        running.unreachableCallers().forEach((id, announced) -> {
            try {
                Roster roster = Roster.ask(announced, wire, MOVE_QUERY_MILLIS);
                Contact contact = roster.membership().addresses().get(id);
                if (contact != null
                        && roster.from().clusterId() == clusterId
                        && roster.membership().index() >= applied) {
                    running.redirect(id, Address.parse(contact.address()));
                }
            } catch (IOException | IllegalArgumentException e) {
                // The link keeps reporting its own trouble, and the next call asks again.
            }
        });
    }

    /**
     * Connects to each unreachable member at the address of its pending move, if the member responds there. If the
     * leader fails before this node learns that the move is committed, the next election may need the moved member.
     * This method blocks.
     *
     * <p>A working link keeps its address, because a member may run at its old address until the move is committed,
     * and the commit may need that member. A link returns to the address book if its move is no longer pending, or if
     * the new address fails too.
     *
     * @param moves the new contacts from the entries that this node has not applied yet
     */
    @Internal
    public void followPendingMoves(long clusterId, Map<NodeId, Contact> moves) {
        PeerLinks running = links;
        if (running == null) {
            return;
        }
        running.revertProvisionalLinks(moves);
        moves.forEach((id, contact) -> {
            if (running.trouble(id) == null) {
                return;
            }
            try {
                Identity found = Roster.ask(Address.parse(contact.address()), wire, MOVE_QUERY_MILLIS)
                        .from();
                if (found.clusterId() == clusterId
                        && found.nodeId().equals(id)
                        && (contact.incarnation() == 0 || contact.incarnation() == found.incarnation())) {
                    running.redirectProvisionally(id, contact);
                }
            } catch (IOException | IllegalArgumentException e) {
                // The member does not run at the new address yet, and the next call asks again.
            }
        });
    }

    /** Returns a one-line reason why a member is unreachable, or null if it is reachable or no attempt was made yet. */
    public @Nullable String trouble(NodeId peer) {
        PeerLinks running = links;
        return running == null ? null : running.trouble(peer);
    }

    /** Returns the number of frames that were corrupt or not addressed to this node. */
    public long damagedFrames() {
        return damagedFrames.get();
    }

    /**
     * Returns the number of messages dropped because a leader with an unrecognized incarnation sent a kind of message
     * that is not accepted from such a leader.
     */
    public long strangersMessages() {
        return strangersMessages.get();
    }

    /** Returns the number of messages dropped because a send queue was full. */
    public long droppedMessages() {
        PeerLinks running = links;
        return running == null ? 0 : running.dropped();
    }

    @Override
    public void close() {
        closed = true;
        try {
            server.close();
        } catch (IOException e) {
            tell("cannot close the peer port: " + e.getMessage());
        }
        PeerLinks running = links;
        if (running != null) {
            running.close();
        }
        pending.close();
        Thread waiting = accepting;
        if (waiting != null && waiting != Thread.currentThread()) {
            Uninterruptibles.joinUninterruptibly(waiting);
        }
    }

    static void close(@Nullable Socket socket) {
        if (socket == null) {
            return;
        }
        if (socket.getChannel() != null) {
            sayGoodbye(socket);
        }
        try {
            socket.close();
        } catch (IOException e) {
            throw new AssertionError("closing a socket without SO_LINGER cannot fail", e);
        }
    }

    /**
     * Shuts down the output before a close. Closing a channel with unread data resets the connection, and without the
     * shutdown the peer could miss the last data sent to it.
     */
    private static void sayGoodbye(Socket open) {
        try {
            open.shutdownOutput();
        } catch (IOException unconnected) {
            // The socket is not connected, so there is no peer to notify.
        }
    }

    private void tell(String refusal) {
        if (told.size() < TOLD_MAX && told.add(refusal)) {
            refusals.accept(refusal);
        }
    }

    private Thread startThread(String name, Runnable body) {
        Thread thread = new Thread(body, name);
        thread.setDaemon(true);
        thread.setUncaughtExceptionHandler((t, bug) -> failures.failed("transport, " + name + ": " + bug, bug));
        starter.accept(thread);
        return thread;
    }

    private void accept(PeerPolicy policy, PeerLinks peers, Receiver receiver) {
        while (!closed) {
            try {
                Socket socket = server.accept();
                // Register the socket here and not on its own thread. That thread may start late, and a flood of
                // connections could use up all file descriptors in the meantime.
                pending.enter(socket);
                startThread("from-" + socket.getRemoteSocketAddress(), () -> serve(socket, policy, peers, receiver));
            } catch (IOException e) {
                if (!closed) { // for example too many open files, which is transient; the peer will reconnect
                    tell("cannot accept peer connections: " + e.getMessage());
                    LockSupport.parkNanos(ACCEPT_AGAIN_NANOS);
                }
            }
        }
    }

    private void serve(Socket socket, PeerPolicy policy, PeerLinks peers, Receiver receiver) {
        Identity peer = null;
        try {
            socket.setTcpNoDelay(true);
            socket.setSoTimeout(PeerLink.HELLO_MILLIS_MAX);
            Socket talk = secure(socket);
            PeerInput input = new PeerInput(socket, talk);
            DataInputStream in = new DataInputStream(new BufferedInputStream(input, BUFFER_BYTES));
            if (isQuestion(in)) {
                if (answer(talk.getOutputStream(), policy, receiver)) {
                    PromiseQuery.answer(in, talk.getOutputStream(), receiver);
                }
                return;
            }
            peer = receive(socket, talk, in, peers, new ForeignClusterDetector(policy.self(), wire, receiver));
            if (peer != null) {
                pending.leave(socket);
                welcome(talk.getOutputStream(), policy.hello(peer.nodeId(), 0));
                socket.setSoTimeout(0);
                read(input, in, peer, policy.self(), peers.isUnrecognizedLeader(socket), receiver);
            }
        } catch (CodecException e) {
            damagedFrames.incrementAndGet();
        } catch (IOException gone) {
            return; // the peer reconnects if it is still running
        } finally {
            close(socket);
            pending.leave(socket);
            if (peer != null) {
                peers.leave(peer.nodeId(), socket);
            }
        }
    }

    /**
     * Performs the TLS handshake, if any. The caller still closes the raw socket, because closing a TLS socket can
     * block.
     */
    private Socket secure(Socket socket) throws IOException {
        try {
            return wire.accepted(socket);
        } catch (IOException e) {
            tell("the client at " + socket.getInetAddress() + " is not a Raft peer: " + Wire.reason(e));
            throw e;
        }
    }

    /** Whether the peer sent a {@link Roster} request. Consumes input only if it did. */
    private static boolean isQuestion(DataInputStream in) throws IOException, CodecException {
        in.mark(Integer.BYTES);
        byte[] opening = in.readNBytes(Integer.BYTES);
        if (opening.length == Integer.BYTES && new ByteReader(opening).int32("opening") == Roster.QUESTION) {
            return true;
        }
        in.reset();
        return false;
    }

    /** Sends the roster and returns true, or sends a rejection and returns false if the membership is unknown. */
    private static boolean answer(OutputStream out, PeerPolicy policy, Receiver receiver) throws IOException {
        Identity self = policy.self();
        Snapshot membership = receiver.membership();
        if (membership == null) {
            write(out, "node " + self.nodeId() + " does not know its cluster yet");
            return false;
        }
        out.write(new Roster(self, policy.clientPort(), membership).encode());
        return true;
    }

    /** Reads and checks the handshake. Returns the peer's identity, or null if the peer was rejected. */
    private @Nullable Identity receive(
            Socket socket, Socket talk, DataInputStream in, PeerLinks peers, ForeignClusterDetector foreignClusters)
            throws IOException {
        Handshake hello = null;
        String objection;
        try {
            hello = Handshake.decode(in.readNBytes(Handshake.BYTES));
            objection = wire.objection(talk, hello.from().nodeId());
            if (objection == null) {
                objection = foreignClusters.objection(hello, socket, book);
            }
            if (objection == null) {
                objection = peers.arrive(hello, socket);
            }
        } catch (CodecException e) {
            objection = "the client at " + socket.getInetAddress() + " is not a Raft peer: " + e.getMessage();
        }
        if (hello == null || objection != null) {
            refuse(talk.getOutputStream(), String.valueOf(objection));
            return null;
        }
        return hello.from();
    }

    private static void welcome(OutputStream out, Handshake hello) throws IOException {
        out.write(PeerLink.WELCOME);
        out.write(hello.asResponse().encode());
    }

    private void refuse(OutputStream out, String objection) throws IOException {
        tell(objection);
        write(out, objection);
    }

    private static void write(OutputStream out, String objection) throws IOException {
        byte[] reason = objection.getBytes(UTF_8);
        out.write(PeerLink.REFUSED);
        out.write(reason, 0, Math.min(reason.length, PeerLink.REFUSAL_BYTES_MAX));
    }

    private void read(
            PeerInput input,
            DataInputStream in,
            Identity peer,
            Identity self,
            boolean isUnrecognizedLeader,
            Receiver receiver)
            throws IOException, CodecException {
        Runnable onProgress = () -> receiver.receiving(peer);
        while (true) {
            Message message = MessageCodec.decode(self.clusterId(), input.nextFrame(in, onProgress));
            if (!message.from().equals(peer.nodeId()) || !message.to().equals(self.nodeId())) {
                throw new CodecException("a message from " + message.from() + " to " + message.to()
                        + " arrived on the connection from " + peer.nodeId() + " to " + self.nodeId());
            }
            if (isUnrecognizedLeader && !PeerLinks.isOfLeader(message)) {
                strangersMessages.incrementAndGet();
            } else {
                receiver.receive(peer, message);
            }
        }
    }

    /**
     * Reads the next frame. A frame with an excessive declared length is rejected before memory is allocated for it.
     */
    static byte[] readFrame(DataInputStream in) throws IOException, CodecException {
        byte[] prefix = new byte[MessageCodec.PREFIX_BYTES];
        in.readFully(prefix);
        int bytes = MessageCodec.frameBytes(prefix);
        byte[] frame = Arrays.copyOf(prefix, Math.min(bytes, FRAME_BYTES_FIRST));
        in.readFully(frame, prefix.length, frame.length - prefix.length);
        while (frame.length < bytes) {
            int filled = frame.length;
            frame = Arrays.copyOf(frame, Math.min(bytes, 2 * filled));
            in.readFully(frame, filled, frame.length - filled);
        }
        return frame;
    }
}
