package dev.ariadne.raft.membership;

import java.util.List;
import java.util.Map;
import java.util.function.ToLongFunction;
import java.util.stream.Stream;
import org.jetbrains.annotations.ApiStatus.Internal;

/**
 * The quorum rule of joint consensus. Every decision needs a majority of both halves (§6), so neither the old nor the
 * new voters can decide alone. If the outgoing half is empty, a majority of the incoming half is enough.
 *
 * @param incoming the new voters
 * @param outgoing the previous voters; empty unless the configuration is joint
 */
@Internal
public record JointConfig(Majority incoming, Majority outgoing) {
    /** Returns the voters of both halves, in ascending order. */
    public List<NodeId> voters() {
        return Stream.concat(incoming.voters().stream(), outgoing.voters().stream())
                .sorted()
                .distinct()
                .toList();
    }

    /** Tallies the votes. An election is won if both halves are won, and lost as soon as either half is lost. */
    public VoteResult vote(Map<NodeId, Boolean> votes) {
        VoteResult first = incoming.vote(votes);
        VoteResult second = outgoing.vote(votes);
        if (first == second) {
            return first;
        }
        return first == VoteResult.LOST || second == VoteResult.LOST ? VoteResult.LOST : VoteResult.PENDING;
    }

    /**
     * Returns the highest index that a majority of both halves has acknowledged, or {@code Long.MAX_VALUE} if there are
     * no voters.
     */
    public long committedIndex(ToLongFunction<NodeId> acknowledged) {
        return Math.min(incoming.committedIndex(acknowledged), outgoing.committedIndex(acknowledged));
    }
}
