package dev.ariadne.raft.core;

import dev.ariadne.raft.membership.JointConfig;
import dev.ariadne.raft.membership.NodeId;
import java.util.Map;
import java.util.TreeMap;

/**
 * The leader lease: the period in which no other node can have become leader.
 *
 * <p>A follower that responds to a heartbeat does not vote for another node for one election timeout after the
 * heartbeat arrived. The lease therefore starts at the <em>send</em> time of the last heartbeat that a quorum
 * acknowledged. It lasts for an election timeout minus the allowed clock drift. One more tick is subtracted, because a
 * follower's first tick may come immediately. In etcd the lease starts at the last quorum check, so an isolated leader
 * serves reads for almost two election timeouts.
 */
final class Lease {
    private final long ticks;
    private final Map<NodeId, Long> answered = new TreeMap<>();
    private boolean given;

    Lease(RaftConfig config) {
        ticks = (long) config.electionTicks() - 1 - config.leaseDriftTicks();
    }

    /** Records that a follower acknowledged the heartbeat that was sent at tick {@code sent}. */
    void answered(NodeId from, long sent) {
        answered.merge(from, sent, Math::max);
    }

    /**
     * Revokes the lease when the leader sends TimeoutNow, because voters do not honour the lease in the election that
     * this message starts.
     */
    void giveUp() {
        given = true;
    }

    boolean holds(long now, NodeId self, JointConfig quorum) {
        long since = quorum.committedIndex(
                voter -> voter.equals(self) ? now : answered.getOrDefault(voter, Long.MIN_VALUE / 2));
        return !given && now - Math.min(now, since) < ticks;
    }
}
