package dev.ariadne.raft.membership;

import static com.google.common.base.Preconditions.checkArgument;

import java.util.Arrays;
import java.util.Collection;
import java.util.List;
import java.util.stream.Stream;
import org.jetbrains.annotations.ApiStatus.Internal;

/**
 * The membership of a cluster: the result of applying the membership changes in a prefix of the log. The constructor
 * sorts all lists and removes duplicates, so equal configurations are equal records.
 *
 * <p>The empty configuration belongs to a joining node that does not know its cluster yet. Such a node decides nothing
 * and never campaigns. No change can produce the empty configuration; see {@link Changer}.
 *
 * @param voters the voters, or the incoming half of a joint configuration; empty only if all other lists are empty
 * @param votersOutgoing the previous voters in a joint configuration (§6); otherwise empty
 * @param learners the members that receive the log but do not vote; disjoint from the voters of both halves
 * @param learnersNext outgoing voters that become learners when the joint configuration is left; they vote until then
 * @param autoLeave whether the leader automatically proposes to leave the joint configuration; false unless joint
 */
public record Configuration(
        List<NodeId> voters,
        List<NodeId> votersOutgoing,
        List<NodeId> learners,
        List<NodeId> learnersNext,
        boolean autoLeave) {
    /** The configuration without members. */
    public static final Configuration EMPTY = of();

    public Configuration {
        voters = canonical(voters);
        votersOutgoing = canonical(votersOutgoing);
        learners = canonical(learners);
        learnersNext = canonical(learnersNext);
        boolean isJoint = !votersOutgoing.isEmpty();
        checkArgument(!voters.isEmpty() || (!isJoint && learners.isEmpty()), "members, but no voter");
        for (NodeId learner : learners) {
            checkArgument(!voters.contains(learner), "%s is a learner and a voter", learner);
            checkArgument(!votersOutgoing.contains(learner), "%s is a learner and an outgoing voter", learner);
        }
        for (NodeId next : learnersNext) {
            checkArgument(votersOutgoing.contains(next), "%s is to become a learner, but no outgoing voter", next);
            checkArgument(!voters.contains(next), "%s is to become a learner and stays a voter", next);
        }
        checkArgument(isJoint || !autoLeave, "nothing to leave: there is no outgoing voter");
    }

    private static List<NodeId> canonical(Collection<NodeId> ids) {
        return List.copyOf(ids.stream().sorted().distinct().toList());
    }

    /** Returns a configuration with the given voters that is not joint and has no learners. */
    public static Configuration of(long... voters) {
        List<NodeId> ids = Arrays.stream(voters).mapToObj(NodeId::of).toList();
        return new Configuration(ids, List.of(), List.of(), List.of(), false);
    }

    /** Whether the node is a voter in at least one half. */
    public boolean isVoter(NodeId id) {
        return voters.contains(id) || votersOutgoing.contains(id);
    }

    public boolean isLearner(NodeId id) {
        return learners.contains(id);
    }

    public boolean isJoint() {
        return !votersOutgoing.isEmpty();
    }

    /** Returns all voters and learners, including the leader, in ascending order. */
    public List<NodeId> members() {
        return Stream.of(voters, votersOutgoing, learners)
                .flatMap(List::stream)
                .sorted()
                .distinct()
                .toList();
    }

    /** The quorum rule of this configuration. */
    @Internal
    public JointConfig quorum() {
        return new JointConfig(new Majority(voters), new Majority(votersOutgoing));
    }
}
