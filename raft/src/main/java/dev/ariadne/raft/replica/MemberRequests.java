package dev.ariadne.raft.replica;

import dev.ariadne.raft.core.ProposeResult;
import dev.ariadne.raft.log.Entry;
import dev.ariadne.raft.membership.ConfChange.Kind;
import dev.ariadne.raft.membership.Contact;
import dev.ariadne.raft.membership.NodeId;
import dev.ariadne.raft.node.RaftNode;
import dev.ariadne.raft.node.VoterChanges;
import dev.ariadne.raft.node.VoterChanges.Change;
import dev.ariadne.raft.replica.ReplicaException.Reason;
import dev.ariadne.raft.replica.Requests.Request;
import dev.ariadne.raft.storage.Identity;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Validates the requests to add and remove members, and passes them to {@link VoterChanges} one at a time. A new member
 * is a learner until it has caught up. Only the node loop may use this class.
 */
final class MemberRequests implements VoterChanges.Owner<MemberRequests.Attempt> {
    /** @param contact the contact of the member to add, or null to remove the member */
    private record Queued(
            Request<@Nullable Void> request,
            NodeId member,
            @Nullable Contact contact) {}

    /** @param request null for an automatic promotion */
    record Attempt(Change change, @Nullable Request<@Nullable Void> request) {}

    private final RaftNode node;
    private final VoterChanges<Attempt> voters;
    private final Deque<Queued> queue = new ArrayDeque<>();
    private final Proposals<@Nullable Void> proposals = new Proposals<>();

    /** The applied index at each tick of the last election timeout, oldest first. */
    private final Deque<Long> recentIndexes = new ArrayDeque<>(List.of(0L));

    MemberRequests(RaftNode node) {
        this.node = node;
        voters = new VoterChanges<>(node, this, node.electionTicks());
    }

    /** @param contact the contact of the member to add, or null to remove the member */
    void request(Request<@Nullable Void> request, NodeId member, @Nullable Contact contact) {
        queue.add(new Queued(request, member, contact));
    }

    void tick(long now) {
        recentIndexes.add(node.applied());
        if (recentIndexes.size() > node.electionTicks()) {
            recentIndexes.remove();
        }
        Change promotion = voters.tick(now);
        if (promotion != null) {
            start(now, new Attempt(promotion, null));
        }
    }

    /** Commands can have any size, so a learner's lag is limited to one election timeout instead of a number of entries. */
    @Override
    public long promotionIndex() {
        return recentIndexes.element();
    }

    /** Proposes the incarnation of a member that has none yet. The member repeats its request if this fails. */
    void register(long now, Identity member) {
        Contact contact = node.addresses().get(member.nodeId());
        boolean mayPropose = member.clusterId() == node.identity().clusterId() && node.isLeader() && !node.isChanging();
        if (mayPropose && contact != null && contact.incarnation() == 0) {
            propose(now, Change.of(Kind.UPDATE, member.nodeId(), contact.withIncarnation(member.incarnation())));
        }
    }

    /** Proposes or rejects the waiting changes, until a change has to wait. */
    void advance(long now) {
        voters.look(now);
        while (!queue.isEmpty() && voters.size() == 0 && !node.isChanging()) {
            start(now, queue.remove());
        }
    }

    private void start(long now, Queued next) {
        NodeId member = next.member();
        Contact contact = next.contact();
        String objection = contact == null ? objectionToRemoval(member) : objectionToAddition(member, contact);
        if (!node.isLeader()) {
            Proposals.reject(node, next.request(), ProposeResult.Reason.NOT_LEADER, node.leader());
        } else if (objection != null) {
            next.request().reject(Reason.INVALID, objection, node.leader());
        } else if (next.request().isPending()) {
            Kind addition = node.addresses().get(member) == null ? Kind.ADD_LEARNER : Kind.UPDATE;
            start(
                    now,
                    new Attempt(Change.of(contact == null ? Kind.REMOVE : addition, member, contact), next.request()));
        }
    }

    private void start(long now, Attempt attempt) {
        if (voters.needsRollCall(attempt.change())) {
            voters.add(now, attempt.change(), attempt);
            voters.look(now);
        } else {
            propose(now, attempt);
        }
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

    private @Nullable String objectionToRemoval(NodeId member) {
        return node.configuration().voters().equals(List.of(member))
                ? "node " + member + " is the only voter, so add another voter first"
                : null;
    }

    @Override
    public void propose(long now, Attempt attempt) {
        if (attempt.request() == null) {
            propose(now, attempt.change());
        } else {
            proposals.propose(node, attempt.request(), () -> propose(now, attempt.change()));
        }
    }

    private ProposeResult propose(long now, Change change) {
        return node.propose(now, change.transition(), change.changes(), change.contacts());
    }

    @Override
    public void rejectWithoutMajority(Attempt attempt, List<NodeId> missing) {
        if (attempt.request() != null) {
            String detail = "no majority would remain without node "
                    + attempt.change().changes().get(0).node() + ", so first start or remove the unresponsive voters "
                    + missing;
            attempt.request().reject(Reason.INVALID, detail, node.leader());
        }
    }

    @Override
    public void rejectAsFollower(Attempt attempt) {
        if (attempt.request() != null) {
            Proposals.reject(node, attempt.request(), ProposeResult.Reason.NOT_LEADER, node.leader());
        }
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
