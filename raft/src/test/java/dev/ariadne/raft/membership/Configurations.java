package dev.ariadne.raft.membership;

import java.util.ArrayList;
import java.util.List;
import java.util.random.RandomGenerator;

/** Generates configurations for tests. */
public final class Configurations {
    private Configurations() {}

    /**
     * Returns a valid configuration with at least one voter and IDs from 1 to {@code idMax}. About half of them are
     * joint.
     */
    public static Configuration random(RandomGenerator random, int idMax) {
        boolean joint = random.nextBoolean();
        List<NodeId> voters = new ArrayList<>();
        List<NodeId> outgoing = new ArrayList<>();
        List<NodeId> learners = new ArrayList<>();
        List<NodeId> learnersNext = new ArrayList<>();
        for (long i = 1; i <= idMax; i++) {
            NodeId id = NodeId.of(i);
            boolean votes = random.nextBoolean();
            boolean voted = joint && random.nextBoolean();
            if (votes) {
                voters.add(id);
            }
            if (voted) {
                outgoing.add(id);
            }
            if (!votes && random.nextBoolean()) {
                (voted ? learnersNext : learners).add(id);
            }
        }
        if (voters.isEmpty()) {
            return random(random, idMax);
        }
        return new Configuration(voters, outgoing, learners, learnersNext, !outgoing.isEmpty() && random.nextBoolean());
    }

    /** Returns all configurations in which each node is a voter, a learner or absent, with at least one voter. */
    static List<Configuration> allSimple(int nodes) {
        List<Configuration> all = new ArrayList<>();
        for (int code = 0; code < Math.pow(3, nodes); code++) {
            List<NodeId> voters = new ArrayList<>();
            List<NodeId> learners = new ArrayList<>();
            for (int node = 1, rest = code; node <= nodes; node++, rest /= 3) {
                if (rest % 3 < 2) {
                    (rest % 3 == 0 ? voters : learners).add(NodeId.of(node));
                }
            }
            if (!voters.isEmpty()) {
                all.add(new Configuration(voters, List.of(), learners, List.of(), false));
            }
        }
        return all;
    }

    static List<NodeId> ids(long... ids) {
        return Configuration.of(ids).voters();
    }
}
