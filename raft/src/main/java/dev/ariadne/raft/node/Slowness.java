package dev.ariadne.raft.node;

import org.jetbrains.annotations.ApiStatus.Internal;

/** A way in which a leader can be slower than the other voters, although it misses no timeout. */
@Internal
public enum Slowness {
    /** Most entries are committed long before the leader has stored them. */
    DISK,
    /** The leader's disk stalls for much more time than the disk of its successor. */
    STALLS,
    /** The leader's links or its processor delay the round trips to a quorum. */
    ROUND_TRIPS
}
