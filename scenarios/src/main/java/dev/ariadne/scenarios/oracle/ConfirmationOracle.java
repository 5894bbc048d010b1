package dev.ariadne.scenarios.oracle;

import dev.ariadne.raft.core.Message;
import dev.ariadne.raft.core.Message.ReadIndex;
import dev.ariadne.raft.core.Message.ReadIndexResponse;
import dev.ariadne.raft.log.Bytes;
import dev.ariadne.raft.membership.NodeId;
import dev.ariadne.scenarios.cluster.Knob;
import dev.ariadne.scenarios.cluster.Knobs;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * Checks that a leader confirms its leadership before it serves a read.
 *
 * <ul>
 *   <li>ReadQuorum: unless it uses a lease, a leader serves a read only after it has received responses from a quorum
 *       since the read arrived. A joint configuration requires both majorities (§6.4 of the Raft dissertation).
 *   <li>ReadNames: a replica never uses the same ReadIndex context twice, even across restarts, because the context
 *       matches responses to requests.
 * </ul>
 *
 * <p>The check is weaker than Raft's rule: it counts responses to older messages too, and accepts a quorum of any
 * configuration that was in effect while the read waited. Even so, it detects more bugs than a check that waits for a
 * client to observe a stale value.
 */
final class ConfirmationOracle {
    /** A read that waits for the leader to confirm its leadership. */
    private static final class Pending {
        final int leader;
        final long term;
        final TreeSet<NodeId> heard = new TreeSet<>();
        boolean confirmed;

        Pending(int leader, long term) {
            this.leader = leader;
            this.term = term;
            heard.add(NodeId.of(leader));
        }
    }

    private final GlobalView view;
    private final boolean applies;

    /** Keyed by a client's request ID, or by the context of a follower's ReadIndex request. */
    private final Map<Object, Pending> pending = new LinkedHashMap<>();

    ConfirmationOracle(GlobalView view, Knobs knobs) {
        this.view = view;
        applies = knobs.get(Knob.LEASE) != 1;
    }

    /** The contexts of all ReadIndex requests sent so far. */
    private final Set<Bytes> names = new LinkedHashSet<>();

    /** Records a read, which is identified by a client's request ID or by the context of a follower's ReadIndex request. */
    void asked(int node, Object read) {
        NodeView seen = view.node(node);
        if (applies && seen.leads()) {
            Pending fresh = pending.computeIfAbsent(read, r -> new Pending(node, seen.term));
            updateConfirmed(fresh);
        }
    }

    void receiving(int node, Message message) {
        if (!applies) {
            return;
        }
        if (message instanceof ReadIndex question) {
            asked(node, question.context());
        } else if (message.isResponse() && view.node(node).leads() && message.term() == view.node(node).term) {
            for (Pending read : waitingFor(node, message.term())) {
                read.heard.add(message.from());
                updateConfirmed(read);
            }
        }
    }

    private List<Pending> waitingFor(int leader, long term) {
        pending.values().removeIf(read -> read.leader == leader && read.term < term);
        return pending.values().stream()
                .filter(read -> read.leader == leader && read.term == term && !read.confirmed)
                .toList();
    }

    private void updateConfirmed(Pending read) {
        read.confirmed |= Quorums.isQuorum(view.node(read.leader).configuration, read.heard::contains);
    }

    void sending(int node, Message message) {
        if (message instanceof ReadIndex question) {
            view.require(
                    names.add(question.context()),
                    "ReadNames",
                    node,
                    "reuses the ReadIndex context %s",
                    question.context());
        } else if (message instanceof ReadIndexResponse answer) {
            served(node, answer.context());
        }
    }

    void served(int node, Object read) {
        @Nullable Pending known = pending.remove(read);
        if (known == null || known.leader != node || known.term != view.node(node).term) {
            return;
        }
        updateConfirmed(known);
        view.require(
                known.confirmed,
                "ReadQuorum",
                node,
                "serves a read that only %s confirmed, which is not a quorum of %s",
                known.heard,
                view.node(node).configuration);
    }
}
