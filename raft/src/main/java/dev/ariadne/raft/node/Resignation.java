package dev.ariadne.raft.node;

import dev.ariadne.raft.core.Campaign;
import dev.ariadne.raft.core.Message;
import dev.ariadne.raft.core.ProgressState;
import dev.ariadne.raft.core.RawNode;
import dev.ariadne.raft.core.Role;
import dev.ariadne.raft.core.Status;
import dev.ariadne.raft.membership.NodeId;
import dev.ariadne.raft.membership.VoteResult;
import java.util.Comparator;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Decides when a leader gives up its role on its own initiative. The core only handles a higher term, a lost quorum and
 * a transfer that a caller requests. The other classes in this note supply facts or soften the consequences.
 *
 * <p><b>The leader leaves the cluster.</b> It transfers its leadership as soon as {@link Succession} names a voter that
 * has the committed change.
 *
 * <p><b>Disks are full or hung,</b> as {@link DiskHealth} reports. Heartbeats do not wait for the disk, so no timeout
 * would replace a leader that cannot write. Such a leader transfers its leadership, and steps down if that fails. A
 * leader also steps down if it reaches a quorum only by counting followers that cannot write. In both cases, it stays
 * if the other voters could not commit without it, so a problem of all disks causes no election, and reads continue.
 *
 * <p><b>The leader is slow.</b> The evidence needs a precise clock and sockets, so the host collects it:
 * {@code LeaderDelays} times writes and heartbeats, {@code SlowLeaderDetector} sums them up for each {@link Slowness},
 * a {@code QuorumTrial} shows whether a follower has faster links, and {@code SlowLeaderMonitor} reports the results.
 * A handover fails the requests in flight and restarts snapshot transfers, so it must be likely to gain more than that:
 *
 * <ul>
 *   <li>All evidence is relative to the followers, so nodes that are equally slow keep their leader.
 *   <li>Nodes may also be slow in turn. After a recent transfer in the {@link TransferHistory}, the slowness must
 *       therefore last longer. The backoff never forbids a handover, because the successor may really be sick.
 *   <li>While a follower receives a snapshot, only a continuously slow disk counts. The required time doubles with each
 *       recent transfer, so that the snapshot gets ever more time to arrive. A transfer that keeps failing does not count.
 * </ul>
 *
 * <p>A slow leader whose transfer fails steps down, and {@link ElectionTimerPause} keeps it from winning the election.
 */
final class Resignation {
    /**
     * The time for which a slow disk is tolerated during a backoff. A longer time prevents more needless handovers, but
     * the oracle Throughput of {@code ./ariadne fuzz production} allows a sick leader only 10 s.
     */
    private static final long BACKOFF_MILLIS = 5_000;

    /** The transfer of a slow leader, which it repeats until the deadline. */
    private record Handover(long term, NodeId to, long deadlineTick, Runnable onStepDown) {}

    private final RawNode raw;
    private final DiskHealth disk;
    private final OutgoingSnapshots snapshots;
    private final Succession succession;
    private final ElectionTimerPause electionPause;
    private final RaftNodeConfig config;
    private final AbandonedJobs abandoned;
    private final TransferHistory history = new TransferHistory();

    private @Nullable Handover handover;

    /** The target of the core's transfer at the end of the previous tick, regardless of its cause. */
    private @Nullable NodeId awaited;

    /** The tick of each follower's latest heartbeat response. */
    private final Map<NodeId, Long> lastHeard = new TreeMap<>();

    private long ticks;

    /** The last tick at which this node could write or was not the leader. */
    private long lastWritable;

    /** The number of transfers since {@link #lastWritable}. The next two fields describe the latest transfer. */
    private int transfers;

    private long lastTransfer;
    private @Nullable NodeId transferee;

    /** The last tick at which no entry was uncommitted, the commit index advanced, or a follower was catching up. */
    private long lastProgress;

    private long lastCommit;

    Resignation(
            RawNode raw,
            DiskHealth disk,
            OutgoingSnapshots snapshots,
            Succession succession,
            ElectionTimerPause electionPause,
            AbandonedJobs abandoned,
            RaftNodeConfig config) {
        this.raw = raw;
        this.disk = disk;
        this.snapshots = snapshots;
        this.succession = succession;
        this.electionPause = electionPause;
        this.config = config;
        this.abandoned = abandoned;
    }

    void observe(Message message) {
        if (message instanceof Message.HeartbeatResponse) {
            lastHeard.put(message.from(), ticks);
        } else if (message instanceof Message.SnapshotChunkResponse
                || (message instanceof Message.AppendEntriesResponse response && response.index() <= raw.commit())) {
            lastProgress = ticks;
        } else if (message instanceof Message.RequestVote vote && vote.campaign() == Campaign.TRANSFER) {
            history.add(nanos(), vote.term());
        } else if (message instanceof Message.TimeoutNow) {
            history.add(nanos(), message.term() + 1);
        }
    }

    void tick() {
        ticks++;
        if (awaited != null && raw.role() == Role.LEADER && raw.transferee() == null) {
            abandoned.add(BackgroundJob.LEADERSHIP_TRANSFER, "node " + awaited + " has not taken over");
        }
        continueHandover();
        checkDisks();
        awaited = raw.transferee();
    }

    private long nanos() {
        return ticks * config.tickNanos();
    }

    /** Whether a slowness that has lasted for the given time justifies a handover now. */
    boolean isTooSlow(Slowness slowness, long nanos) {
        return config.slowLeaderHandover()
                && raw.role() == Role.LEADER
                && handover == null
                && raw.transferee() == null
                && nanos / 1_000_000 >= toleratedMillis(slowness);
    }

    private long toleratedMillis(Slowness slowness) {
        int recent = history.recent(nanos());
        if (snapshots.isProgressing()) {
            return slowness == Slowness.DISK ? BACKOFF_MILLIS << recent : Long.MAX_VALUE;
        }
        return switch (slowness) {
            case DISK -> recent == 0 ? 3_000 : BACKOFF_MILLIS;
            case STALLS -> recent == 0 ? 1_500 : BACKOFF_MILLIS;
            case ROUND_TRIPS -> recent == 0 ? 2_000 : 4_000; // the trial and the transfer are slow too
        };
    }

    /** See {@link RaftNode#reportSlowness}. */
    boolean reportSlowness(Slowness slowness, long nanos, NodeId successor, Runnable onStepDown) {
        if (!isTooSlow(slowness, nanos)) {
            return false;
        }
        handover = new Handover(raw.term(), successor, ticks + 2L * config.electionTicks(), onStepDown);
        history.add(nanos(), raw.term() + 1);
        continueHandover();
        return true;
    }

    private void continueHandover() {
        Handover running = handover;
        if (running == null || raw.role() != Role.LEADER || raw.term() != running.term()) {
            handover = null;
        } else if (ticks < running.deadlineTick()) {
            raw.transferLeadership(running.to()); // has no effect while the core's own attempt is running
        } else {
            stepAside();
            running.onStepDown().run();
        }
    }

    private void checkDisks() {
        boolean leads = raw.role() == Role.LEADER;
        if (!leads || raw.commit() != lastCommit || raw.termAt(raw.commit() + 1) == 0) {
            lastProgress = ticks;
            lastCommit = raw.commit();
        }
        if (leads && !disk.isWritable()) {
            resignIfDue();
            return;
        }
        lastWritable = ticks;
        transfers = 0;
        if (config.checkQuorum() && isCommitStalled() && othersMayCommit(raw.status(), raw.commit() + 1)) {
            raw.stepDown();
        }
    }

    /** Transfers leadership if the change with which this leader leaves has been committed. */
    void transferIfLeaving() {
        NodeId successor = succession.readySuccessor();
        if (successor != null && raw.transferee() == null) {
            raw.transferLeadership(successor);
        }
    }

    /** Steps down without a successor, and lets the other voters campaign first. */
    void stepAside() {
        raw.stepDown();
        electionPause.pauseFor(3L * config.electionTicks());
    }

    boolean isCommitStalled() {
        return hasTimedOut(lastProgress) && (ticks - lastProgress) * config.tickNanos() >= config.diskTimeoutNanos();
    }

    /**
     * Starts the next transfer or steps down, once the previous step has timed out. A hung disk has already kept
     * clients waiting, so it gets one immediate transfer. A full disk gets time to free space, and then two transfers.
     */
    private void resignIfDue() {
        boolean isDue = transfers > 0 ? hasTimedOut(lastTransfer) : disk.isHung() || hasTimedOut(lastWritable);
        if (!isDue) {
            return;
        }
        Status status = raw.status();
        // The other nodes may already use a configuration that this node cannot apply.
        boolean mayHaveOldVoters = raw.isChanging() && raw.applied() < raw.commit();
        if (!mayHaveOldVoters && !othersMayCommit(status, status.last().index())) {
            return;
        }
        transferee = chooseTransferee(status);
        if (transferee == null || transfers >= (disk.isHung() ? 1 : 2)) {
            raw.stepDown();
        } else {
            raw.transferLeadership(transferee);
            transfers++;
            lastTransfer = ticks;
        }
    }

    /** Returns the most up-to-date voter that responds. Among equals, it avoids the previous transferee. */
    private @Nullable NodeId chooseTransferee(Status status) {
        return status.progress().keySet().stream()
                .filter(peer -> status.configuration().isVoter(peer) && responds(peer))
                .max(Comparator.comparingLong((NodeId peer) -> Objects.requireNonNull(
                                        status.progress().get(peer))
                                .match())
                        .thenComparing(peer -> !peer.equals(transferee)))
                .orElse(null);
    }

    /**
     * Whether a quorum remains without this node and without the followers that respond to heartbeats but have not
     * stored the given entry. An unreachable follower may be healthy, and so may a follower that waits for a snapshot
     * from this node's hung disk.
     */
    private boolean othersMayCommit(Status status, long index) {
        Map<NodeId, Boolean> mayWrite = new TreeMap<>();
        status.progress().forEach((peer, progress) -> {
            boolean waitsForUs = disk.isHung() && progress.state() == ProgressState.SNAPSHOT;
            mayWrite.put(peer, progress.match() >= index || waitsForUs || !responds(peer));
        });
        mayWrite.put(status.id(), false);
        return status.configuration().quorum().vote(mayWrite) == VoteResult.WON;
    }

    private boolean responds(NodeId peer) {
        Long heard = lastHeard.get(peer);
        return heard != null && !hasTimedOut(heard);
    }

    private boolean hasTimedOut(long since) {
        return ticks - since >= config.electionTicks();
    }
}
