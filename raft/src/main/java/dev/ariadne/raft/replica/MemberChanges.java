package dev.ariadne.raft.replica;

import dev.ariadne.raft.core.ProgressView;
import dev.ariadne.raft.core.ProposeResult;
import dev.ariadne.raft.core.Status;
import dev.ariadne.raft.log.Entry;
import dev.ariadne.raft.membership.AddressBook;
import dev.ariadne.raft.membership.ConfChange.Kind;
import dev.ariadne.raft.membership.ConfChange.Single;
import dev.ariadne.raft.membership.ConfChange.Transition;
import dev.ariadne.raft.membership.Contact;
import dev.ariadne.raft.membership.NodeId;
import dev.ariadne.raft.node.RaftNode;
import dev.ariadne.raft.replica.ReplicaException.Reason;
import dev.ariadne.raft.replica.Requests.Request;
import dev.ariadne.raft.storage.Identity;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Changes the membership one member at a time, so that a responsive majority always remains. A new member is a learner
 * until it has caught up. Only the node loop may use this class.
 */
final class MemberChanges {
    /**
     * A change that waits for its turn.
     *
     * @param contact the contact of the member to add, or null to remove the member
     * @param rollCall a member that responds to this roll call was reachable after the request
     * @param tick the tick at which the request arrived
     */
    private record Change(
            Request<@Nullable Void> request,
            NodeId member,
            @Nullable Contact contact,
            long rollCall,
            long tick) {}

    private final RaftNode node;
    private final Deque<Change> waiting = new ArrayDeque<>();
    private final Proposals<@Nullable Void> proposals = new Proposals<>();
    private long ticks;

    /** The commit index and the roll call of the previous check for learners to promote. */
    private long promotionIndex;

    private long promotionRollCall = Long.MAX_VALUE;

    MemberChanges(RaftNode node) {
        this.node = node;
    }

    /** @param contact the contact of the member to add, or null to remove the member */
    void request(long now, Request<@Nullable Void> request, NodeId member, @Nullable Contact contact) {
        waiting.add(new Change(request, member, contact, node.callRoll(now), ticks));
    }

    void tick(long now) {
        if (!waiting.isEmpty()) {
            node.callRoll(now); // the previous roll call may have been lost
        }
        if (!node.isLeader()) {
            promotionRollCall = Long.MAX_VALUE;
        } else if (++ticks % node.electionTicks() == 0) {
            promote(now);
        }
    }

    /** Promotes a learner that has responded since the previous check, and has the entries committed by then. */
    private void promote(long now) {
        List<NodeId> candidates = node.configuration().learners().stream()
                .filter(this::wantsToVote)
                .toList();
        Status status = node.status();
        for (NodeId learner : candidates) {
            ProgressView progress = status.progress().get(learner);
            if (progress != null
                    && progress.match() >= promotionIndex
                    && node.present(promotionRollCall).contains(learner)
                    && !node.isChanging()) {
                propose(now, Kind.ADD_VOTER, learner, null);
            }
        }
        promotionIndex = status.hardState().commit();
        promotionRollCall = candidates.isEmpty() ? Long.MAX_VALUE : node.callRoll(now);
    }

    private boolean wantsToVote(NodeId learner) {
        Contact contact = node.addresses().get(learner);
        return contact != null && contact.toVote() && contact.incarnation() != 0;
    }

    /** Proposes the incarnation of a member that has none yet. The member repeats its request if this fails. */
    void register(long now, Identity member) {
        Contact contact = node.addresses().get(member.nodeId());
        boolean mayPropose = member.clusterId() == node.identity().clusterId() && node.isLeader() && !node.isChanging();
        if (mayPropose && contact != null && contact.incarnation() == 0) {
            propose(now, Kind.UPDATE, member.nodeId(), contact.withIncarnation(member.incarnation()));
        }
    }

    /** Proposes or rejects the waiting changes, until a change has to wait. */
    void advance(long now) {
        while (!waiting.isEmpty() && decide(now, waiting.element())) {
            waiting.remove();
        }
    }

    /** Proposes or rejects a change, or returns false if the change has to wait. */
    private boolean decide(long now, Change change) {
        if (!node.isLeader() || !change.request().isPending()) {
            Proposals.reject(node, change.request(), ProposeResult.Reason.NOT_LEADER, node.leader());
            return true;
        }
        if (node.isChanging()) {
            return false;
        }
        NodeId member = change.member();
        Contact contact = change.contact();
        String objection = contact == null ? objectionToRemoval(change) : objectionToAddition(member, contact);
        if (objection == null) {
            Kind addition = node.addresses().get(member) == null ? Kind.ADD_LEARNER : Kind.UPDATE;
            proposals.propose(
                    node,
                    change.request(),
                    () -> propose(now, contact == null ? Kind.REMOVE : addition, member, contact));
        } else if (contact == null && ticks - change.tick() < node.electionTicks()) {
            return false; // more voters may respond
        } else {
            change.request().reject(Reason.INVALID, objection, node.leader());
        }
        return true;
    }

    private @Nullable String objectionToAddition(NodeId member, Contact contact) {
        for (Map.Entry<NodeId, Contact> known : node.addresses().contacts().entrySet()) {
            String address = known.getValue().address();
            if (known.getKey().equals(member) != address.equals(contact.address())) {
                return "node " + known.getKey() + " is already a member at " + address + ", so remove it first";
            }
        }
        return node.configuration().isVoter(member) && !contact.toVote()
                ? "node " + member + " is already a voter, so remove it first"
                : null;
    }

    private @Nullable String objectionToRemoval(Change change) {
        List<NodeId> remaining = new ArrayList<>(node.configuration().voters());
        remaining.remove(change.member());
        if (remaining.isEmpty()) {
            return "node " + change.member() + " is the only voter, so add another voter first";
        }
        List<NodeId> silent = new ArrayList<>(remaining);
        silent.removeAll(node.present(change.rollCall()));
        return 2 * silent.size() < remaining.size()
                ? null
                : "no majority would remain without node " + change.member()
                        + ", so first start or remove the unresponsive voters " + silent;
    }

    private ProposeResult propose(long now, Kind kind, NodeId member, @Nullable Contact contact) {
        AddressBook contacts = contact == null ? AddressBook.EMPTY : AddressBook.of(member, contact);
        return node.propose(now, Transition.AUTO, List.of(new Single(kind, member)), contacts);
    }

    void applied(Entry entry) {
        Request<@Nullable Void> request = proposals.take(entry.id());
        if (request != null && entry.change() == null) {
            request.reject(Reason.INVALID, "the leader discarded the membership change", node.leader());
        } else if (request != null) {
            request.complete(null);
        }
    }

    void failIfDeposed() {
        proposals.failIfDeposed(node);
    }
}
