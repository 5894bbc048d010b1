package dev.ariadne.scenarios.oracle;

import dev.ariadne.raft.core.Status;
import dev.ariadne.raft.log.Entry;
import dev.ariadne.raft.membership.AddressBook;
import dev.ariadne.raft.membership.Changer;
import dev.ariadne.raft.membership.ConfChange;
import dev.ariadne.raft.membership.ConfChangeException;
import dev.ariadne.raft.membership.Configuration;
import dev.ariadne.raft.membership.NodeId;
import dev.ariadne.raft.node.RaftNode;
import dev.ariadne.raft.storage.Image;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * Checks configurations and membership changes.
 *
 * <ul>
 *   <li>Membership: a node's configuration equals the initial configuration plus the changes that the node has applied.
 *       Nodes with the same applied index have the same address book.
 *   <li>Overlap: every quorum of a configuration shares a voter with every quorum of the next configuration.
 *   <li>OneChange: a leader appends a membership change only after it has applied all earlier changes in its log.
 *   <li>LeaderVotes: only a voter becomes leader.
 * </ul>
 */
final class MembershipOracle {
    /** The term of the entries that add the initial members to every log. */
    private static final long BOOTSTRAP_TERM = 1;

    private final GlobalView view;

    /** The committed configurations, keyed by the index at which each takes effect. */
    private final TreeMap<Long, Configuration> configurations = new TreeMap<>();

    /** The last index that {@link #configurations} includes. */
    private long folded;

    private final Map<Long, AddressBook> contacts = new TreeMap<>();

    /**
     * The index of each node's last installed snapshot. While the node's applied index is below that index, its state
     * and its configuration may disagree.
     */
    private final Map<Integer, Long> restored = new TreeMap<>();

    /** @param first the initial configuration, or the empty one if the log adds the initial members */
    MembershipOracle(GlobalView view, Configuration first) {
        this.view = view;
        folded = view.committedLog().last();
        configurations.put(0L, Configuration.EMPTY);
        configurations.put(folded, first);
    }

    void up(int node) {
        restored.put(node, 0L);
    }

    void changed(int node, Configuration configuration) {
        view.node(node).configuration = configuration;
        view.met(Situation.LEADER_REMOVED, view.node(node).leads() && !configuration.isVoter(NodeId.of(node)));
    }

    void restored(int node, long index) {
        restored.put(node, index);
    }

    void elected(int node) {
        Configuration configuration = view.node(node).configuration;
        view.require(
                configuration.isVoter(NodeId.of(node)),
                "LeaderVotes",
                node,
                "becomes leader, but is not a voter in %s",
                configuration);
    }

    /** Called when a leader appends entries. {@code applied} is the leader's applied index. */
    void appendedByLeader(int node, List<Entry> entries, long applied) {
        LogModel log = view.node(node).log;
        for (Entry entry : entries) {
            if (entry.change() != null && log != null) {
                long before = log.lastChangeBefore(entry.index());
                view.require(
                        before <= applied,
                        "OneChange",
                        node,
                        "appends the membership change %s at applied index %s, before applying the change at index %s",
                        entry.id(),
                        applied,
                        before);
            }
        }
    }

    void applied(int node, long applied, RaftNode raft) {
        if (applied < restored.getOrDefault(node, 0L)
                || applied > view.committedLog().last()) {
            return;
        }
        fold();
        Configuration there = raft.configuration();
        Configuration expected = at(applied);
        view.require(
                there.equals(expected),
                "Membership",
                node,
                "its configuration after entry %s is %s, but the log yields %s",
                applied,
                there,
                expected);
        AddressBook here = raft.addresses();
        AddressBook first = contacts.putIfAbsent(applied, here);
        if (first != null && !first.equals(here)) {
            view.report(
                    "Membership",
                    node,
                    "its address book after entry " + applied + " is " + here + ", but other nodes have " + first);
        }
    }

    /**
     * Returns whether the nodes form a quorum of every configuration that is in effect on any node, or that could take
     * effect when more of a node's log is committed.
     */
    boolean isCore(List<Integer> nodes) {
        List<NodeId> ids = nodes.stream().map(NodeId::of).toList();
        return possibleConfigurations().stream()
                .allMatch(configuration -> Quorums.isQuorum(configuration, ids::contains));
    }

    /**
     * Returns the voters of each configuration that {@link #isCore} considers. A joint configuration yields two groups.
     */
    List<List<Integer>> voterGroups() {
        return possibleConfigurations().stream()
                .flatMap(configuration -> Stream.of(configuration.voters(), configuration.votersOutgoing()))
                .filter(voters -> !voters.isEmpty())
                .map(voters -> voters.stream().map(voter -> (int) voter.value()).toList())
                .distinct()
                .toList();
    }

    private List<Configuration> possibleConfigurations() {
        fold();
        List<Configuration> found = new ArrayList<>();
        found.add(configurations.lastEntry().getValue());
        for (int node : view.cluster().nodes()) {
            RaftNode raft = view.cluster().raft(node);
            Image image = view.image(node);
            if (raft != null) {
                Status status = raft.status();
                found.add(at(status.hardState().commit()));
                long from = Math.max(status.firstIndex(), view.committedLog().last() + 1);
                uncommitted(raft.entries(from, Math.max(from, status.last().index() + 1)), found);
            } else if (image != null) {
                found.add(at(image.hardState().commit()));
                uncommitted(image.entries(), found);
            }
        }
        found.removeIf(Configuration.EMPTY::equals);
        return found;
    }

    private Configuration at(long index) {
        return configurations.floorEntry(index).getValue();
    }

    /** Adds to {@code found} the configurations that the uncommitted changes in a log would produce, in order. */
    private void uncommitted(List<Entry> entries, List<Configuration> found) {
        Configuration configuration = configurations.lastEntry().getValue();
        for (Entry entry : entries) {
            ConfChange change = entry.index() > view.committedLog().last() ? entry.change() : null;
            try {
                configuration = change == null
                        ? configuration
                        : Changer.apply(configuration, change).configuration();
                found.add(configuration);
            } catch (ConfChangeException e) {
                return; // the rest of this log can never be committed
            }
        }
    }

    private void fold() {
        while (folded < view.committedLog().last()) {
            Entry entry = view.committedLog().get(++folded).entry();
            if (entry != null && entry.change() != null) {
                fold(entry, entry.change());
            }
        }
    }

    private void fold(Entry entry, ConfChange change) {
        Configuration before = configurations.lastEntry().getValue();
        try {
            Configuration after = Changer.apply(before, change).configuration();
            if (!after.equals(before)) {
                boolean isFirst = entry.term() == BOOTSTRAP_TERM;
                view.counts().add(Count.MEMBERSHIP_CHANGES, isFirst ? 0 : 1);
                view.counts().add(Count.JOINT_CONFIGURATIONS, after.isJoint() ? 1 : 0);
                view.require(
                        overlap(before, after),
                        "Overlap",
                        0,
                        "entry %s changes the configuration from %s to %s, but their quorums do not overlap",
                        entry.id(),
                        before,
                        after);
                configurations.put(entry.index(), after);
                view.met(Situation.LEARNER_PROMOTED, before.learners().stream().anyMatch(after::isVoter));
                view.met(Situation.VOTER_DEMOTED, before.voters().stream().anyMatch(after::isLearner));
            }
        } catch (ConfChangeException e) {
            view.report(
                    "Membership", 0, "entry " + entry.id() + " cannot be applied to " + before + ": " + e.getMessage());
        }
    }

    /**
     * Returns whether every quorum of one configuration intersects every quorum of the other. Tries every subset of the
     * nodes, looking for a quorum of the first configuration whose complement is a quorum of the second.
     */
    private static boolean overlap(Configuration one, Configuration other) {
        List<NodeId> nodes = new ArrayList<>(one.members());
        other.members().stream().filter(node -> !nodes.contains(node)).forEach(nodes::add);
        for (int chosen = 0; chosen < 1 << nodes.size(); chosen++) {
            if (isQuorum(one, nodes, chosen) && isQuorum(other, nodes, ~chosen)) {
                return false;
            }
        }
        return true;
    }

    private static boolean isQuorum(Configuration configuration, List<NodeId> nodes, int chosen) {
        return Quorums.isQuorum(
                configuration, voter -> nodes.contains(voter) && (chosen >> nodes.indexOf(voter) & 1) == 1);
    }
}
