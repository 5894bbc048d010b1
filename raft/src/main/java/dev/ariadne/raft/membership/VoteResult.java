package dev.ariadne.raft.membership;

/** The outcome of an election, given the votes received so far. */
public enum VoteResult {
    PENDING,
    LOST,
    WON
}
