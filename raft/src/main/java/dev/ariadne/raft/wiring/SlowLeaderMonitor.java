package dev.ariadne.raft.wiring;

import static java.util.concurrent.TimeUnit.NANOSECONDS;
import static java.util.concurrent.TimeUnit.SECONDS;

import dev.ariadne.raft.host.Address;
import dev.ariadne.raft.host.NodeLoop;
import dev.ariadne.raft.host.QuorumTrial;
import dev.ariadne.raft.host.TcpTransport;
import dev.ariadne.raft.log.Entry;
import dev.ariadne.raft.membership.Contact;
import dev.ariadne.raft.membership.NodeId;
import dev.ariadne.raft.node.RaftNode;
import dev.ariadne.raft.node.Slowness;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Collects the evidence that a successor would be faster than this leader, and reports it to the node. The node's
 * {@code Resignation} decides, and has the design note. Only the node loop may use this class.
 *
 * <p>For a slow disk, the evidence is that the followers commit entries long before the
 * leader has stored them. Slow heartbeats can have their cause at either end, so a follower must first pass a
 * {@link QuorumTrial}.
 */
final class SlowLeaderMonitor {
    /** A follower must be this many times faster. A leader's link carries each entry once for every follower. */
    private static final int TRIAL_FACTOR = 3;

    /** A node that becomes the leader within this time after passing a trial is the slow leader's successor. */
    private static final long SUCCESSION_NANOS = SECONDS.toNanos(10);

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
    private @Nullable PassedTrial passed;

    SlowLeaderMonitor(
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
        if (nextTick != firstTick) {
            tick(loop.now(), firstTick);
        }
    }

    private void tick(long now, long firstTick) {
        if (term != node.term()) {
            term = node.term();
            PassedTrial trial = passed;
            boolean isSuccessor = trial != null && now - trial.at() < SUCCESSION_NANOS;
            detector = new SlowLeaderDetector(tickNanos, trial != null && isSuccessor ? trial.delayNanos() : 0);
        }
        detector.tick(delays.stalled(now, SlowLeaderDetector.STALL_NANOS_MIN));
        if (delays.takeWrite(now).map(detector::add).orElse(false)) {
            delays.successor(now, node).ifPresent(this::reportSlowDisk);
        }
        long roundTrip = delays.heartbeatNanos(now, node);
        for (long due = Math.max(firstTick, nextTick - electionNanos()); due < nextTick; due += tickNanos) {
            detector.addRoundTrip(now - due + roundTrip); // a late tick shows that the process was not running
        }
        long score = detector.slowRoundTripsNanos();
        backlog = score > 0 ? Math.max(backlog, uncommittedBytes()) : 0;
        if (score > 0 && node.isTooSlow(Slowness.ROUND_TRIPS, score)) {
            long slowNanos = detector.takeSlowRoundTrip();
            // Behind a slow leader's links, all followers look alike. The first one to pass its trial takes over.
            upToDateVoters().forEach(to -> startTrial(to, slowNanos, score));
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

    private void startTrial(NodeId successor, long delayNanos, long score) {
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
                        loop.post(now -> trialPassed(trialTerm, successor, delayNanos, score));
                    }
                },
                "trial-" + successor);
        thread.setDaemon(true);
        thread.setUncaughtExceptionHandler((t, bug) -> loop.fail(t.getName() + ": " + bug, bug));
        thread.start();
    }

    private void trialPassed(long trialTerm, NodeId faster, long delayNanos, long score) {
        if (node.term() == trialTerm) {
            report(
                    Slowness.ROUND_TRIPS,
                    score,
                    faster,
                    "it needs " + NANOSECONDS.toMillis(delayNanos)
                            + " ms to reach a quorum, so its links or its processor are much slower");
        }
    }

    private void reportSlowDisk(NodeId successor) {
        String reason = "its disk is much slower than the followers' disks";
        report(Slowness.DISK, detector.slowDiskNanos(), successor, reason);
        report(Slowness.STALLS, detector.excessStallNanos(successor), successor, reason);
    }

    private void report(Slowness slowness, long score, NodeId successor, String reason) {
        // After a failed transfer, queued entries would keep the followers from electing a leader.
        if (node.reportSlowness(slowness, score, successor, transport::discardQueued)) {
            warnings.accept(
                    "node " + node.id() + " transfers its leadership to node " + successor + ", because " + reason);
            loop.post(later -> {}); // the next turn flushes the messages
        }
    }

    private long electionNanos() {
        return config.raft().electionTicks() * tickNanos;
    }
}
