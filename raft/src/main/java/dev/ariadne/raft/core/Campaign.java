package dev.ariadne.raft.core;

/** The kind of a campaign. */
public enum Campaign {
    /**
     * A PreVote round, which checks whether the node could win an election before it disrupts the cluster with a higher
     * term (§9.6 of the dissertation).
     */
    PRE_ELECTION,
    ELECTION,
    /**
     * An election for a leadership transfer. Voters take part even if they have a live leader (§3.10 of the
     * dissertation).
     */
    TRANSFER
}
