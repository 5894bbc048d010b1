package dev.ariadne.raft.node;

import dev.ariadne.raft.core.ProgressState;
import dev.ariadne.raft.core.ProgressView;
import dev.ariadne.raft.log.Bytes;
import dev.ariadne.raft.membership.AddressBook;
import dev.ariadne.raft.membership.Changer;
import dev.ariadne.raft.membership.ConfChange;
import dev.ariadne.raft.membership.ConfChange.Kind;
import dev.ariadne.raft.membership.ConfChange.Single;
import dev.ariadne.raft.membership.ConfChange.Transition;
import dev.ariadne.raft.membership.ConfChangeException;
import dev.ariadne.raft.membership.Configuration;
import dev.ariadne.raft.membership.Contact;
import dev.ariadne.raft.membership.NodeId;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.TreeSet;
import org.jetbrains.annotations.ApiStatus.Internal;
import org.jspecify.annotations.Nullable;

/**
 * Delays a change of voters until the leader knows that the new configuration has a responsive majority. Without such a
 * majority, the cluster could not commit anything, not even a change that reverts the configuration.
 *
 * <p>The leader sends a roll call (a request to respond) to all members, and counts only the members that respond after
 * the change was requested. A node that is to become a voter must also have caught up. This class also selects the
 * learners that are due for automatic promotion.
 *
 * @param <T> the owner's request for a change
 */
@Internal
public final class VoterChanges<T> {
    /** The service that requests changes. Each queued request leads to one call, unless it is drained. */
    public interface Owner<T> {
        /** Returns the log index that a learner must have reached to become a voter without blocking commits. */
        long promotionIndex();

        /** Proposes a change that is safe. */
        void propose(long now, T request);

        /** Rejects a change because the given voters have not responded or have not caught up. */
        void rejectWithoutMajority(T request, List<NodeId> missing);

        /** Rejects a change because this node has lost its leadership. */
        void rejectAsFollower(T request);
    }

    /** The arguments of {@link RaftNode#propose(long, Transition, List, AddressBook)}. */
    public record Change(Transition transition, List<Single> changes, AddressBook contacts) {
        /** Returns a change of one member, with its new contact if that is not null. */
        public static Change of(Kind kind, NodeId member, @Nullable Contact contact) {
            AddressBook contacts = contact == null ? AddressBook.EMPTY : AddressBook.of(member, contact);
            return new Change(Transition.AUTO, List.of(new Single(kind, member)), contacts);
        }
    }

    /** The number of ticks between checks for learners to promote. The previous promotion has usually finished by then. */
    private static final int PROMOTION_TICKS = 5;

    /**
     * @param call a member that responds to this roll call, or to a later one, was reachable after the request
     * @param tick the tick at which the change was requested
     */
    private record Waiting<T>(T request, Change change, long call, long tick) {}

    private final RaftNode node;
    private final Owner<T> owner;
    private final int patienceTicks;

    /** The pending changes in order of arrival. All of them were requested in {@link #term}. */
    private final Deque<Waiting<T>> waiting = new ArrayDeque<>();

    private long term;
    private long ticks;

    /** @param patienceTicks how long a change waits for its majority */
    public VoterChanges(RaftNode node, Owner<T> owner, int patienceTicks) {
        this.node = node;
        this.owner = owner;
        this.patienceTicks = patienceTicks;
    }

    public int size() {
        return waiting.size();
    }

    /**
     * Returns whether a change creates a new quorum, and must therefore be passed to {@link #add}. The owner directly
     * proposes a change that does not affect the voters or is invalid, and any change if this node is not the leader.
     */
    public boolean needsRollCall(Change change) {
        Configuration next = node.isLeader() ? after(change) : null;
        return next != null && !newQuorums(next).isEmpty();
    }

    /** Queues a change, and starts its roll call. */
    public void add(long now, Change change, T request) {
        term = node.term();
        waiting.add(new Waiting<>(request, change, node.callRoll(now), ticks));
    }

    /**
     * Returns the resulting configuration, or null if the change is invalid. The leader rejects such a change when it
     * is proposed.
     */
    private @Nullable Configuration after(Change change) {
        try {
            ConfChange asked = new ConfChange.V2(change.transition(), change.changes(), Bytes.EMPTY.buffer());
            return Changer.apply(node.configuration(), asked).configuration();
        } catch (ConfChangeException e) {
            return null;
        }
    }

    /** Returns the voter sets of the next configuration that are not voter sets of the current one. */
    private List<List<NodeId>> newQuorums(Configuration next) {
        Configuration now = node.configuration();
        List<List<NodeId>> quorums = new ArrayList<>(List.of(next.voters(), next.votersOutgoing()));
        quorums.removeIf(
                voters -> voters.isEmpty() || voters.equals(now.voters()) || voters.equals(now.votersOutgoing()));
        return quorums;
    }

    /**
     * Counts a tick and repeats the roll call, in case it did not reach some members.
     *
     * @return a promotion that the owner should request, or null
     */
    public @Nullable Change tick(long now) {
        ticks++;
        if (!waiting.isEmpty()) {
            node.callRoll(now);
        }
        if (ticks % PROMOTION_TICKS != 0 || !node.isLeader() || node.isChanging() || !waiting.isEmpty()) {
            return null;
        }
        return node.configuration().learners().stream()
                .filter(learner -> wantsToVote(learner) && hasCaughtUp(learner))
                .findFirst()
                .map(this::promotion)
                .orElse(null);
    }

    private boolean wantsToVote(NodeId learner) {
        Contact contact = node.addresses().get(learner);
        return contact != null && contact.toVote();
    }

    /** Returns the change that makes a learner a voter. */
    public Change promotion(NodeId learner) {
        Contact contact = node.addresses().get(learner);
        return Change.of(Kind.ADD_VOTER, learner, contact == null ? null : contact.settled());
    }

    /** Proposes the changes whose majority has responded, and rejects the changes that have waited too long. */
    public void look(long now) {
        if (!waiting.isEmpty() && (!node.isLeader() || node.term() != term)) {
            drain().forEach(owner::rejectAsFollower);
        }
        while (!waiting.isEmpty()) {
            Waiting<T> first = waiting.element();
            boolean isLate = ticks - first.tick() > patienceTicks;
            if (node.isChanging() && !isLate) {
                return; // Raft would ignore a second change while one is in progress
            }
            Configuration next = after(first.change());
            List<NodeId> missing = next == null ? List.of() : missing(next, first.call());
            if (!missing.isEmpty() && !isLate) {
                return;
            }
            waiting.remove();
            if (missing.isEmpty()) {
                owner.propose(now, first.request());
            } else {
                owner.rejectWithoutMajority(first.request(), missing);
            }
        }
    }

    /**
     * Finds the new voter sets that lack a responsive majority, and returns their unavailable voters. The list is empty
     * if the change is safe.
     */
    private List<NodeId> missing(Configuration next, long call) {
        List<NodeId> present = node.present(call);
        TreeSet<NodeId> missing = new TreeSet<>();
        for (List<NodeId> voters : newQuorums(next)) {
            List<NodeId> absent = voters.stream()
                    .filter(voter -> !present.contains(voter) || !mayVote(voter))
                    .toList();
            if (2 * absent.size() >= voters.size()) {
                missing.addAll(absent);
            }
        }
        return List.copyOf(missing);
    }

    private boolean mayVote(NodeId member) {
        return node.configuration().isVoter(member) || hasCaughtUp(member);
    }

    /** Returns whether a learner is current enough to become a voter without blocking commits. */
    public boolean hasCaughtUp(NodeId learner) {
        ProgressView progress = node.status().progress().get(learner);
        return progress != null
                && progress.state() == ProgressState.REPLICATE
                && progress.active()
                && progress.match() >= owner.promotionIndex();
    }

    /** Removes and returns the pending requests. None of them has been proposed. */
    public List<T> drain() {
        List<T> requests = waiting.stream().map(Waiting::request).toList();
        waiting.clear();
        return requests;
    }
}
