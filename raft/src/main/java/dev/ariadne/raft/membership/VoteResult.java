package dev.ariadne.raft.membership;

import org.jetbrains.annotations.ApiStatus.Internal;

/** The outcome of an election, given the votes received so far. */
@Internal
public enum VoteResult {
    PENDING,
    LOST,
    WON
}
