package dev.ariadne.raft.replica;

import com.google.common.util.concurrent.MoreExecutors;
import dev.ariadne.raft.core.Message;
import dev.ariadne.raft.core.ProgressState;
import dev.ariadne.raft.core.ProgressView;
import dev.ariadne.raft.core.Status;
import dev.ariadne.raft.membership.AddressBook;
import dev.ariadne.raft.membership.Configuration;
import dev.ariadne.raft.membership.NodeId;
import dev.ariadne.raft.node.RaftNode;
import dev.ariadne.raft.node.RaftNodeConfig;
import dev.ariadne.raft.replica.ReplicaStatus.Follower;
import dev.ariadne.raft.wiring.MetricsText;
import dev.ariadne.raft.wiring.RaftMetrics;
import dev.ariadne.raft.wiring.RaftSample;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.OptionalInt;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Makes the state of a node available to other threads, even while the node loop is blocked, and reports changes of the
 * leader. Any thread may call {@link #status} and {@link #metrics}. Only the node loop may call the other methods.
 */
final class StatusPublisher {
    private record Sample(RaftSample raft, AddressBook addresses, int sessions, long takenNanos) {}

    private final RaftNode node;
    private final ReplicaHost host;
    private final AppliedState<?> state;
    private final Consumer<LeaderChange> listener;
    private final Executor inOrder;

    /** The loop publishes on each tick, so a sample that is older than an election timeout shows that the loop is blocked. */
    private final long ageNanosMax;

    private final long startedNanos;
    private final Map<NodeId, Long> respondedNanos = new ConcurrentHashMap<>();
    private volatile Sample sample;

    private @Nullable NodeId reportedLeader;
    private long reportedTerm;
    private long fromNonMembers;

    StatusPublisher(
            RaftNode node,
            ReplicaHost host,
            RaftNodeConfig config,
            AppliedState<?> state,
            Consumer<LeaderChange> listener,
            Executor callbacks) {
        this.node = node;
        this.host = host;
        this.state = state;
        this.listener = listener;
        inOrder = MoreExecutors.newSequentialExecutor(callbacks);
        ageNanosMax = config.electionTicks() * config.tickNanos();
        startedNanos = host.now();
        sample = sample(null);
    }

    private Sample sample(@Nullable String failure) {
        return new Sample(
                host.sample(node, failure, fromNonMembers),
                node.addresses(),
                state.sessions().size(),
                host.now());
    }

    void droppedMessage() {
        fromNonMembers++;
    }

    void received(Message message) {
        if (message.isResponse() && node.isLeader()) {
            respondedNanos.put(message.from(), host.now());
        }
    }

    void publish() {
        sample = sample(sample.raft().failure());
        report(sample.raft().status().leader());
    }

    void stop(String reason) {
        sample = sample(reason);
        report(null);
    }

    private void report(@Nullable NodeId leader) {
        if (!Objects.equals(leader, reportedLeader) || (leader != null && node.term() != reportedTerm)) {
            reportedLeader = leader;
            reportedTerm = node.term();
            LeaderChange change =
                    new LeaderChange(reportedTerm, id(leader), node.id().equals(leader));
            inOrder.execute(() -> listener.accept(change));
        }
    }

    ReplicaStatus status(int pendingRequests) {
        Sample now = sample;
        Status core = now.raft().status();
        return new ReplicaStatus(
                (int) core.id().value(),
                core.role(),
                core.hardState().term(),
                id(core.leader()),
                core.hardState().commit(),
                core.applied(),
                core.last().index(),
                now.raft().snapshotIndex(),
                now.raft().diskFull(),
                now.raft().diskHung(),
                pendingRequests,
                members(core.configuration(), now.addresses()),
                core.progress().entrySet().stream()
                        .filter(peer -> !peer.getKey().equals(core.id()))
                        .map(peer -> follower(
                                peer.getKey(), peer.getValue(), core.last().index()))
                        .toList(),
                now.raft().data().format(),
                now.raft().data().differing().stream()
                        .map(member -> (int) member.value())
                        .toList());
    }

    String metrics(RaftMetrics counters, long pendingRequests) {
        Sample now = sample;
        boolean isBlocked = host.now() - now.takenNanos() > ageNanosMax;
        MetricsText out = counters.text(isBlocked ? now.raft().asUnresponsive() : now.raft());
        out.gauge("ariadne_sessions", "Clients whose last request the cluster remembers.", now.sessions());
        out.gauges(
                "ariadne_waiting",
                "Requests pending at the node.",
                "kind",
                Collections.singletonMap("requests", pendingRequests));
        return out.toString();
    }

    private Follower follower(NodeId id, ProgressView progress, long lastIndex) {
        long responded = respondedNanos.getOrDefault(id, startedNanos);
        return new Follower(
                (int) id.value(),
                progress.match(),
                lastIndex - progress.match(),
                progress.state() == ProgressState.SNAPSHOT,
                Duration.ofNanos(host.now() - responded));
    }

    static List<Member> members(Configuration configuration, AddressBook addresses) {
        return addresses.contacts().entrySet().stream()
                .map(member -> new Member(
                        (int) member.getKey().value(),
                        member.getValue().address(),
                        configuration.isVoter(member.getKey())))
                .toList();
    }

    static OptionalInt id(@Nullable NodeId node) {
        return node == null ? OptionalInt.empty() : OptionalInt.of((int) node.value());
    }
}
