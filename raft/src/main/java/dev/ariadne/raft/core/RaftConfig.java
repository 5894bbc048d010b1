package dev.ariadne.raft.core;

import static com.google.common.base.Preconditions.checkArgument;

import dev.ariadne.raft.membership.NodeId;

/**
 * The configuration of the Raft core. Size limits are measured with {@link dev.ariadne.raft.log.Entry#size} unless
 * stated otherwise, and always allow at least one entry.
 *
 * @param id the ID of this node
 * @param electionTicks the election timeout E. A follower that does not hear from a leader campaigns after a random
 *     time of E to 2E - 1 ticks.
 * @param heartbeatTicks the heartbeat interval; should be well below {@code electionTicks}
 * @param preVote whether a node checks that it could win before it starts an election, so that a node that was
 *     partitioned does not disrupt the cluster
 * @param checkQuorum whether a leader steps down if it has not heard from a quorum for E ticks, and whether a node
 *     ignores candidates if it has heard from a leader within E ticks
 * @param readOption see {@link ReadOption}; leases require {@code checkQuorum}
 * @param leaseDriftTicks the maximum drift between the clocks of two nodes over E ticks; the lease is shortened by this
 *     amount
 * @param forwardProposals whether a follower forwards proposals to the leader instead of rejecting them
 * @param validateConfChanges whether the leader rejects membership changes that are invalid or cannot be applied yet
 * @param stepDownOnRemoval whether a leader that is no longer a voter steps down immediately
 * @param asyncStorageWrites whether several {@link Ready} batches may be outstanding. If so, entries are applied only
 *     after they are durable, and the application calls {@link RawNode#persisted} and {@link RawNode#applied} instead
 *     of {@link RawNode#advance}.
 * @param coalesceAppends whether the leader sends entries and the commit index once per {@link Ready}, instead of after
 *     every proposal and response as etcd does
 * @param limits see {@link Limits}
 */
public record RaftConfig(
        NodeId id,
        int electionTicks,
        int heartbeatTicks,
        boolean preVote,
        boolean checkQuorum,
        ReadOption readOption,
        int leaseDriftTicks,
        boolean forwardProposals,
        boolean validateConfChanges,
        boolean stepDownOnRemoval,
        boolean asyncStorageWrites,
        boolean coalesceAppends,
        Limits limits) {
    /**
     * Flow control limits.
     *
     * @param messageBytes the maximum size of the entries in one {@link Message.AppendEntries}
     * @param inflightMessages the maximum number of unacknowledged messages with entries per follower
     * @param inflightBytes the maximum unacknowledged entry payload per follower
     * @param applyBytes the maximum size of committed entries that are handed out but not applied yet
     * @param uncommittedBytes the maximum entry payload in the uncommitted tail of the leader's log
     */
    public record Limits(
            long messageBytes, int inflightMessages, long inflightBytes, long applyBytes, long uncommittedBytes) {
        /** Limits so high that they have no practical effect. */
        public static final Limits NONE =
                new Limits(Long.MAX_VALUE, 1 << 20, Long.MAX_VALUE, Long.MAX_VALUE, Long.MAX_VALUE);

        public Limits {
            checkArgument(messageBytes >= 0, "messageBytes is %s, but must not be negative", messageBytes);
            checkArgument(inflightMessages > 0, "inflightMessages is %s, but must be positive", inflightMessages);
            checkArgument(
                    inflightBytes >= messageBytes,
                    "inflightBytes is %s, but must be at least messageBytes (%s)",
                    inflightBytes,
                    messageBytes);
            checkArgument(applyBytes > 0, "applyBytes is %s, but must be positive", applyBytes);
            checkArgument(uncommittedBytes > 0, "uncommittedBytes is %s, but must be positive", uncommittedBytes);
        }
    }

    public RaftConfig {
        checkArgument(heartbeatTicks > 0, "heartbeatTicks is %s, but must be positive", heartbeatTicks);
        checkArgument(
                electionTicks > heartbeatTicks,
                "electionTicks is %s, but must be greater than heartbeatTicks (%s)",
                electionTicks,
                heartbeatTicks);
        checkArgument(readOption == ReadOption.SAFE || checkQuorum, "lease reads require checkQuorum");
        checkArgument(
                leaseDriftTicks >= 0 && leaseDriftTicks < electionTicks,
                "leaseDriftTicks is %s, but must be between 0 and %s",
                leaseDriftTicks,
                electionTicks - 1);
    }

    /**
     * Returns the defaults: an election timeout of 10 ticks, a heartbeat every tick, PreVote, CheckQuorum, 1 MiB per
     * message, 256 messages in flight, and coalesced appends.
     */
    public static RaftConfig defaults(NodeId id) {
        Limits limits = new Limits(1 << 20, 256, Long.MAX_VALUE, 1 << 20, Long.MAX_VALUE);
        return new RaftConfig(id, 10, 1, true, true, ReadOption.SAFE, 1, true, true, true, false, true, limits);
    }
}
