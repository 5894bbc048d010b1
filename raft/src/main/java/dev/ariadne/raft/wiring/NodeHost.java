package dev.ariadne.raft.wiring;

import com.google.common.io.Closer;
import com.google.common.util.concurrent.Uninterruptibles;
import dev.ariadne.raft.core.Message;
import dev.ariadne.raft.core.RaftEvent;
import dev.ariadne.raft.host.Address;
import dev.ariadne.raft.host.DigestQuery;
import dev.ariadne.raft.host.FailureListener;
import dev.ariadne.raft.host.FormatQuery;
import dev.ariadne.raft.host.KnownPeers;
import dev.ariadne.raft.host.MeasuredDisk;
import dev.ariadne.raft.host.NodeLoop;
import dev.ariadne.raft.host.QuorumTrial;
import dev.ariadne.raft.host.Receiver;
import dev.ariadne.raft.host.TcpTransport;
import dev.ariadne.raft.host.ThreadWorkers;
import dev.ariadne.raft.log.EntryId;
import dev.ariadne.raft.log.Snapshot;
import dev.ariadne.raft.membership.AddressBook;
import dev.ariadne.raft.membership.NodeId;
import dev.ariadne.raft.node.DigestHistory;
import dev.ariadne.raft.node.Outbox;
import dev.ariadne.raft.node.Promised;
import dev.ariadne.raft.node.RaftNode;
import dev.ariadne.raft.node.StateMachine;
import dev.ariadne.raft.storage.FileErrors;
import dev.ariadne.raft.storage.Identity;
import dev.ariadne.raft.wiring.MembershipMonitor.ClusterView;
import java.io.Closeable;
import java.io.IOException;
import java.security.SecureRandom;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executor;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicReference;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;
import java.util.function.LongConsumer;
import java.util.function.LongFunction;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Runs a {@link RaftNode} with a data directory, a node loop, worker threads and a TCP transport.
 *
 * <p>The owner calls {@link #recover}, builds a {@link HostedService} around the recovered node, and calls
 * {@link #start}. It must close the host even if one of these steps fails.
 */
public final class NodeHost implements Closeable {
    /** The result of {@link #transferLeadership}. */
    public enum Transfer {
        NOT_ATTEMPTED,
        DONE,
        TIMED_OUT
    }

    private static final long TRANSFER_PAUSE_NANOS = 10_000_000;
    private static final long QUERY_SECONDS_MAX = 1;
    private static final int FORMAT_QUERY_MILLIS_MAX = 500;

    /** How long the host waits for a step that uses the disk. */
    private static final long STEP_SECONDS_MAX = 10;

    private record Storage(NodeDisk disk, KnownPeers peers, RaftNode node) {}

    private final HostConfig config;
    private final Consumer<String> warnings;
    private final NodeLoop loop;
    private final ThreadWorkers workers;
    private final TcpTransport transport;
    private final LeaderDelays delays;
    private final SplitVotes splitVotes = new SplitVotes();
    private final DiskSpaceMonitor space;
    private final MemberFormats formats;
    private final DigestMonitor digests;

    /** All resources, which are closed in reverse order of registration. */
    private final Closer resources = Closer.create();

    /** The resources that use the data directory. */
    private final Closer files = Closer.create();

    private @Nullable Storage storage;

    /** The membership with which this process joined, or null. It lets a node that never receives an entry detect its removal. */
    private @Nullable Snapshot joined;

    /** The IDs of the members, or only this node's ID while the members are unknown. */
    private volatile List<NodeId> members;

    private volatile int format;
    private boolean hasDigests;
    private volatile boolean hasLostFiles;

    /**
     * Binds the address for other nodes.
     *
     * @param clock returns monotonic nanoseconds
     * @param warnings receives one line for each problem that an operator should investigate, on any thread
     * @throws IllegalArgumentException if the directory is empty, and the node is neither an initial member nor
     *     configured to join
     */
    public NodeHost(HostConfig config, LongSupplier clock, FailureListener failures, Consumer<String> warnings)
            throws IOException {
        NodeDisk.requirePlace(config);
        this.config = config;
        this.warnings = warnings;
        members = List.of(config.nodeId());
        loop = new NodeLoop("node-" + config.id(), (reason, bug) -> failures.failed(diagnose(reason), bug), clock);
        delays = new LeaderDelays(loop::now, config.raft());
        space = new DiskSpaceMonitor(config.data(), warnings);
        formats = new MemberFormats(config.data());
        digests = new DigestMonitor(config.wire(), warnings);
        workers = new ThreadWorkers(loop, config.pollNanos());
        transport = new TcpTransport(config.listen(), config.wire(), Map.of(), warnings, loop::fail);
        resources.register(() -> runInTime(files::close));
        resources.register(() -> runInTime(transport::close)); // it may be recording a peer on the disk
    }

    public NodeLoop loop() {
        return loop;
    }

    public TcpTransport transport() {
        return transport;
    }

    /** Returns the IDs of the members, or only this node's ID while the members are unknown. Thread-safe. */
    public List<NodeId> members() {
        return members;
    }

    /** Returns the latest measurement of the free space. Thread-safe. */
    public DiskSpace diskSpace() {
        return space.latest();
    }

    /** Only the node loop may call this method. */
    DataStatus dataStatus() {
        return new DataStatus(
                storage().node().addresses().format(), config.holdsFormat(), digests.differing(), digestCheck());
    }

    /** Returns whether the comparison of digests permits this node to report ready. Only the node loop may call this method. */
    public DigestCheck digestCheck() {
        return hasDigests ? digests.check() : DigestCheck.PASSED;
    }

    /**
     * Returns an object that raises the format of the recovered node's cluster.
     *
     * @param background runs the queries to the other members
     */
    public FormatUpgrade formatUpgrade(Executor background) {
        FormatUpgrade.Query query = member -> FormatQuery.ask(member, config.wire(), FORMAT_QUERY_MILLIS_MAX);
        return new FormatUpgrade(
                storage().node(), transport, config.holdsFormat(), query, formats.responses(), background);
    }

    /** Makes the host close a resource of the service after the loop has stopped. Call this before {@link #start}. */
    public <C extends Closeable> C own(C resource) {
        return resources.register(resource);
    }

    /**
     * Locks the data directory, formats it if it is empty or missing, and recovers the node.
     *
     * @param outbox the transport, or an outbox that passes messages on to it
     * @param syncNanos receives the duration of each sync, on the storage worker's thread
     */
    public RaftNode recover(StateMachine machine, Outbox outbox, Consumer<RaftEvent> events, LongConsumer syncNanos)
            throws IOException {
        NodeDisk disk = files.register(NodeDisk.open(config));
        KnownPeers peers = KnownPeers.open(config.data());
        disk.formatIfNew(peers, transport);
        files.register(workers);
        SplittableRandom random = new SplittableRandom(new SecureRandom().nextLong());
        RaftNode node = disk.recover(directory -> new RaftNode(
                config.raft(),
                loop.now(),
                new MeasuredDisk(directory, syncNanos),
                workers,
                message -> {
                    delays.sent(message);
                    resolveSplitVote(message);
                    outbox.send(message);
                },
                machine,
                random,
                events));
        storage = new Storage(disk, peers, node);
        return node;
    }

    private void resolveSplitVote(Message message) {
        if (message instanceof Message.RequestVote request) {
            RaftNode node = storage().node();
            if (request.term() == node.term() && splitVotes.shouldYieldAfter(request, node.id())) {
                node.postponeCampaign();
            }
        }
    }

    private Storage storage() {
        return Objects.requireNonNull(storage, "the node has not been recovered");
    }

    /**
     * Joins the cluster if necessary, checks that the directory is current and belongs to this cluster, and starts the
     * threads.
     *
     * @param clientPort the port to announce to peers, or 0
     */
    public synchronized void start(HostedService service, int clientPort) throws IOException {
        NodeDisk disk = storage().disk();
        RaftNode node = storage().node();
        Identity self = node.identity();
        node.flush(); // applies the entries known to be committed, which restores the membership
        joined = node.lastIndex() == 0 ? new ClusterJoin(config).introduce(self, service) : null;
        AddressBook found = joined == null ? node.addresses() : joined.addresses();
        disk.requireOurs(self, found);
        disk.requireWhole(node);
        disk.requireLiving(node, found);
        disk.recordList(self, warnings);
        NodeRecords records = files.register(new NodeRecords(config.data(), node, formats, warnings));
        disk.unexpected(self, found).forEach(warnings);
        if (!config.raft().checkQuorum()) {
            warnings.accept("checkQuorum is off, so a leader that receives no responses keeps its role and blocks all"
                    + " writes, for example after a move to a wrong address; turn checkQuorum on");
        }
        checkFiles(); // records the identities of the files
        format = found.format();
        hasDigests = service.digests() != null;
        space.check(loop.now());
        transport.members(found);
        SlowLeaderMonitor slowLeader = new SlowLeaderMonitor(config, node, delays, loop, transport, warnings);
        resources.register(loop).start(new LoopAdapter(node, service, slowLeader, found));
        transport.start(self, clientPort, storage().peers(), new PeerReceiver(node, service, slowLeader));
        SettingsCheck settings = new SettingsCheck(config, service.sharedSettings(), warnings);
        MembershipMonitor monitor = new MembershipMonitor(
                self,
                config.wire(),
                () -> saveAndView(node, records, settings),
                service::register,
                service::removed,
                loop::fail);
        resources.register(monitor).start();
        resources.register(digests);
    }

    private void startComparing(RaftNode node, HostedService service) {
        NodeId responsive = node.isLeader() ? successor(loop.now()).orElse(null) : node.leader();
        digests.start(node.applied(), responsive, () -> sampleDigests(node, service), this::diverged, loop::fail);
    }

    private DigestComparison.@Nullable Sample sampleDigests(RaftNode node, HostedService service) {
        return query(now -> {
            DigestHistory history = service.digests();
            Snapshot membership = membershipOf(node);
            return history == null || membership == null
                    ? null
                    : new DigestComparison.Sample(
                            new DigestQuery.Digests(node.identity(), history.byIndex(), history.origin(), 0),
                            membership);
        });
    }

    /** Stops the node permanently. The marker comes first, because the process may exit as soon as the loop has failed. */
    private void diverged(String finding) {
        String reason = finding + ". " + config.remedies().divergence() + ". "
                + config.remedies().outdatedDisk();
        try {
            runInTime(() -> StopMarker.DIVERGED.write(config.data(), reason));
        } catch (IOException e) {
            warnings.accept("cannot mark the data as wrong, so do not restart this node: " + FileErrors.line(e));
        }
        loop.fail(reason, null);
    }

    private void checkFiles() {
        String loss = storage().disk().findLoss(members.size() == 1);
        if (loss != null) {
            hasLostFiles = true;
            loop.fail(loss, null);
        }
    }

    /**
     * Completes the reason why the loop has failed. A write can fail before the periodic check has confirmed that the
     * files are gone, and the operator must then still learn that a restart without them is unsafe.
     */
    private String diagnose(String reason) {
        if (hasLostFiles) {
            return reason;
        }
        AtomicReference<@Nullable String> loss = new AtomicReference<>();
        try {
            runInTime(() -> loss.set(storage().disk().findLoss(members.size() == 1)));
        } catch (IOException hung) {
            return reason;
        }
        return loss.get() == null ? reason : reason + "; " + loss.get();
    }

    /** Performs the periodic work that may block, and returns the node's view of the cluster. The monitor calls this. */
    private @Nullable ClusterView saveAndView(RaftNode node, NodeRecords records, SettingsCheck settings) {
        checkFiles();
        space.check(loop.now());
        NodeRecords.Values values = query(now -> NodeRecords.Values.of(node));
        if (values != null) {
            records.write(values);
        }
        ClusterView view = query(now -> new ClusterView(
                node.isLeaderSilent() ? null : node.leader(),
                node.applied() == 0 ? joined : membershipOf(node),
                node.pendingMoves()));
        if (view != null && view.membership() != null) {
            transport.followMoves(node.identity().clusterId(), view.membership().index());
            transport.followPendingMoves(node.identity().clusterId(), view.pendingMoves());
            settings.compareWith(view.leader(), view.membership().addresses());
        }
        return view;
    }

    /** Returns the membership at the last applied entry, or null if there are no members yet. */
    public static @Nullable Snapshot membershipOf(RaftNode node) {
        EntryId applied = new EntryId(node.termAt(node.applied()), node.applied());
        return node.configuration().members().isEmpty()
                ? null
                : new Snapshot(applied, node.configuration(), node.addresses());
    }

    /** Runs a query on the loop and waits for it. Returns null if the loop does not run the query in time. */
    private <T> @Nullable T query(LongFunction<@Nullable T> query) {
        CompletableFuture<Optional<T>> result = new CompletableFuture<>();
        if (!loop.offer(now -> result.complete(Optional.ofNullable(query.apply(now))))) {
            return null;
        }
        return result.completeOnTimeout(Optional.empty(), QUERY_SECONDS_MAX, TimeUnit.SECONDS)
                .join()
                .orElse(null);
    }

    /** If this node is the leader, tries to transfer leadership for at most two election timeouts. */
    public Transfer transferLeadership() {
        long start = System.nanoTime();
        long timeout = 2L * config.raft().electionTicks() * config.raft().tickNanos();
        for (boolean attempted = false; System.nanoTime() - start < timeout; attempted = true) {
            Boolean leads = query(this::startTransfer);
            if (leads == null || !leads) {
                return attempted ? Transfer.DONE : Transfer.NOT_ATTEMPTED;
            }
            LockSupport.parkNanos(TRANSFER_PAUSE_NANOS);
        }
        return Transfer.TIMED_OUT;
    }

    /** If this node is the leader, starts a transfer to its best successor. Returns whether it did. */
    private boolean startTransfer(long now) {
        RaftNode node = storage().node();
        Optional<NodeId> successor = successor(now);
        successor.ifPresent(to -> node.transferLeadership(now, to));
        return node.isLeader() && successor.isPresent();
    }

    /** Returns the voter that could take over soonest from this leader. Only the node loop may call this method. */
    public Optional<NodeId> successor(long now) {
        return delays.successor(now, storage().node());
    }

    /**
     * Stops the node immediately, without transferring leadership.
     *
     * @throws IOException if the disk fails or hangs; the node has stopped nevertheless
     */
    @Override
    public synchronized void close() throws IOException {
        resources.close();
    }

    /** Closes the host after a failed start, without hiding the reason for the failure. */
    public void closeAfter(Throwable failure) {
        try {
            close();
        } catch (IOException e) {
            failure.addSuppressed(e);
        }
    }

    private interface DiskStep {
        void run() throws IOException;
    }

    /** Runs a step on another thread, so that a hung disk cannot block the caller permanently. */
    private void runInTime(DiskStep step) throws IOException {
        FutureTask<Boolean> task = new FutureTask<>(() -> {
            step.run();
            return true;
        });
        Thread thread = new Thread(task, "disk-step-" + config.id());
        thread.setDaemon(true);
        thread.start();
        try {
            Uninterruptibles.getUninterruptibly(task, STEP_SECONDS_MAX, TimeUnit.SECONDS);
        } catch (TimeoutException e) {
            throw new IOException(
                    "the disk of " + config.data() + " has not responded for " + STEP_SECONDS_MAX
                            + " s; the directory stays locked until the disk responds or the process ends",
                    e);
        } catch (ExecutionException e) {
            throw e.getCause() instanceof IOException failed ? failed : new IOException(e.getCause());
        }
    }

    /** Runs the service on the loop, and keeps the transport and the peers informed of the node's state. */
    private final class LoopAdapter implements NodeLoop.Node {
        private final RaftNode node;
        private final HostedService service;
        private final SlowLeaderMonitor slowLeader;
        private final DiskTroubleReporter diskTrouble;

        /** Updates the transport on a worker thread, because the update may wait for the disk. */
        private final Consumer<AddressBook> transportUpdates = workers.start(
                "peers-" + config.id(), (books, results) -> books.forEach(transport::members), result -> {});

        private AddressBook addresses = AddressBook.EMPTY;

        /** The members that this leader ignores because their logs contradict its own. */
        private Map<NodeId, String> contradicting = Map.of();

        private boolean isComparing;

        LoopAdapter(RaftNode node, HostedService service, SlowLeaderMonitor slowLeader, AddressBook found) {
            this.node = node;
            this.service = service;
            this.slowLeader = slowLeader;
            diskTrouble = new DiskTroubleReporter(node, service, config.wire());
            follow(found);
        }

        @Override
        public boolean mayChangeThreads() {
            return service.mayChangeThreads();
        }

        @Override
        public void wake(long now) {
            long tick = node.nextWake();
            service.wake(now);
            if (node.nextWake() != tick) {
                node.promise();
                diskTrouble.tick(now, space.latest());
            }
        }

        @Override
        public long nextWake() {
            return service.nextWake();
        }

        @Override
        public void flush() {
            node.trackLeaderCommit();
            service.flush();
            slowLeader.flushed();
            follow(node.addresses());
            transport.leads(node.isLeader());
            reportContradicting(node.contradicting());
            if (hasDigests && !isComparing && node.isCaughtUp()) {
                isComparing = true;
                startComparing(node, service);
            }
        }

        private void follow(AddressBook found) {
            if (!found.equals(addresses) && !found.contacts().isEmpty()) {
                addresses = found;
                members = List.copyOf(found.contacts().keySet());
                transportUpdates.accept(found);
                if (found.format() > format) {
                    service.formatRaised(format, found.format());
                    format = found.format();
                }
            }
        }

        private void reportContradicting(Map<NodeId, String> now) {
            now.forEach((member, line) -> {
                if (!contradicting.containsKey(member)) {
                    warnings.accept(line);
                }
            });
            contradicting = now;
        }

        @Override
        public @Nullable String failure() {
            return service.failure();
        }

        @Override
        public void stop(String reason) {
            service.stop(reason);
        }
    }

    /** Receives input from other nodes. Called on many threads. */
    private final class PeerReceiver implements Receiver {
        private final RaftNode node;
        private final HostedService service;

        private final SlowLeaderMonitor slowLeader;

        PeerReceiver(RaftNode node, HostedService service, SlowLeaderMonitor slowLeader) {
            this.node = node;
            this.service = service;
            this.slowLeader = slowLeader;
        }

        @Override
        public void receive(Identity from, Message message) {
            loop.bring(now -> {
                if (node.mayReceive(from, message)) {
                    delays.received(message);
                    service.receive(now, message);
                    resolveSplitVote(message);
                } else {
                    service.droppedMessage();
                }
            });
        }

        @Override
        public void receiving(Identity from) {
            loop.offer(now -> {
                node.receiving(now, from);
                service.receiving(from.nodeId());
            });
        }

        @Override
        public @Nullable String objectionToNonMember(Identity peer, Address address) {
            Snapshot ours = membership();
            String reason = ours == null
                    ? null
                    : new RivalCluster(config, node.identity()).check(peer, address, ours.addresses());
            if (reason != null) {
                loop.fail(reason, null);
            }
            return reason;
        }

        @Override
        public boolean runTrial(QuorumTrial trial) {
            Snapshot members = membership();
            return members != null
                    && trial.run(node.id(), members, config.wire())
                    && loop.offer(now -> slowLeader.passed(now, trial));
        }

        @Override
        public void disconnected(NodeId peer) {
            loop.offer(now -> service.disconnected(now, peer));
        }

        @Override
        public @Nullable Snapshot membership() {
            return query(now -> membershipOf(node));
        }

        @Override
        public @Nullable Promised promisedBy(Identity other) {
            return query(now -> node.promisedBy(other));
        }

        @Override
        public void registrationRequested(Identity member) {
            loop.offer(now -> service.registrationRequested(now, member));
        }

        @Override
        public int formatMax() {
            return config.holdsFormat() ? format : AddressBook.FORMAT_MAX;
        }

        @Override
        public DigestQuery.@Nullable Digests exchangeDigests(DigestQuery.Digests other) {
            DigestComparison.Sample own = sampleDigests(node, service);
            return own == null ? null : digests.respond(own, other);
        }

        @Override
        public String sharedSettings() {
            return service.sharedSettings();
        }

        @Override
        public void unwritableReported(Identity member) {
            loop.offer(now -> service.voterChanges().reportUnwritable(now, member));
        }
    }
}
