package dev.ariadne.kvstore.server;

import dev.ariadne.kvstore.command.Administration.ChangeMembers;
import dev.ariadne.kvstore.command.KvReply;
import dev.ariadne.kvstore.command.KvRequest;
import dev.ariadne.kvstore.command.Result;
import dev.ariadne.raft.core.ProgressState;
import dev.ariadne.raft.core.ProgressView;
import dev.ariadne.raft.log.Bytes;
import dev.ariadne.raft.membership.Changer;
import dev.ariadne.raft.membership.ConfChange;
import dev.ariadne.raft.membership.ConfChangeException;
import dev.ariadne.raft.membership.Configuration;
import dev.ariadne.raft.membership.NodeId;
import dev.ariadne.raft.node.RaftNode;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.TreeSet;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Delays a change of voters until the leader knows that the new configuration has a responsive majority. Without such a
 * majority, the cluster could not commit anything, not even a change that reverts the configuration.
 *
 * <p>The leader sends a roll call (a request to respond) to all members, and counts only the members that respond after
 * the change was requested. A node that is to become a voter must also have caught up.
 */
final class VoterChanges {
    /**
     * The maximum number of entries by which a learner may lag and still be promoted. About this many entries arrive
     * during a promotion.
     */
    private static final long LEARNER_LAG_MAX = 1_000;

    private static final class Waiting {
        final KvRequest request;
        final ChangeMembers change;
        final Consumer<KvReply> reply;

        /**
         * A member that responds to this roll call, or to a later one, was reachable after the change was requested.
         */
        final long call;

        int ticks;

        Waiting(KvRequest request, ChangeMembers change, long call, Consumer<KvReply> reply) {
            this.request = request;
            this.change = change;
            this.call = call;
            this.reply = reply;
        }
    }

    interface Proposer {
        void propose(long now, KvRequest request, Consumer<KvReply> reply);
    }

    private final RaftNode node;
    private final ReplyQueue answers;
    private final Proposer proposer;
    private final int max;

    /** The pending changes in order of arrival. All of them were requested in {@link #term}. */
    private final Deque<Waiting> waiting = new ArrayDeque<>();

    private long term;

    VoterChanges(RaftNode node, ReplyQueue answers, Proposer proposer, int max) {
        this.node = node;
        this.answers = answers;
        this.proposer = proposer;
        this.max = max;
    }

    int size() {
        return waiting.size();
    }

    /**
     * Queues a membership change if it creates a new quorum. Returns false if the change does not affect the voters, or
     * is invalid, or this node is not the leader. The caller then proposes the change directly.
     */
    boolean take(long now, KvRequest request, ChangeMembers change, Consumer<KvReply> reply) {
        Configuration next = node.isLeader() ? after(change) : null;
        if (next == null || newQuorums(next).isEmpty()) {
            return false;
        }
        if (waiting.size() >= max) {
            answers.add(reply, new KvReply.Refused(request.id(), KvReply.Reason.BUSY, node.leader()));
            return true;
        }
        term = node.term();
        waiting.add(new Waiting(request, change, node.callRoll(now), reply));
        return true;
    }

    /**
     * Returns the resulting configuration, or null if the change is invalid. The leader rejects such a change when it
     * is proposed.
     */
    private @Nullable Configuration after(ChangeMembers change) {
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

    /** Counts a tick and repeats the roll call, in case it did not reach some members. */
    void tick(long now) {
        if (!waiting.isEmpty()) {
            waiting.forEach(each -> each.ticks++);
            node.callRoll(now);
        }
    }

    /**
     * Proposes the changes whose majority has responded, and rejects the changes that have waited for half an election
     * timeout. The limit is that short because clients wait only slightly longer than one election timeout.
     */
    void look(long now) {
        if (!waiting.isEmpty() && (!node.isLeader() || node.term() != term)) {
            refuseAll(KvReply.Reason.NOT_LEADER);
        }
        while (!waiting.isEmpty()) {
            Waiting first = waiting.element();
            boolean isLate = first.ticks > node.electionTicks() / 2;
            if (node.isChanging() && !isLate) {
                return; // Raft would ignore a second change while one is in progress
            }
            Configuration next = after(first.change);
            List<NodeId> missing = next == null ? List.of() : missing(next, first.call);
            if (!missing.isEmpty() && !isLate) {
                return;
            }
            waiting.remove();
            if (missing.isEmpty()) {
                proposer.propose(now, first.request, first.reply);
            } else {
                answers.add(first.reply, new KvReply.Done(first.request.id(), new Result.NoMajority(missing)));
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
        return node.configuration().isVoter(member)
                || hasCaughtUp(
                        node.status().progress().get(member),
                        node.status().hardState().commit());
    }

    /** Returns whether a learner is current enough to become a voter without blocking commits. */
    static boolean hasCaughtUp(@Nullable ProgressView progress, long commit) {
        return progress != null
                && progress.state() == ProgressState.REPLICATE
                && progress.active()
                && commit - progress.match() <= LEARNER_LAG_MAX;
    }

    /** Refuses all pending changes. None of them has been proposed. */
    void refuseAll(KvReply.Reason reason) {
        for (Waiting each = waiting.poll(); each != null; each = waiting.poll()) {
            answers.add(each.reply, new KvReply.Refused(each.request.id(), reason, node.leader()));
        }
    }
}
