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
import dev.ariadne.raft.membership.VoteResult;
import dev.ariadne.raft.storage.Identity;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.TreeSet;
import org.jetbrains.annotations.ApiStatus.Internal;
import org.jspecify.annotations.Nullable;

/**
 * Delays a change of voters until the leader knows that the new configuration has a responsive majority. Without such a
 * majority, the cluster could not commit anything, not even a change that reverts the configuration.
 *
 * <p>The leader sends a roll call (a request to respond) to all members, and counts only the members that respond after
 * the change was requested. A node that is to become a voter must also have caught up. A node does not count if it has
 * lagged for an election timeout, if it reports a full or hung disk, or if the change gives it a new address, which
 * may be wrong.
 *
 * <p>This class also selects the learners that are due for automatic promotion.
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

    /**
     * The arguments of {@link RaftNode#propose(long, Transition, List, AddressBook)}.
     *
     * @param forced whether to propose the change even if it may end the quorum
     */
    public record Change(Transition transition, List<Single> changes, AddressBook contacts, boolean forced) {
        public Change(Transition transition, List<Single> changes, AddressBook contacts) {
            this(transition, changes, contacts, false);
        }

        /** Returns a copy that skips the check for a majority. */
        public Change force() {
            return new Change(transition, changes, contacts, true);
        }

        /** Returns a change of one member, with its new contact if that is not null. */
        public static Change of(Kind kind, NodeId member, @Nullable Contact contact) {
            AddressBook contacts = contact == null ? AddressBook.EMPTY : AddressBook.of(member, contact);
            return new Change(Transition.AUTO, List.of(new Single(kind, member)), contacts);
        }
    }

    /** The number of ticks between checks for learners to promote. The previous promotion has usually finished by then. */
    private static final int PROMOTION_TICKS = 5;

    /** The ticks that the transport gets to switch to a new address. Until then, a response may come from the old one. */
    private static final int MOVE_TICKS = 2;

    /**
     * @param call a member that responds to this roll call, or to a later one, was reachable after the request
     * @param tick the tick at which the change was requested
     */
    private record Waiting<T>(T request, Change change, long call, long tick) {}

    private final RaftNode node;
    private final Owner<T> owner;
    private final int patienceTicks;
    private final UnwritableMembers unwritable;

    /** The pending changes in order of arrival. All of them were requested in {@link #term}. */
    private final Deque<Waiting<T>> waiting = new ArrayDeque<>();

    private long term;
    private long ticks;

    /** The commit index at each tick of the last election timeout, oldest first. */
    private final Deque<Long> recentCommits = new ArrayDeque<>(List.of(0L));

    /** The address book at the last check for moved members. */
    private AddressBook addresses;

    /** The tick from which a roll call reflects the latest move of a member. */
    private long movedTick;

    /** The latest promotion that {@link #tick} has requested. No caller waits for its outcome. */
    private @Nullable Change automatic;

    /** @param patienceTicks how long a change waits for its majority */
    public VoterChanges(RaftNode node, Owner<T> owner, int patienceTicks) {
        this.node = node;
        this.owner = owner;
        this.patienceTicks = patienceTicks;
        unwritable = new UnwritableMembers(node.tickNanos());
        addresses = node.addresses();
    }

    /** Explains a rejection for the given missing voters, and names a safe next step. */
    public static String noMajority(List<NodeId> missing) {
        return "no majority would remain, because the voters " + missing
                + " are unreachable, lagging, unable to write or being moved; check the ID, and first start or repair"
                + " them and wait until they are ready, or remove those that are permanently lost";
    }

    /** Reports that a member, which may be this node, has a full or hung disk. The report expires unless the host repeats it. */
    public void reportUnwritable(long now, Identity member) {
        if (member.clusterId() == node.identity().clusterId()
                && node.addresses().get(member.nodeId()) != null
                && !node.isStranger(member)) {
            unwritable.add(now, member.nodeId());
        }
    }

    public int size() {
        return waiting.size();
    }

    /**
     * Returns whether a change creates a new quorum or moves a voter, and must therefore be passed to {@link #add}. The owner directly
     * proposes a change that does not affect the voters, is forced or is invalid, and any change if this node is not the leader.
     */
    public boolean needsRollCall(Change change) {
        Configuration next = node.isLeader() && !change.forced() ? after(change) : null;
        return next != null && !newQuorums(change, next).isEmpty();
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

    /** Returns the voter sets of the next configuration that are not voter sets of the current one, or have a moved voter. */
    private List<List<NodeId>> newQuorums(Change change, Configuration next) {
        Configuration now = node.configuration();
        List<List<NodeId>> quorums = new ArrayList<>(List.of(next.voters(), next.votersOutgoing()));
        List<NodeId> moved = moved(change, next);
        quorums.removeIf(voters -> Collections.disjoint(voters, moved)
                && (voters.isEmpty() || voters.equals(now.voters()) || voters.equals(now.votersOutgoing())));
        return quorums;
    }

    /** Returns the members that the change may make unreachable. A leader that is the only voter needs no address. */
    private List<NodeId> moved(Change change, Configuration next) {
        return next.quorum().voters().equals(List.of(node.id()))
                ? List.of()
                : withNewAddress(node.addresses(), change.contacts());
    }

    /** Returns the members that have different addresses in the two books. */
    static List<NodeId> withNewAddress(AddressBook before, AddressBook after) {
        if (after.equals(before)) {
            return List.of();
        }
        List<NodeId> moved = new ArrayList<>();
        after.contacts().forEach((member, contact) -> {
            Contact known = before.get(member);
            if (known != null && !known.address().equals(contact.address())) {
                moved.add(member);
            }
        });
        return moved;
    }

    /** Whether a member has moved so recently that the responses to the roll calls may be outdated. */
    private boolean hasRecentMove() {
        for (NodeId member : withNewAddress(addresses, node.addresses())) {
            // The followers switch to the leader's new address only when they have applied the change.
            long delay = member.equals(node.id()) ? node.electionTicks() : 0;
            movedTick = Math.max(movedTick, ticks + delay + MOVE_TICKS);
        }
        addresses = node.addresses();
        return ticks < movedTick;
    }

    /**
     * Counts a tick and repeats the roll call, in case it did not reach some members.
     *
     * @return a promotion that the owner should request, or null
     */
    public @Nullable Change tick(long now) {
        ticks++;
        recentCommits.add(node.commit());
        if (recentCommits.size() > node.electionTicks()) {
            recentCommits.remove();
        }
        boolean hasMoveEnded = !hasRecentMove() && ticks == movedTick;
        if (!waiting.isEmpty()) {
            long call = node.callRoll(now);
            for (int i = 0; hasMoveEnded && i < waiting.size(); i++) {
                Waiting<T> outdated = waiting.remove();
                waiting.add(new Waiting<>(outdated.request(), outdated.change(), call, ticks));
            }
        }
        if (ticks % PROMOTION_TICKS != 0 || !node.isLeader() || node.isChanging() || !waiting.isEmpty()) {
            return null;
        }
        automatic = node.configuration().learners().stream()
                .filter(learner -> wantsToVote(learner) && hasCaughtUp(learner))
                .min(Comparator.comparing(learner -> unwritable.contains(now, learner)))
                .map(this::promotion)
                .orElse(null);
        return automatic;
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
        while (!waiting.isEmpty() && !hasRecentMove()) {
            Waiting<T> first = waiting.element();
            boolean isLate = ticks - first.tick() > patienceTicks;
            if (node.isChanging() && !isLate) {
                return; // Raft would ignore a second change while one is in progress
            }
            Configuration next = after(first.change());
            List<NodeId> missing = next == null ? List.of() : missing(now, first, next, isLate);
            if (!missing.isEmpty() && !isLate) {
                return;
            }
            waiting.remove();
            if (missing.isEmpty()) {
                owner.propose(now, first.request());
            } else {
                owner.rejectWithoutMajority(first.request(), missing);
                if (first.change().equals(automatic)) {
                    node.abandon(BackgroundJob.PROMOTION, noMajority(missing));
                }
            }
        }
    }

    /**
     * Returns whether a change may rely on members that have reported a full or hung disk. That applies if the current
     * quorum already needs them and the change keeps all healthy voters, so that the operator can still replace nodes.
     */
    private boolean mayCountUnwritable(Change change, Configuration next, List<NodeId> healthy) {
        Configuration current = node.configuration();
        List<NodeId> kept = new ArrayList<>(next.voters());
        kept.removeAll(moved(change, next));
        Map<NodeId, Boolean> votes = new TreeMap<>();
        healthy.forEach(member -> votes.put(member, true));
        return current.quorum().vote(votes) != VoteResult.WON
                && healthy.stream().filter(current::isVoter).allMatch(kept::contains);
    }

    /**
     * Finds the new voter sets that lack a responsive majority, and returns their unavailable voters. The list is empty
     * if the change is safe.
     *
     * @param isLate whether the members that have not responded yet count as absent
     */
    private List<NodeId> missing(long now, Waiting<T> pending, Configuration next, boolean isLate) {
        Change change = pending.change();
        List<NodeId> present = new ArrayList<>(node.present(pending.call()));
        List<NodeId> healthy = present.stream()
                .filter(member -> !unwritable.contains(now, member))
                .toList();
        if (!isLate || !mayCountUnwritable(change, next, healthy)) {
            present.retainAll(healthy);
        }
        present.removeAll(moved(change, next));
        TreeSet<NodeId> missing = new TreeSet<>();
        for (List<NodeId> voters : newQuorums(change, next)) {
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
        return keepsUp(member) && (node.configuration().isVoter(member) || hasCaughtUp(member));
    }

    private boolean keepsUp(NodeId member) {
        ProgressView progress = node.status().progress().get(member);
        return progress != null && progress.match() >= recentCommits.element();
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
