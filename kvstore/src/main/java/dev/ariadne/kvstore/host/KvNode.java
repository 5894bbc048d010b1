package dev.ariadne.kvstore.host;

import dev.ariadne.kvstore.client.Outcome;
import dev.ariadne.kvstore.command.Administration.ChangeMembers;
import dev.ariadne.kvstore.internal.http.ApiServer;
import dev.ariadne.kvstore.internal.http.HttpApi;
import dev.ariadne.kvstore.internal.metrics.NodeMetrics;
import dev.ariadne.kvstore.server.KvServer;
import dev.ariadne.raft.core.Message;
import dev.ariadne.raft.core.RaftEvent;
import dev.ariadne.raft.host.Address;
import dev.ariadne.raft.host.NodeLoop;
import dev.ariadne.raft.host.TcpTransport;
import dev.ariadne.raft.membership.AddressBook;
import dev.ariadne.raft.membership.ConfChange.Kind;
import dev.ariadne.raft.membership.ConfChange.Single;
import dev.ariadne.raft.membership.ConfChange.Transition;
import dev.ariadne.raft.membership.Contact;
import dev.ariadne.raft.membership.NodeId;
import dev.ariadne.raft.node.DigestHistory;
import dev.ariadne.raft.node.VoterChanges;
import dev.ariadne.raft.wiring.Discovery;
import dev.ariadne.raft.wiring.HostConfig;
import dev.ariadne.raft.wiring.HostedService;
import dev.ariadne.raft.wiring.NodeHost;
import dev.ariadne.raft.wiring.NodeLog;
import dev.ariadne.raft.wiring.OutageDetector;
import dev.ariadne.raft.wiring.RaftSample;
import java.io.Closeable;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * A running node of the store: a {@link KvServer} and its HTTP server, on a {@link NodeHost}.
 */
public final class KvNode implements Closeable {
    /**
     * How long a graceful shutdown waits for in-flight requests. Watches that would wait longer are ended after this
     * time.
     */
    private static final long DRAIN_MILLIS = 3_000;

    private static final long REGISTER_SECONDS_MAX = 2;

    private final KvNodeConfig config;
    private final NodeHost host;

    /** Passes messages on to the transport. Used only on the node loop. */
    private final CoalescingOutbox outbox;

    /** Passes messages on to {@link #outbox}. Used only on the node loop. */
    private final PacingOutbox pacing;

    private final ApiServer http;
    private final NodeMetrics metrics = new NodeMetrics();
    private final NodeLog log;

    /** Used only on the node loop. */
    private final OutageDetector outages;

    /** Used only on the node loop. */
    private final KvServer server;

    /** Used only on the node loop. */
    private final NodeView view;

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
        config.security().requireFor(config.listen(), config.clients());
        NodeLog log = new NodeLog(new Slf4jSink(config.id()));
        Consumer<String> refusals = line -> {
            log.refused(line);
            listener.refused(line);
        };
        NodeHost host = new NodeHost(hostConfig(config), clock, listener, refusals);
        try {
            return new KvNode(config, host, log, listener, refusals);
        } catch (IOException | RuntimeException e) {
            host.closeAfter(e);
            throw e;
        }
    }

    static HostConfig hostConfig(KvNodeConfig config) {
        return new HostConfig(
                config.id(),
                config.listen(),
                config.cluster(),
                config.joins(),
                config.data(),
                config.raft(),
                config.security().wire(),
                config.pollNanos(),
                config.holdsFormat(),
                new StoreRemedies(config));
    }

    private KvNode(KvNodeConfig config, NodeHost host, NodeLog log, NodeListener listener, Consumer<String> refusals)
            throws IOException {
        this.config = config;
        this.host = host;
        this.log = log;
        NodeLoop loop = host.loop();
        TcpTransport transport = host.transport();
        outbox = new CoalescingOutbox(transport);
        pacing = new PacingOutbox(outbox, loop::now);
        http = host.own(new ApiServer(
                config.clients(),
                config.http().forConnections(),
                config.security().forServerAt(config.clients()),
                config.pollNanos(),
                refusals));
        server = new KvServer(config.server(), machine -> host.recover(machine, pacing, this::happened, this::synced));
        view = new NodeView(server, host);
        outages = new OutageDetector(log, config.raft(), transport::trouble);
        log.recovered(server.node());
        SessionLimit.require(config.server().sessionsMax(), server.node(), config.data(), refusals);
        StoreFormat format = new StoreFormat(server.node(), host);
        PeerCalls peers = new PeerCalls(
                http.loops(), transport::clientAddress, config.security().accessTo(transport::clientAddress), refusals);
        NodeBackend backend = host.own(new NodeBackend(
                config.nodeId(), loop, server, view, config.http(), http.loops(), host::members, peers, format));
        host.start(new Service(backend, listener), http.port());
        http.start(new HttpApi(backend, metrics));
        log.started(server.node().identity(), clients(), config.listen(), config.data());
        config.security().warnings(config.listen(), config.clients()).forEach(log::refused);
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
        log.handedOver(host.transferLeadership());
        http.drain(DRAIN_MILLIS);
        close();
    }

    /** Stops the node immediately, without transferring leadership. */
    @Override
    public void close() throws IOException {
        host.close();
    }

    /** Called on the node loop. */
    private void happened(RaftEvent event) {
        metrics.raft().happened(event);
        log.happened(event);
    }

    /** Called on the storage worker's thread. */
    private void synced(long nanos) {
        metrics.raft().synced(nanos);
        log.synced(nanos);
    }

    /** Adapts the server to the host. */
    private final class Service implements HostedService {
        private final NodeBackend backend;
        private final NodeListener listener;

        Service(NodeBackend backend, NodeListener listener) {
            this.backend = backend;
            this.listener = listener;
        }

        @Override
        public boolean mayChangeThreads() {
            return true;
        }

        @Override
        public void wake(long now) {
            long tick = server.node().nextWake();
            server.wake(now);
            if (server.node().nextWake() != tick) {
                backend.tick(now);
            }
            outbox.wake(now);
            if (outages.isDue(now)) {
                outages.look(now, RaftSample.statusOf(server.node(), null));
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
            outbox.flush(host.loop().now());
            backend.deliver();
            if (log.flushed(server.node())) {
                metrics.raft().snapshotTaken();
            }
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

        @Override
        public void receive(long now, Message message) {
            pacing.heard(message);
            outages.heard(now, message);
            server.receive(now, message);
        }

        @Override
        public void droppedMessage() {
            view.droppedMessageFromNonMember();
        }

        @Override
        public void disconnected(long now, NodeId peer) {
            server.disconnected(now, peer);
        }

        /** Uses the HTTP API, so that a joining node needs permission to change the membership. */
        @Override
        public String registerBeforeStart(Contact own, Discovery cluster) throws IOException {
            Map<NodeId, Address> servers = cluster.servers();
            try (BlockingKvClient client = new BlockingKvClient(
                    BlockingKvClient.patient(List.copyOf(servers.keySet())),
                    HttpCalls.to(servers, config.security().accessTo(servers::get)))) {
                return client.execute(update(own)).toString();
            } catch (DeniedException | IllegalArgumentException e) {
                throw new IOException("node " + config.id() + " cannot join: " + e.getMessage(), e);
            }
        }

        @Override
        public void register(Contact own, Contact leader) {
            // The timeout applies to a copy, because the backend releases a permit when the original completes.
            backend.execute(update(own))
                    .copy()
                    .completeOnTimeout(new Outcome.Unknown(), REGISTER_SECONDS_MAX, TimeUnit.SECONDS)
                    .join();
        }

        private ChangeMembers update(Contact own) {
            NodeId self = config.nodeId();
            return new ChangeMembers(
                    Transition.AUTO, List.of(new Single(Kind.UPDATE, self)), AddressBook.of(self, own));
        }

        @Override
        public VoterChanges<?> voterChanges() {
            return server.voterChanges();
        }

        @Override
        public String sharedSettings() {
            return "--sessions " + config.server().sessionsMax() + " --tick-millis "
                    + TimeUnit.NANOSECONDS.toMillis(config.raft().tickNanos());
        }

        @Override
        public DigestHistory digests() {
            return server.digests();
        }

        @Override
        public void formatRaised(int from, int to) {
            log.formatRaised(from, to, "a write had a condition that permits several revisions, such as If-Match: *");
        }

        @Override
        public void removed() {
            listener.removed();
        }
    }
}
