package dev.ariadne.scenarios.steps;

import dev.ariadne.raft.core.Message;
import dev.ariadne.raft.core.RaftEvent;
import dev.ariadne.raft.host.Address;
import dev.ariadne.raft.host.FormatQuery;
import dev.ariadne.raft.membership.AddressBook;
import dev.ariadne.raft.membership.NodeId;
import dev.ariadne.raft.node.RaftNode;
import dev.ariadne.raft.node.StateMachine;
import dev.ariadne.raft.replica.ReplicaHost;
import dev.ariadne.raft.replica.ThreadlessReplica;
import dev.ariadne.raft.storage.Identity;
import dev.ariadne.raft.wiring.DataStatus;
import dev.ariadne.raft.wiring.DigestCheck;
import dev.ariadne.raft.wiring.DiskSpace;
import dev.ariadne.raft.wiring.FormatUpgrade;
import dev.ariadne.raft.wiring.LeaderDelays;
import dev.ariadne.raft.wiring.RaftSample;
import dev.ariadne.scenarios.cluster.Knob;
import dev.ariadne.scenarios.cluster.Knobs;
import dev.ariadne.sim.world.Draws;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Collections;
import java.util.Deque;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.LongConsumer;
import org.jspecify.annotations.Nullable;

/** One process of a replica, from its start to its crash. It implements the replica's ports with the parts of a {@link StepNode}. */
final class ReplicaProcess implements ReplicaHost, Service.Server {

    private final StepCluster cluster;
    private final StepNode node;
    private final CommandLog.State state;
    private final Draws names;
    private final LeaderDelays delays;
    private final ThreadlessReplica<Long> replica;
    private final Deque<Runnable> afterFlush = new ArrayDeque<>();
    private @Nullable RaftNode raft;

    ReplicaProcess(StepCluster cluster, StepNode node, CommandLog.State state) throws IOException {
        this.cluster = cluster;
        this.node = node;
        this.state = state;
        names = node.draws("steps.names");
        Knobs knobs = cluster.knobs();
        delays = new LeaderDelays(this::now, knobs.node(node.id));
        // Only a move enforces the timeout, so it can be short.
        var limits = new ThreadlessReplica.Limits(
                (int) knobs.get(Knob.SESSIONS), (int) knobs.get(Knob.WAITING), Duration.ofNanos(1));
        replica = new ThreadlessReplica<>(NodeId.of(node.id), state, this, knobs.node(node.id), limits);
    }

    static String addressOf(int node) {
        return "node:" + node;
    }

    ThreadlessReplica<Long> replica() {
        return replica;
    }

    CommandLog.State state() {
        return state;
    }

    /** Runs an action once the node has finished handling its current input. */
    void afterFlush(Runnable action) {
        afterFlush.add(action);
    }

    // ---- inputs

    @Override
    public RaftNode raft() {
        return Objects.requireNonNull(raft);
    }

    @Override
    public void receive(long now, Message message) {
        delays.received(message);
        replica.service().receive(now, message);
    }

    @Override
    public void disconnected(long now, NodeId peer) {
        replica.service().disconnected(now, peer);
    }

    @Override
    public void wake(long now) {
        replica.service().wake(now);
    }

    /** Like {@code KvCluster}, this host does not send the periodic reads that measure a node's readiness. */
    @Override
    public void flush() {
        replica.service().flush();
        if (replica.service().nextWake() == 0) { // the flush has made the queued requests startable
            replica.service().flush();
        }
        if (raft().isLeader()) {
            delays.flushed(raft());
        }
        cluster.oracles().raftHandled(node.id, raft());
        while (!afterFlush.isEmpty()) {
            afterFlush.remove().run();
        }
    }

    // ---- ports

    @Override
    public long now() {
        return node.clock;
    }

    @Override
    public long wallClockMillis() {
        return (cluster.world().epochNanos() + node.clock) / 1_000_000;
    }

    @Override
    public String newClientName() {
        return Long.toHexString(names.nextLong());
    }

    @Override
    public RaftNode recover(StateMachine machine, Consumer<RaftEvent> events, LongConsumer syncNanos)
            throws IOException {
        raft = node.recover(machine, this::send, events);
        return raft;
    }

    @Override
    public void send(Message message) {
        delays.sent(message);
        node.send(message);
    }

    @Override
    public @Nullable String trouble(NodeId peer) {
        return null;
    }

    @Override
    public void register(Address member, Identity self) {
        throw new UnsupportedOperationException("a registration is a move");
    }

    @Override
    public DigestCheck digestCheck() {
        return DigestCheck.PASSED;
    }

    @Override
    public FormatUpgrade formatUpgrade() {
        return new FormatUpgrade(raft(), this::send, false, this::queryFormat, new TreeMap<>(), Runnable::run);
    }

    private FormatQuery.Response queryFormat(Address member) throws IOException {
        StepNode peer = cluster.node(member.port());
        if (!peer.isUp() || cluster.isBlocked(node.id, peer.id) || cluster.isBlocked(peer.id, node.id)) {
            throw new IOException(member + " is unreachable");
        }
        return new FormatQuery.Response(peer.identity(), AddressBook.FORMAT_MAX);
    }

    @Override
    public Optional<NodeId> successor(long now) {
        return delays.successor(now, raft());
    }

    @Override
    public RaftSample sample(RaftNode sampled, @Nullable String failure, long fromNonMembers) {
        return new RaftSample(
                RaftSample.statusOf(sampled, failure),
                failure,
                sampled.isDiskFull(),
                sampled.isDiskHung(),
                sampled.snapshotIndex(),
                sampled.isCaughtUp(),
                sampled.isCommitStalled(),
                sampled.leaderCommit(),
                new DiskSpace(Long.MAX_VALUE, 0),
                new DataStatus(sampled.addresses().format(), false, List.of(), digestCheck()),
                Collections.emptyMap(),
                Collections.emptyMap());
    }
}
