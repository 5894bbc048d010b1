package dev.ariadne.raft.wiring;

import static java.util.concurrent.TimeUnit.NANOSECONDS;
import static java.util.concurrent.TimeUnit.SECONDS;

import dev.ariadne.raft.core.ProgressState;
import dev.ariadne.raft.host.Address;
import dev.ariadne.raft.host.NodeLoop;
import dev.ariadne.raft.host.QuorumTrial;
import dev.ariadne.raft.host.TcpTransport;
import dev.ariadne.raft.log.Entry;
import dev.ariadne.raft.membership.Contact;
import dev.ariadne.raft.membership.NodeId;
import dev.ariadne.raft.node.RaftNode;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Replaces a leader that is much slower than a quorum of the other voters, although it misses no timeout. Only the node
 * loop may use this class.
 *
 * <p>The leader transfers its leadership only on evidence that a successor would do better, so a cluster in which all
 * nodes are slow keeps its leader. For a slow disk, the evidence is that the followers commit entries long before the
 * leader has stored them. Slow heartbeats can have their cause at either end, so a follower must first pass a
 * {@link QuorumTrial}.
 */
final class SlowLeaderTransfer {
    /** A follower must be this many times faster. A leader's link carries each entry once for every follower. */
    private static final int TRIAL_FACTOR = 3;

    /** A node that becomes the leader within this time after passing a trial is the slow leader's successor. */
    private static final long SUCCESSION_NANOS = SECONDS.toNanos(10);

    private record Transfer(NodeId to, long deadline) {}

    private record PassedTrial(long at, long delayNanos) {}

    private final HostConfig config;
    private final RaftNode node;
    private final LeaderDelays delays;
    private final NodeLoop loop;
    private final TcpTransport transport;
    private final Consumer<String> warnings;
    private final long tickNanos;

    /** The detector for this node's leadership in {@link #term}. */
    private SlowLeaderDetector detector;

    /**
     * The most bytes that were uncommitted during the slow round trips. The heartbeats have waited behind these entries,
     * and so would the heartbeats of a successor.
     */
    private long backlog;

    private long term;
    private long nextTick;
    private @Nullable Transfer transfer;
    private @Nullable PassedTrial passed;

    SlowLeaderTransfer(
            HostConfig config,
            RaftNode node,
            LeaderDelays delays,
            NodeLoop loop,
            TcpTransport transport,
            Consumer<String> warnings) {
        this.config = config;
        this.node = node;
        this.delays = delays;
        this.loop = loop;
        this.transport = transport;
        this.warnings = warnings;
        tickNanos = config.raft().tickNanos();
        detector = new SlowLeaderDetector(tickNanos, 0);
        nextTick = node.nextWake();
    }

    /** Records that this node has passed the trial of a slow leader. */
    void passed(long now, QuorumTrial trial) {
        passed = new PassedTrial(now, trial.delayNanos());
    }

    /** Call this after each turn of the loop. */
    void flushed() {
        long firstTick = nextTick;
        nextTick = node.nextWake();
        if (!node.isLeader()) {
            return;
        }
        delays.flushed(node);
        if (nextTick != firstTick && config.raft().slowLeaderHandover()) {
            tick(loop.now(), firstTick);
        }
    }

    private void tick(long now, long firstTick) {
        if (term != node.term()) {
            term = node.term();
            transfer = null;
            PassedTrial trial = passed;
            boolean isSuccessor = trial != null && now - trial.at() < SUCCESSION_NANOS;
            detector = new SlowLeaderDetector(tickNanos, trial != null && isSuccessor ? trial.delayNanos() : 0);
        }
        if (transfer != null) {
            continueTransfer(now, transfer);
            return;
        }
        delays.takeWrite(now).ifPresent(detector::add);
        long roundTrip = delays.heartbeatNanos(now, node);
        for (long due = Math.max(firstTick, nextTick - electionNanos()); due < nextTick; due += tickNanos) {
            detector.addRoundTrip(now - due + roundTrip); // a late tick shows that the process was not running
        }
        backlog = detector.hasSlowRoundTrips() ? Math.max(backlog, uncommittedBytes()) : 0;
        long slowNanos = detector.takeSlowRoundTrip();
        if (detector.takeSlowDisk()) {
            delays.successor(now, node)
                    .ifPresent(to -> startTransfer(now, to, "its disk is much slower than the followers' disks"));
        } else if (slowNanos > 0 && !isSendingSnapshot()) {
            // Behind a slow leader's links, all followers look alike. The first one to pass its trial takes over.
            upToDateVoters().forEach(to -> startTrial(to, slowNanos));
        }
    }

    private List<NodeId> upToDateVoters() {
        return node.status().progress().entrySet().stream()
                .filter(peer -> !peer.getKey().equals(node.id())
                        && node.configuration().voters().contains(peer.getKey())
                        && peer.getValue().match() >= node.commit())
                .map(Map.Entry::getKey)
                .toList();
    }

    private long uncommittedBytes() {
        return Entry.payloadSize(node.entries(node.commit() + 1, node.lastIndex() + 1));
    }

    /** A snapshot may fill the leader's link. A successor would have to start that transfer again. */
    private boolean isSendingSnapshot() {
        return node.status().progress().values().stream().anyMatch(peer -> peer.state() == ProgressState.SNAPSHOT);
    }

    private void startTrial(NodeId successor, long delayNanos) {
        Contact contact = node.addresses().get(successor);
        if (contact == null || !Address.isOne(contact.address())) {
            return;
        }
        int bytes = (int) Math.min(backlog, QuorumTrial.BYTES_MAX);
        double share = backlog == 0 ? 1 : (double) bytes / backlog;
        long limitNanos = (long) (share * (double) delayNanos / TRIAL_FACTOR);
        QuorumTrial trial = new QuorumTrial(node.id(), bytes, limitNanos, delayNanos);
        long trialTerm = term;
        Thread thread = new Thread(
                () -> {
                    if (trial.runAt(Address.parse(contact.address()), config.wire())) {
                        loop.post(now -> trialPassed(now, trialTerm, successor, delayNanos));
                    }
                },
                "trial-" + successor);
        thread.setDaemon(true);
        thread.setUncaughtExceptionHandler((t, bug) -> loop.fail(t.getName() + ": " + bug, bug));
        thread.start();
    }

    private void trialPassed(long now, long trialTerm, NodeId faster, long delayNanos) {
        if (node.isLeader() && node.term() == trialTerm && transfer == null) {
            startTransfer(
                    now,
                    faster,
                    "it needs " + NANOSECONDS.toMillis(delayNanos)
                            + " ms to reach a quorum, so its links or its processor are much slower");
        }
    }

    private void startTransfer(long now, NodeId successor, String reason) {
        warnings.accept("node " + node.id() + " transfers its leadership to node " + successor + ", because " + reason);
        transfer = new Transfer(successor, now + 2 * electionNanos());
        continueTransfer(now, transfer);
    }

    private void continueTransfer(long now, Transfer running) {
        if (now < running.deadline()) {
            node.transferLeadership(now, running.to()); // has no effect while the core's own attempt is running
        } else {
            node.resign(now);
            transport.discardQueued(); // queued entries would keep the followers from electing a leader
        }
        loop.post(later -> {}); // the next turn flushes the messages
    }

    private long electionNanos() {
        return config.raft().electionTicks() * tickNanos;
    }
}
