package dev.ariadne.kvstore.host;

import dev.ariadne.kvstore.command.Administration;
import dev.ariadne.kvstore.command.KvRequest;
import dev.ariadne.kvstore.host.MembershipMonitor.ClusterView;
import dev.ariadne.kvstore.internal.http.ApiServer;
import dev.ariadne.kvstore.internal.http.HttpApi;
import dev.ariadne.kvstore.internal.metrics.NodeMetrics;
import dev.ariadne.kvstore.server.KvServer;
import dev.ariadne.raft.core.Message;
import dev.ariadne.raft.core.RaftEvent;
import dev.ariadne.raft.host.Address;
import dev.ariadne.raft.host.CommittedMark;
import dev.ariadne.raft.host.KnownPeers;
import dev.ariadne.raft.host.MeasuredDisk;
import dev.ariadne.raft.host.NodeLoop;
import dev.ariadne.raft.host.PromiseNote;
import dev.ariadne.raft.host.Receiver;
import dev.ariadne.raft.host.TcpTransport;
import dev.ariadne.raft.host.ThreadWorkers;
import dev.ariadne.raft.host.Wire;
import dev.ariadne.raft.log.Snapshot;
import dev.ariadne.raft.membership.AddressBook;
import dev.ariadne.raft.membership.NodeId;
import dev.ariadne.raft.node.Promised;
import dev.ariadne.raft.node.RaftNode;
import dev.ariadne.raft.node.StateMachine;
import dev.ariadne.raft.storage.FileDisk;
import dev.ariadne.raft.storage.FileErrors;
import dev.ariadne.raft.storage.Identity;
import java.io.Closeable;
import java.io.IOException;
import java.security.SecureRandom;
import java.util.ArrayDeque;
import java.util.Comparator;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * A running node of the store: a {@link KvServer} with its data directory, node loop, peer transport and HTTP server.
 */
public final class KvNode implements Closeable {
    /**
     * How long a graceful shutdown waits for in-flight requests. Watches that would wait longer are ended after this
     * time.
     */
    private static final long DRAIN_MILLIS = 3_000;

    private static final long TRANSFER_PAUSE_NANOS = 10_000_000;

    private final KvNodeConfig config;
    private final NodeLoop loop;
    private final TcpTransport transport;

    /** Passes messages on to {@link #transport}. Used only on the node loop. */
    private final CoalescingOutbox outbox;

    /** Passes messages on to {@link #outbox}. Used only on the node loop. */
    private final PacingOutbox pacing;

    private final ApiServer http;
    private final NodeMetrics metrics = new NodeMetrics();
    private final NodeLog log;
    private final LoopQueries queries;

    /** Used only on the node loop. */
    private final OutageDetector outages;

    private final CommittedMark committed;

    private final PromiseNote promises;

    /** Reports problems to the operator, once for each reason. */
    private final Consumer<String> refusals;

    /** The members that this leader ignores because their logs contradict its own. Used only on the node loop. */
    private Map<NodeId, String> contradicting = Map.of();

    /** Used only on the node loop. */
    private final KvServer server;

    /** Used only on the node loop. */
    private final NodeView view;

    /** The members known to this node; initially empty. Written only on the node loop. */
    private volatile AddressBook members = AddressBook.EMPTY;

    /**
     * The nodes that may be the leader. These are all members, or only this node if it does not know any members yet.
     */
    private volatile List<NodeId> candidates;

    /** The index of the newest snapshot that has been logged and counted. Used only on the node loop. */
    private long snapshotIndex;

    /** The resources to close, in reverse order of opening. Guarded by {@code this}. */
    private final Deque<Closeable> open;

    /**
     * Starts a node and returns when it is accepting requests.
     *
     * <p>An empty or missing data directory is formatted, which gives the node a new incarnation. Peers that have met
     * another incarnation with the same ID will reject the node. A node that joins a cluster has registered its
     * incarnation by the time this method returns.
     *
     * @throws IllegalArgumentException if the directory is empty, and the node is neither an initial member nor
     *     configured to join
     * @throws IOException with a one-line message if the directory or an address cannot be used, or if the node cannot
     *     join
     */
    public static KvNode start(KvNodeConfig config, NodeListener listener) throws IOException {
        return start(config, listener, System::nanoTime);
    }

    /**
     * Starts a node that uses the given clock for its ticks and leases.
     *
     * @param clock returns monotonic nanoseconds
     */
    public static KvNode start(KvNodeConfig config, NodeListener listener, LongSupplier clock) throws IOException {
        Deque<Closeable> open = new ArrayDeque<>();
        try {
            return new KvNode(config, listener, clock, open);
        } catch (IOException | RuntimeException e) {
            closeAll(open);
            throw e;
        }
    }

    private KvNode(KvNodeConfig config, NodeListener listener, LongSupplier clock, Deque<Closeable> open)
            throws IOException {
        this.open = open;
        this.config = config;
        config.security().requireFor(config.listen(), config.clients());
        NodeDisk.requirePlace(config);
        Wire wire = config.security().wire();
        log = new NodeLog(config.id());
        refusals = line -> {
            log.refused(line);
            listener.refused(line);
        };
        loop = new NodeLoop("node-" + config.id(), listener, clock);
        ThreadWorkers workers = new ThreadWorkers(loop, config.pollNanos());
        transport = new TcpTransport(config.listen(), wire, Map.of(), refusals, loop::fail);
        outbox = new CoalescingOutbox(transport);
        pacing = new PacingOutbox(outbox, loop::now);
        open.push(transport);
        http = new ApiServer(
                config.clients(),
                config.http().forConnections(),
                config.security().forServerAt(config.clients()),
                config.pollNanos(),
                refusals);
        open.push(http);
        NodeDisk disk = NodeDisk.open(config);
        open.push(disk);
        KnownPeers known = KnownPeers.open(config.data());
        disk.formatIfNew(known);
        open.push(workers);
        server = new KvServer(config.server(), machine -> disk.recover(files -> replica(files, workers, machine)));
        view = new NodeView(server, transport, loop);
        queries = new LoopQueries(loop);
        outages = new OutageDetector(log, config.raft(), transport::trouble);
        Identity self = server.node().identity();
        snapshotIndex = server.node().snapshotIndex();
        server.flush(); // applies the entries known to be committed, which restores the membership
        AddressBook found = server.node().status().last().index() == 0
                ? new ClusterJoin(config).introduce(self)
                : server.node().addresses();
        disk.requireOurs(found);
        disk.requireWhole(server.node());
        disk.requireLiving(server.node(), found);
        promises = new PromiseNote(config.data());
        server.node().recall(promises.read(self.clusterId()));
        committed = CommittedMark.open(config.data(), self);
        open.push(this::closeMark);
        disk.unexpected(found).forEach(refusals);
        candidates = List.of(config.nodeId());
        follow(found);
        NodeBackend backend = new NodeBackend(
                config.nodeId(),
                loop,
                server,
                view,
                config.http(),
                http.loops(),
                () -> candidates,
                new PeerCalls(
                        http.loops(),
                        transport::clientAddress,
                        config.security().accessTo(transport::clientAddress),
                        refusals));
        open.push(backend);
        open.push(loop);
        loop.start(new LoopAdapter(backend));
        transport.start(self, http.port(), known, new PeerReceiver());
        http.start(new HttpApi(backend, metrics));
        MembershipMonitor monitor = new MembershipMonitor(
                self,
                wire,
                this::standing,
                operation -> LoopQueries.await(backend.execute(operation)),
                listener::removed,
                loop::fail);
        open.push(monitor);
        monitor.start();
        log.started(self, clients(), config.listen(), config.data());
    }

    /**
     * Persists the commit mark and the peers' acknowledgements, and returns the node's view of the cluster. The
     * {@link MembershipMonitor} thread calls this periodically.
     */
    private @Nullable ClusterView standing() {
        Long durable = queries.await(now -> server.node().durableCommit());
        if (durable != null) {
            mark(durable);
        }
        Map<Identity, Promised> heard = queries.await(now -> server.node().promises());
        if (heard != null) {
            note(heard);
        }
        return queries.await(now -> new ClusterView(view.leader(), view.membership()));
    }

    /** Persists the commit index. A failure loses no data; it only weakens the detection of a truncated log. */
    private void mark(long durable) {
        try {
            committed.write(durable);
        } catch (IOException e) {
            log.refused("cannot record the commit index: " + FileErrors.line(e));
        }
    }

    /**
     * Persists the peers' acknowledgements. A failure loses no data; it only weakens the detection of rolled-back
     * disks.
     */
    private void note(Map<Identity, Promised> heard) {
        try {
            promises.write(heard);
        } catch (IOException e) {
            log.refused("cannot record the state that peers have acknowledged: " + FileErrors.line(e));
        }
    }

    /** Persists the commit index and the peers' acknowledgements one last time. The node loop must have stopped. */
    private void closeMark() throws IOException {
        mark(server.node().durableCommit());
        committed.close();
        note(server.node().promises());
    }

    private void follow(AddressBook found) {
        members = found;
        if (!found.contacts().isEmpty()) {
            candidates = List.copyOf(found.contacts().keySet());
        }
        transport.members(found);
    }

    /** Returns the address at which the node serves clients. */
    public Address clients() {
        return new Address(config.clients().host(), http.port());
    }

    /** Returns the client address as an {@code http} or {@code https} URL. */
    public String url() {
        return (config.security().clients() == null ? "http://" : "https://") + clients();
    }

    /**
     * Shuts the node down gracefully. The node stops accepting connections, transfers leadership, waits for in-flight
     * requests, and closes. A step that does not finish in time is abandoned.
     */
    public void shutdown() throws IOException {
        log.stopping();
        http.stopAccepting();
        transferLeadership();
        http.drain(DRAIN_MILLIS);
        close();
    }

    /** Tries to transfer leadership, for at most two election timeouts. */
    private void transferLeadership() {
        long start = System.nanoTime();
        long timeout = 2L * config.raft().electionTicks() * config.raft().tickNanos();
        boolean asked = false;
        while (System.nanoTime() - start < timeout) {
            Boolean leads = queries.await(now -> startLeadershipTransfer(now));
            if (leads == null || !leads) {
                if (asked) {
                    log.handedOver(true);
                }
                return;
            }
            asked = true;
            LockSupport.parkNanos(TRANSFER_PAUSE_NANOS);
        }
        log.handedOver(false);
    }

    /** If this node is the leader, starts a transfer to the most up-to-date active voter. Returns whether it did. */
    private boolean startLeadershipTransfer(long now) {
        RaftNode node = server.node();
        Optional<NodeId> successor = node.status().progress().entrySet().stream()
                .filter(peer -> !peer.getKey().equals(config.nodeId())
                        && peer.getValue().active()
                        && node.configuration().isVoter(peer.getKey()))
                .max(Comparator.comparingLong(peer -> peer.getValue().match()))
                .map(Map.Entry::getKey);
        successor.ifPresent(to -> server.request(
                now, new KvRequest(NodeBackend.NOBODY, new Administration.TransferLeadership(to)), reply -> {}));
        return node.isLeader() && successor.isPresent();
    }

    /** Stops the node immediately, without transferring leadership. */
    @Override
    public synchronized void close() throws IOException {
        closeAll(open);
    }

    private static void closeAll(Deque<Closeable> open) throws IOException {
        while (!open.isEmpty()) {
            open.pop().close();
        }
    }

    private RaftNode replica(FileDisk disk, ThreadWorkers workers, StateMachine machine) throws IOException {
        SplittableRandom random = new SplittableRandom(new SecureRandom().nextLong());
        MeasuredDisk measured = new MeasuredDisk(disk, this::synced);
        return new RaftNode(config.raft(), loop.now(), measured, workers, pacing, machine, random, this::happened);
    }

    /** Called on the node loop. */
    private void happened(RaftEvent event) {
        metrics.happened(event);
        log.happened(event);
        if (event instanceof RaftEvent.Restored restored) {
            snapshotIndex = restored.snapshot().index();
        }
    }

    /** Called on the storage worker's thread. */
    private void synced(long nanos) {
        metrics.synced(nanos);
        log.synced(nanos);
    }

    /** Adapts the server to the node loop. */
    private final class LoopAdapter implements NodeLoop.Node {
        private final NodeBackend backend;

        LoopAdapter(NodeBackend backend) {
            this.backend = backend;
        }

        @Override
        public boolean mayChangeThreads() {
            return true;
        }

        @Override
        public void wake(long now) {
            long tick = server.nextWake();
            server.wake(now);
            if (server.nextWake() != tick) {
                server.node().promise();
            }
            outbox.wake(now);
            if (outages.isDue(now)) {
                outages.look(now, server.node().status());
            }
        }

        @Override
        public long nextWake() {
            return Math.min(server.nextWake(), Math.min(pacing.nextWake(), outbox.nextWake()));
        }

        @Override
        public void flush() {
            server.flush();
            pacing.follow(
                    server.node().id(), server.node().term(), server.node().configuration());
            pacing.flush();
            outbox.flush(loop.now());
            backend.deliver();
            AddressBook found = server.node().addresses();
            if (!found.equals(members) && !found.contacts().isEmpty()) {
                follow(found);
            }
            transport.leads(server.node().isLeader());
            log.diskIsFull(server.node().isDiskFull());
            reportContradicting(server.node().contradicting());
            if (server.node().snapshotIndex() > snapshotIndex) {
                snapshotIndex = server.node().snapshotIndex();
                metrics.snapshotTaken();
                log.snapshotTaken(snapshotIndex);
            }
        }

        private void reportContradicting(Map<NodeId, String> now) {
            now.forEach((member, line) -> {
                if (!contradicting.containsKey(member)) {
                    refusals.accept(line);
                }
            });
            contradicting = now;
        }

        @Override
        public @Nullable String failure() {
            return server.failure();
        }

        @Override
        public void stop(String reason) {
            server.stop(reason);
            backend.deliver();
        }
    }

    /** Receives input from other nodes. Called on many threads. */
    private final class PeerReceiver implements Receiver {
        @Override
        public void receive(Identity from, Message message) {
            loop.bring(now -> {
                if (server.node().mayReceive(from, message)) {
                    pacing.heard(message);
                    server.receive(now, message);
                } else {
                    view.droppedMessageFromNonMember();
                }
            });
        }

        @Override
        public void disconnected(NodeId peer) {
            loop.offer(now -> server.disconnected(now, peer));
        }

        @Override
        public @Nullable Snapshot membership() {
            return queries.await(now -> view.membership());
        }

        @Override
        public @Nullable Promised promisedBy(Identity other) {
            return queries.await(now -> server.node().promisedBy(other));
        }
    }
}
