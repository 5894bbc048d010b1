package dev.ariadne.raft.core;

/**
 * The way in which a leader confirms that it is still the leader before it serves a read (§6.4 of the dissertation).
 */
public enum ReadOption {
    /** A quorum confirms the leadership after the read has arrived. */
    SAFE,
    /**
     * The leader relies on a recent confirmation by a quorum. After the leader has sent a heartbeat that a quorum
     * acknowledges, no other node can be elected for one election timeout minus the configured clock drift.
     */
    LEASE,
    /**
     * Uses {@link #LEASE} for reads that request it, and {@link #SAFE} for all others. Voters always honour the lease.
     */
    LEASE_IF_ASKED
}
