package dev.ariadne.scenarios.oracle;

import dev.ariadne.raft.membership.Configuration;
import dev.ariadne.raft.membership.NodeId;
import java.util.List;
import java.util.function.Predicate;

/** Counts quorums for the oracles, independently of the code that they check. */
final class Quorums {
    private Quorums() {}

    /** Returns whether the chosen nodes are a majority of the voters, and of the outgoing voters if there are any. */
    static boolean isQuorum(Configuration configuration, Predicate<NodeId> chosen) {
        return isMajority(configuration.voters(), chosen)
                && (!configuration.isJoint() || isMajority(configuration.votersOutgoing(), chosen));
    }

    static boolean isMajority(List<NodeId> voters, Predicate<NodeId> chosen) {
        int count = 0;
        for (NodeId voter : voters) {
            count += chosen.test(voter) ? 1 : 0;
        }
        return count > voters.size() / 2;
    }
}
