package dev.ariadne.raft.replica;

import dev.ariadne.raft.core.ProposeResult;
import dev.ariadne.raft.log.Entry;
import dev.ariadne.raft.membership.ConfChange.Kind;
import dev.ariadne.raft.membership.Contact;
import dev.ariadne.raft.membership.NodeId;
import dev.ariadne.raft.node.MemberChange;
import dev.ariadne.raft.node.MemberChange.Objection;
import dev.ariadne.raft.node.RaftNode;
import dev.ariadne.raft.node.VoterChanges;
import dev.ariadne.raft.node.VoterChanges.Change;
import dev.ariadne.raft.replica.ReplicaException.Reason;
import dev.ariadne.raft.replica.Requests.Request;
import dev.ariadne.raft.storage.Identity;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * Validates the requests to add, move and remove members, and passes them to {@link VoterChanges} one at a time. A new member
 * is a learner until it has caught up. Only the node loop may use this class.
 */
final class MemberRequests implements VoterChanges.Owner<MemberRequests.Attempt> {
    private record Queued(Request<@Nullable Void> request, MemberChange change, boolean forced) {}

    /** @param request null for an automatic promotion */
    record Attempt(Change change, @Nullable Request<@Nullable Void> request) {}

    private final RaftNode node;
    private final VoterChanges<Attempt> voters;
    private final Deque<Queued> queue = new ArrayDeque<>();
    private final Proposals<@Nullable Void> proposals = new Proposals<>();

    /** The applied index at each tick of the last election timeout, oldest first. */
    private final Deque<Long> recentIndexes = new ArrayDeque<>(List.of(0L));

    /** The IDs that this node has seen as members. A caller may repeat their removal if its outcome was unknown. */
    private final Set<NodeId> everMembers = new TreeSet<>();

    /** Whether a snapshot may have hidden former members from {@link #everMembers}. */
    private boolean hasSkippedEntries;

    MemberRequests(RaftNode node) {
        this.node = node;
        voters = new VoterChanges<>(node, this, node.electionTicks());
    }

    VoterChanges<?> voterChanges() {
        return voters;
    }

    void request(Request<@Nullable Void> request, MemberChange change, boolean forced) {
        queue.add(new Queued(request, change, forced));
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

    /** Proposes the incarnation of a member that has none yet. The member repeats its request if this fails. A
     * change that waits for its roll call has been validated already, so the members must not change before it.
     */
    void register(long now, Identity member) {
        Contact contact = node.addresses().get(member.nodeId());
        boolean mayPropose = member.clusterId() == node.identity().clusterId() && node.isLeader() && !node.isChanging();
        if (mayPropose && voters.size() == 0 && contact != null && contact.incarnation() == 0) {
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
        Objection objection = objection(next.change());
        if (!node.isLeader()) {
            Proposals.reject(node, next.request(), ProposeResult.Reason.NOT_LEADER, node.leader());
        } else if (objection != null) {
            next.request().reject(Reason.INVALID, objection.message(), node.leader());
        } else if (next.request().isPending()) {
            Change change = next.change().toChange(node.addresses());
            start(now, new Attempt(next.forced() ? change.force() : change, next.request()));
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

    private @Nullable Objection objection(MemberChange change) {
        boolean isRepeatedRemoval = change instanceof MemberChange.Remove
                && (hasSkippedEntries || everMembers.contains(change.member()))
                && !node.configuration().members().contains(change.member());
        return isRepeatedRemoval ? null : change.objection(node.configuration(), node.addresses());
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
            boolean isMove = attempt.change().changes().get(0).kind() == Kind.UPDATE;
            String detail = VoterChanges.noMajority(missing)
                    + (isMove ? "; forceMoveMember accepts an outage until the node runs at its new address" : "");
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
        everMembers.addAll(node.configuration().members());
        Request<@Nullable Void> request = proposals.take(entry.id());
        if (request != null && entry.change() == null) {
            request.reject(
                    Reason.INVALID,
                    "the leader discarded the membership change, so check the members and retry",
                    node.leader());
        } else if (request != null) {
            request.complete(null);
        }
    }

    void snapshotRestored() {
        hasSkippedEntries = true;
    }

    void failIfDeposed() {
        proposals.failIfDeposed(node);
    }
}
