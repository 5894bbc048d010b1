package dev.ariadne.raft.membership;

import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.function.ToLongFunction;
import org.jetbrains.annotations.ApiStatus.Internal;

/**
 * A majority quorum over a set of voters. Any two majorities overlap (§5.2).
 *
 * @param voters the voters, without duplicates; empty only for the outgoing half of a {@link JointConfig} that is not
 *     joint
 */
@Internal
public record Majority(List<NodeId> voters) {
    public Majority {
        voters = List.copyOf(voters);
    }

    /** Returns the number of voters that form a quorum. */
    public int size() {
        return voters.size() / 2 + 1;
    }

    /**
     * Tallies the votes. {@code true} is a granted vote, and a voter that is missing from the map has not responded.
     * With no voters the result is always {@code WON}, so that an empty half of a {@link JointConfig} leaves the
     * decision to the other half.
     */
    public VoteResult vote(Map<NodeId, Boolean> votes) {
        if (voters.isEmpty()) {
            return VoteResult.WON;
        }
        int granted = 0;
        int missing = 0;
        for (NodeId voter : voters) {
            Boolean vote = votes.get(voter);
            if (vote == null) {
                missing++;
            } else if (vote) {
                granted++;
            }
        }
        if (granted >= size()) {
            return VoteResult.WON;
        }
        return granted + missing >= size() ? VoteResult.PENDING : VoteResult.LOST;
    }

    /** Returns the highest index that a quorum has acknowledged, or {@code Long.MAX_VALUE} if there are no voters. */
    public long committedIndex(ToLongFunction<NodeId> acknowledged) {
        if (voters.isEmpty()) {
            return Long.MAX_VALUE;
        }
        long[] indexes = new long[voters.size()];
        for (int i = 0; i < indexes.length; i++) {
            indexes[i] = acknowledged.applyAsLong(voters.get(i));
        }
        Arrays.sort(indexes);
        return indexes[indexes.length - size()];
    }
}
