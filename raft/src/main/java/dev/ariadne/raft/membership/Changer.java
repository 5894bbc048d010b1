package dev.ariadne.raft.membership;

import dev.ariadne.raft.membership.ConfChange.Single;
import java.util.Collection;
import java.util.List;
import java.util.SortedSet;
import java.util.TreeSet;
import org.jetbrains.annotations.ApiStatus.Internal;

/**
 * Computes the configuration that results from a membership change (§6 of the paper, §4.3 of the dissertation). A
 * change either adds or removes one voter, so that successive quorums overlap, or changes any number of voters through
 * a joint configuration.
 *
 * <p>Every change is idempotent: adding an existing member or removing a non-member has no effect. An outgoing voter
 * remains a member until the joint configuration is left, and cannot become a learner before then.
 */
@Internal
public final class Changer {
    /**
     * The result of a membership change.
     *
     * @param added the new members, and the members that were removed and added again, in ascending order. The leader
     *     knows nothing about their logs.
     * @param removed the nodes that are no longer members, in ascending order
     */
    public record Result(Configuration configuration, List<NodeId> added, List<NodeId> removed) {}

    private final Configuration before;
    private final SortedSet<NodeId> voters;
    private final SortedSet<NodeId> outgoing;
    private final SortedSet<NodeId> learners;

    /**
     * The outgoing voters that become learners when the joint configuration is left. Invariant: a subset of
     * {@link #outgoing}.
     */
    private final SortedSet<NodeId> learnersNext;

    /**
     * The members that this change has added. Invariant: every element is in {@link #voters}, {@link #outgoing} or
     * {@link #learners}.
     */
    private final SortedSet<NodeId> added = new TreeSet<>();

    private boolean autoLeave;

    private Changer(Configuration before) {
        this.before = before;
        voters = new TreeSet<>(before.voters());
        outgoing = new TreeSet<>(before.votersOutgoing());
        learners = new TreeSet<>(before.learners());
        learnersNext = new TreeSet<>(before.learnersNext());
        autoLeave = before.autoLeave();
    }

    /**
     * Applies a change. Depending on its contents, the change is applied directly, enters a joint configuration or
     * leaves one.
     */
    public static Result apply(Configuration before, ConfChange change) throws ConfChangeException {
        if (change.leavesJoint()) {
            return leaveJoint(before);
        }
        if (change.entersJoint()) {
            return enterJoint(before, change.autoLeaves(), change.changes());
        }
        return simple(before, change.changes());
    }

    /** Applies changes that together add or remove at most one voter. */
    public static Result simple(Configuration before, List<Single> changes) throws ConfChangeException {
        refuseIf(before.isJoint(), "can't apply simple config change in joint config");
        Changer changer = new Changer(before);
        changer.applyAll(changes);
        refuseIf(changer.votersChanged() > 1, "more than one voter changed without entering joint config");
        return changer.result();
    }

    /** Applies changes to the incoming half, and keeps the previous voters as the outgoing half. */
    public static Result enterJoint(Configuration before, boolean autoLeave, List<Single> changes)
            throws ConfChangeException {
        refuseIf(before.isJoint(), "config is already joint");
        refuseIf(before.voters().isEmpty(), "can't make a zero-voter config joint");
        Changer changer = new Changer(before);
        changer.outgoing.addAll(before.voters());
        changer.applyAll(changes);
        changer.autoLeave = autoLeave;
        return changer.result();
    }

    /** Drops the outgoing half, and turns the nodes in {@code learnersNext} into learners. */
    public static Result leaveJoint(Configuration before) throws ConfChangeException {
        refuseIf(!before.isJoint(), "can't leave a non-joint config");
        Changer changer = new Changer(before);
        changer.learners.addAll(before.learnersNext());
        changer.learnersNext.clear();
        changer.outgoing.clear();
        changer.autoLeave = false;
        return changer.result();
    }

    private void applyAll(List<Single> changes) throws ConfChangeException {
        for (Single change : changes) {
            NodeId node = change.node();
            if (node != null) {
                switch (change.kind()) {
                    case ADD_VOTER -> makeVoter(node);
                    case ADD_LEARNER -> makeLearner(node);
                    case REMOVE -> remove(node);
                    case UPDATE -> {}
                }
            }
        }
        refuseIf(voters.isEmpty(), "removed all voters");
    }

    private void makeVoter(NodeId node) {
        track(node);
        learners.remove(node);
        learnersNext.remove(node);
        voters.add(node);
    }

    private void makeLearner(NodeId node) {
        track(node);
        voters.remove(node);
        // An outgoing voter keeps its vote until the joint configuration is left, and only then becomes a learner.
        (outgoing.contains(node) ? learnersNext : learners).add(node);
    }

    private void remove(NodeId node) {
        voters.remove(node);
        learners.remove(node);
        learnersNext.remove(node);
        added.remove(node);
    }

    private void track(NodeId node) {
        if (!voters.contains(node) && !outgoing.contains(node) && !learners.contains(node)) {
            added.add(node);
        }
    }

    private int votersChanged() {
        return without(voters, before.voters()).size()
                + without(before.voters(), voters).size();
    }

    private Result result() {
        Configuration after = new Configuration(
                List.copyOf(voters),
                List.copyOf(outgoing),
                List.copyOf(learners),
                List.copyOf(learnersNext),
                autoLeave);
        return new Result(after, List.copyOf(added), without(before.members(), after.members()));
    }

    private static List<NodeId> without(Collection<NodeId> all, Collection<NodeId> some) {
        return all.stream().filter(node -> !some.contains(node)).toList();
    }

    private static void refuseIf(boolean refused, String why) throws ConfChangeException {
        if (refused) {
            throw new ConfChangeException(why);
        }
    }
}
