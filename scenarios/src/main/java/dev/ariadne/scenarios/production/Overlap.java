package dev.ariadne.scenarios.production;

import java.util.List;

/** The trouble that a cluster has in addition to a situation. In a plan, it is the situation's optional parameter {@code during}. */
enum Overlap {
    NONE,
    FOLLOWER_DOWN,
    FOLLOWER_CUT_OFF,
    /** A follower receives the messages of the other members late, so its state is always old. */
    FOLLOWER_BEHIND,
    FOLLOWER_SLOW_DISK,
    /** A follower loses power again soon after each start. */
    FOLLOWER_CRASHING,
    /** Connections between the members are reset at random times. */
    RESETS,
    /** The leader crashes, pauses or is cut off while it handles a request of the operator. */
    LEADER_FAULTS;

    /** The overlaps whose follower cannot win an election. */
    static final List<Overlap> ABSENT_FOLLOWER = List.of(FOLLOWER_DOWN, FOLLOWER_CUT_OFF);

    static final List<Overlap> ANY_FOLLOWER =
            List.of(FOLLOWER_DOWN, FOLLOWER_CUT_OFF, FOLLOWER_BEHIND, FOLLOWER_SLOW_DISK, FOLLOWER_CRASHING);
}
