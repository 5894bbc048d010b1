package dev.ariadne.sim.network;

import org.jetbrains.annotations.ApiStatus.Internal;

/**
 * Counts messages by outcome, for one direction of a link or for the whole network. A duplicate is counted in {@code duplicated} and again
 * under its final outcome.
 *
 * @param corrupted messages that had a byte changed; also counted under their final outcome
 * @param lost messages dropped by random loss
 * @param overflowed messages that did not fit into the queue of a link with limited bandwidth
 * @param held messages held by a clogged link; also counted under their final outcome
 * @param cutOff messages dropped because the link was cut when they were sent or when they would have arrived
 * @param reset messages that were in flight when the connection was reset
 * @param unreceived messages that arrived at an endpoint without a receiver
 */
@Internal
public record NetworkCounters(
        long sent,
        long delivered,
        long duplicated,
        long corrupted,
        long lost,
        long overflowed,
        long held,
        long cutOff,
        long reset,
        long unreceived) {
    static final NetworkCounters NONE = new NetworkCounters(0, 0, 0, 0, 0, 0, 0, 0, 0, 0);

    /** Returns the number of messages in flight. */
    public long underWay() {
        return sent + duplicated - delivered - lost - overflowed - cutOff - reset - unreceived;
    }

    NetworkCounters plus(NetworkCounters other) {
        return new NetworkCounters(
                sent + other.sent,
                delivered + other.delivered,
                duplicated + other.duplicated,
                corrupted + other.corrupted,
                lost + other.lost,
                overflowed + other.overflowed,
                held + other.held,
                cutOff + other.cutOff,
                reset + other.reset,
                unreceived + other.unreceived);
    }
}
