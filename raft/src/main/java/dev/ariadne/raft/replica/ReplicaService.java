package dev.ariadne.raft.replica;

import dev.ariadne.raft.core.Message;
import dev.ariadne.raft.core.ProposeResult;
import dev.ariadne.raft.core.RaftEvent;
import dev.ariadne.raft.host.Address;
import dev.ariadne.raft.log.Bytes;
import dev.ariadne.raft.log.Entry;
import dev.ariadne.raft.log.Snapshot;
import dev.ariadne.raft.membership.Contact;
import dev.ariadne.raft.membership.NodeId;
import dev.ariadne.raft.node.DigestHistory;
import dev.ariadne.raft.node.MemberChange;
import dev.ariadne.raft.node.RaftNode;
import dev.ariadne.raft.node.RaftNodeConfig;
import dev.ariadne.raft.node.StateMachine;
import dev.ariadne.raft.node.VoterChanges;
import dev.ariadne.raft.replica.ReplicaException.Reason;
import dev.ariadne.raft.replica.Requests.Request;
import dev.ariadne.raft.storage.Identity;
import dev.ariadne.raft.wiring.DigestCheck;
import dev.ariadne.raft.wiring.Discovery;
import dev.ariadne.raft.wiring.HostedService;
import dev.ariadne.raft.wiring.NodeLog;
import dev.ariadne.raft.wiring.OutageDetector;
import dev.ariadne.raft.wiring.RaftMetrics;
import dev.ariadne.raft.wiring.RaftSample;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import java.util.function.LongConsumer;
import java.util.function.ObjLongConsumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Runs the requests of a {@link Replica} on the node loop. Any thread may call the methods that return futures. */
final class ReplicaService<R extends @Nullable Object> implements HostedService {
    /** The maximum number of requests that one turn starts, so that a burst cannot delay heartbeats. */
    private static final int BATCH_MAX = 512;

    private final AppliedState<R> state;
    private final Requests requests;
    private final ReplicaHost host;
    private final NodeLog log;
    private final RaftMetrics metrics = new RaftMetrics();
    private final Runnable onRemoval;
    private final Proposals<R> commands = new Proposals<>();
    private final Reads reads = new Reads();
    private final RaftNode node;
    private final MemberRequests changes;
    private final Formats formats;
    private final Executions<R> executions;
    private final DeferredProposals deferred;
    private final Transfers transfers;
    private final SnapshotRequests snapshots;
    private final OutageDetector outages;
    private final StatusPublisher publisher;

    /** The calls of {@link #ready} that wait for the comparison of digests. */
    private final List<Request<@Nullable Void>> readyRequests = new ArrayList<>();

    /** Whether a snapshot has been restored since the last flush. It may include commands that requests wait for. */
    private boolean restored;

    /** Whether the latest contact for this ID had this incarnation. A new node replays the removal of its predecessor. */
    private boolean wasMember;

    private long appliedAtLastRetry;
    private boolean stopped;
    private volatile @Nullable Thread loopThread;

    /**
     * The receivers of a service's events.
     *
     * @param callbacks runs the calls of {@code onLeaderChange}, and other tasks that may block
     */
    record Listeners(NodeLog log, Consumer<LeaderChange> onLeaderChange, Executor callbacks, Runnable onRemoval) {}

    ReplicaService(
            AppliedState<R> state,
            ReplicaHost host,
            RaftNodeConfig config,
            int sessionsMax,
            Requests requests,
            Listeners listeners)
            throws IOException {
        this.state = state;
        this.requests = requests;
        this.host = host;
        log = listeners.log();
        onRemoval = listeners.onRemoval();
        node = host.recover(new Applier(), this::happened, this::synced);
        log.recovered(node);
        if (node.snapshotIndex() > 0) {
            log.info().with("entry", node.snapshotIndex()).log("snapshot restored");
        }
        changes = new MemberRequests(node);
        formats = new Formats(node, host.formatUpgrade());
        executions = new Executions<>(node, host, state, formats, sessionsMax);
        deferred = new DeferredProposals(node);
        transfers = new Transfers(host, node);
        snapshots = new SnapshotRequests(node);
        outages = new OutageDetector(log, config, host::trouble);
        publisher = new StatusPublisher(node, host, config, state, listeners.onLeaderChange(), listeners.callbacks());
    }

    private void happened(RaftEvent event) {
        metrics.happened(event);
        log.happened(event);
    }

    private void synced(long nanos) {
        metrics.synced(nanos);
        log.synced(nanos);
    }

    String metrics() {
        return publisher.metrics(metrics, requests.count());
    }

    Identity identity() {
        return node.identity();
    }

    ReplicaStatus status() {
        return publisher.status(requests.count());
    }

    CompletableFuture<R> submit(Bytes command) {
        return add(command.length(), (request, now) -> {
            boolean isAmbiguous = Envelope.hasMagic(command);
            if (isAmbiguous && !state.hasSessions() && node.isChanging()) { // the change may raise the format
                request.reject(Reason.BUSY, "a membership change is in progress, so retry later", node.leader());
            } else {
                Bytes entry = isAmbiguous && state.hasSessions() ? new Envelope(null, command).encode() : command;
                commands.propose(node, request, () -> node.propose(now, entry));
            }
        });
    }

    /** @param id the caller's ID, or null to generate one */
    CompletableFuture<R> execute(@Nullable RequestId id, Bytes command) {
        int hash = command.hashCode();
        long fingerprint = Envelope.fingerprint(command);
        return add(command.length(), (request, now) -> executions.add(request, id, command, hash, fingerprint));
    }

    <T extends @Nullable Object> CompletableFuture<T> read(Supplier<T> query) {
        return add(0, (request, now) -> reads.add(request, query));
    }

    /** A failed state machine may have applied half a command. The replica then fails the request with the cause. */
    <T extends @Nullable Object> CompletableFuture<T> readStale(Supplier<T> query) {
        return requests.addLocal((request, now) -> {
            if (node.failure() == null) {
                Reads.runQuery(request, query);
            }
        });
    }

    CompletableFuture<@Nullable Void> ready() {
        return add(0, (request, now) -> readyRequests.add(request));
    }

    /** Rejects a call of {@link #ready}, or turns it into a read. Returns false if the call must keep waiting. */
    private boolean checkReadiness(Request<@Nullable Void> request) {
        DigestCheck check = host.digestCheck();
        if (node.isDiskFull() || status().diskFull()) { // the status also considers the free space
            Proposals.reject(node, request, ProposeResult.Reason.DISK_FULL, node.leader());
        } else if (node.isCommitStalled()) {
            request.reject(Reason.BUSY, NodeLog.COMMIT_STALLED, node.leader());
        } else if (check == DigestCheck.PENDING) {
            return !request.isPending();
        } else if (check != DigestCheck.PASSED) {
            request.reject(Reason.BUSY, check.description(), node.leader());
        } else {
            reads.<@Nullable Void>add(request, () -> {
                publisher.publish(); // otherwise the status of a ready node could still show a lag
                return null;
            });
        }
        return true;
    }

    CompletableFuture<List<Member>> members() {
        return read(() -> StatusPublisher.members(node.configuration(), node.addresses()));
    }

    CompletableFuture<Backups.Contents> backup() {
        return read(() -> state.backup(identity().clusterId(), node.configuration(), node.addresses()));
    }

    CompletableFuture<Long> incarnation(NodeId member) {
        return read(() -> {
            Contact contact = node.addresses().get(member);
            return contact == null ? -1L : contact.incarnation();
        });
    }

    CompletableFuture<@Nullable Void> change(MemberChange change) {
        return add(0, (request, now) -> changes.request(request, change, false));
    }

    CompletableFuture<@Nullable Void> force(MemberChange change) {
        return add(0, (request, now) -> changes.request(request, change, true));
    }

    /** A leader with a hung disk may transfer its leadership too. */
    CompletableFuture<Integer> transferLeadership(@Nullable NodeId to) {
        return requests.add(0, (request, now) -> transfers.request(request, to));
    }

    CompletableFuture<Long> snapshot() {
        return requests.addLocal(unlessDiskIsHung((request, now) -> snapshots.request(request)));
    }

    private <T extends @Nullable Object> CompletableFuture<T> add(int bytes, ObjLongConsumer<Request<T>> start) {
        return requests.add(bytes, unlessDiskIsHung(start));
    }

    private <T extends @Nullable Object> ObjLongConsumer<Request<T>> unlessDiskIsHung(
            ObjLongConsumer<Request<T>> start) {
        return (request, now) -> {
            if (node.isDiskHung()) {
                Proposals.reject(node, request, ProposeResult.Reason.DISK_HUNG, node.leader());
            } else {
                start.accept(request, now);
            }
        };
    }

    boolean isLoopThread() {
        return Thread.currentThread() == loopThread;
    }

    @Override
    public void wake(long now) {
        loopThread = Thread.currentThread();
        long tick = node.nextWake();
        node.wake(now);
        if (node.nextWake() != tick) {
            reads.tick();
            changes.tick(now);
            executions.tick(now);
        }
        if (outages.isDue(now)) {
            outages.look(now, RaftSample.statusOf(node, null));
        }
    }

    @Override
    public long nextWake() {
        return mayStartRequests() && requests.hasQueued() ? 0 : node.nextWake();
    }

    /** Requests stay queued during an election, unless a hung disk makes them fail anyway. */
    private boolean mayStartRequests() {
        return node.failure() == null && (node.leader() != null || node.isDiskHung());
    }

    @Override
    public void flush() {
        requests.setLeader(liveLeader());
        List<LongConsumer> batch = requests.take(mayStartRequests() ? BATCH_MAX : 0);
        long now = host.now(); // a lease must be checked against a time after the arrival of the reads
        batch.forEach(start -> start.accept(now));
        readyRequests.removeIf(this::checkReadiness);
        failIfRemoved();
        reads.startRoundIfDue(now, node);
        if (restored) {
            restored = false;
            changes.snapshotRestored();
            executions.retrySoon();
        }
        executions.send(now);
        changes.advance(now);
        transfers.startIfDue(now);
        node.flush();
        retryRejectedCommands(now);
        if (node.failure() == null) { // otherwise the replica fails the requests with the cause
            if (log.flushed(node)) {
                metrics.snapshotTaken();
            }
            publisher.publish();
            snapshots.advance();
            requests.setLeader(liveLeader());
            commands.failIfDeposed(node);
            changes.failIfDeposed();
            transfers.reportOutcome();
        }
    }

    /**
     * Proposes the commands again that exceeded the limit of uncommitted bytes, as soon as applied entries have freed space.
     * A command near that limit fits only if no other entry is pending. Retries on ticks alone can miss every such
     * moment, because the members also propose their clock reports on ticks.
     */
    private void retryRejectedCommands(long now) {
        if (node.applied() == appliedAtLastRetry || node.failure() != null) {
            return;
        }
        appliedAtLastRetry = node.applied();
        long lastIndex = node.lastIndex();
        executions.retryRejected(now);
        deferred.retry(now);
        if (node.lastIndex() > lastIndex) {
            node.flush();
        }
    }

    private @Nullable NodeId liveLeader() {
        return node.isLeaderSilent() ? null : node.leader();
    }

    /**
     * Fails the requests that wait for later entries, if this node has applied its own removal. It receives no more
     * entries, but keeps running until the other members have confirmed the removal.
     */
    private void failIfRemoved() {
        Contact contact = node.addresses().get(node.id());
        if (contact != null) {
            wasMember = contact.incarnation() == identity().incarnation();
        } else if (wasMember) {
            String detail = "node " + node.id() + " was removed from the cluster";
            executions.failAll(Reason.STOPPED, detail);
            reads.failAll(Reason.STOPPED, detail);
        }
    }

    @Override
    public @Nullable String failure() {
        return node.failure();
    }

    @Override
    public void stop(String reason) {
        stopped = true;
        publisher.stop(reason);
    }

    @Override
    public void receive(long now, Message message) {
        if (!stopped) {
            outages.heard(now, message);
            publisher.received(message);
            if (message instanceof Message.Propose forwarded) {
                deferred.offer(now, forwarded);
            } else {
                node.receive(now, message);
            }
        }
    }

    @Override
    public void droppedMessage() {
        publisher.droppedMessage();
    }

    @Override
    public void receiving(NodeId peer) {
        if (peer.equals(node.leader())) {
            executions.postponeRetries();
        }
    }

    @Override
    public void disconnected(long now, NodeId peer) {
        node.disconnected(now, peer);
        if (peer.equals(node.leader())) {
            executions.retrySoon();
        }
    }

    @Override
    public String registerBeforeStart(Contact own, Discovery cluster) {
        cluster.answers().keySet().forEach(this::registerAt);
        return "only " + cluster.answers().keySet() + " responded";
    }

    @Override
    public void register(Contact own, Contact leader) {
        registerAt(Address.parse(leader.address()));
    }

    private void registerAt(Address member) {
        try {
            host.register(member, node.identity());
        } catch (IOException unreachable) {
            // The host repeats the registration until it is committed.
        }
    }

    @Override
    public VoterChanges<?> voterChanges() {
        return changes.voterChanges();
    }

    @Override
    public void registrationRequested(long now, Identity member) {
        if (!formats.isFounding()) {
            changes.register(now, member);
        }
    }

    @Override
    public @Nullable DigestHistory digests() {
        return state.digests();
    }

    @Override
    public void formatRaised(int from, int to) {
        log.formatRaised(from, to, formats.whyRaised());
    }

    @Override
    public void removed() {
        onRemoval.run();
    }

    /** Passes commands to the user's state machine, and their results to the waiting requests. */
    private final class Applier implements StateMachine {
        @Override
        public void apply(Entry entry) {
            AppliedState.Outcome<R> outcome = state.apply(entry);
            if (entry.data().isEmpty()) {
                changes.applied(entry);
            } else if (outcome.header() != null) {
                executions.applied(outcome.header(), outcome);
            } else {
                Request<R> request = commands.take(entry.id());
                if (request != null) {
                    request.complete(outcome.result());
                }
            }
        }

        @Override
        public Iterable<Bytes> snapshot() {
            return state.snapshot();
        }

        @Override
        public void restore(Snapshot snapshot, Iterator<Bytes> pieces) {
            state.restore(snapshot, pieces);
            restored = true;
        }

        @Override
        public void restore(long lastIndex, Iterator<Bytes> pieces) {
            throw new UnsupportedOperationException("a replica needs the metadata of a snapshot");
        }

        @Override
        public void readable(long read) {
            reads.serve(read);
        }
    }
}
