package dev.ariadne.raft.node;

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
 * Makes a leader resign if full or hung disks keep it from serving clients. Heartbeats do not wait for the disk, so
 * neither the followers' timeouts nor CheckQuorum would replace such a leader.
 *
 * <p>A leader that cannot write cannot apply entries either. It transfers its leadership, and steps down if that fails.
 * A leader also steps down if it reaches a quorum only by counting followers that cannot write.
 *
 * <p>In both cases, the leader stays if the other voters could not commit without it. A problem that affects all disks
 * therefore causes no election, and the leader continues to serve reads.
 */
final class Resignation {
    private final RawNode raw;
    private final DiskHealth disk;
    private final Succession succession;
    private final ElectionTimerPause electionPause;
    private final RaftNodeConfig config;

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

    Resignation(RawNode raw, DiskHealth disk, Succession succession, ElectionTimerPause electionPause, RaftNodeConfig config) {
        this.raw = raw;
        this.disk = disk;
        this.succession = succession;
        this.electionPause = electionPause;
        this.config = config;
    }

    void observe(Message message) {
        if (message instanceof Message.HeartbeatResponse) {
            lastHeard.put(message.from(), ticks);
        } else if (message instanceof Message.SnapshotChunkResponse
                || (message instanceof Message.AppendEntriesResponse response && response.index() <= raw.commit())) {
            lastProgress = ticks;
        }
    }

    void tick() {
        ticks++;
        boolean leads = raw.role() == Role.LEADER;
        if (!leads || raw.commit() != lastCommit || raw.termAt(raw.commit() + 1) == 0) {
            lastProgress = ticks;
            lastCommit = raw.commit();
        }
        if (leads && !disk.isWritable()) {
            handOver();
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
        if (successor != null && raw.status().transferee() == null) {
            raw.transferLeadership(successor);
        }
    }

    /** Steps down without a successor, and lets the other voters campaign first. */
    void stepAside() {
        raw.stepDown();
        electionPause.pauseFor(3L * config.electionTicks());
    }

    private boolean isCommitStalled() {
        return hasTimedOut(lastProgress) && (ticks - lastProgress) * config.tickNanos() >= config.diskTimeoutNanos();
    }

    /**
     * Starts the next transfer or steps down, once the previous step has timed out. A hung disk has already kept
     * clients waiting, so it gets one immediate transfer. A full disk gets time to free space, and then two transfers.
     */
    private void handOver() {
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
