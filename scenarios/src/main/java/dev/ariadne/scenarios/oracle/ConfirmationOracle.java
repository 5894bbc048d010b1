package dev.ariadne.scenarios.oracle;

import dev.ariadne.raft.core.Message;
import dev.ariadne.raft.core.Message.AppendEntriesResponse;
import dev.ariadne.raft.core.Message.Heartbeat;
import dev.ariadne.raft.core.Message.HeartbeatResponse;
import dev.ariadne.raft.core.Message.ReadIndex;
import dev.ariadne.raft.core.Message.ReadIndexResponse;
import dev.ariadne.raft.log.Bytes;
import dev.ariadne.raft.membership.NodeId;
import dev.ariadne.scenarios.cluster.Knob;
import dev.ariadne.scenarios.cluster.Knobs;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;

/**
 * Checks that a leader confirms its leadership before it serves a read.
 *
 * <ul>
 *   <li>ReadQuorum: unless it uses a lease, a leader serves a read only after a quorum has responded to messages that
 *       the leader sent after the read arrived. A joint configuration requires both majorities (§6.4 of the Raft
 *       dissertation). Any configuration that was in effect while the read waited may supply the quorum.
 *   <li>ReadNames: a replica never uses the same ReadIndex context twice, even across restarts, because the context
 *       matches responses to requests.
 * </ul>
 *
 * <p>The oracle does not trust the tickets in the heartbeats. It follows each round trip from the leader to a follower
 * and back, and counts the response only if both messages were sent after the read arrived. The
 * acknowledgement of an entry that is newer than the read counts too.
 */
final class ConfirmationOracle {

    /** A read that has arrived at a leader. */
    private static final class Read {
        final int leader;
        final long term;

        /** The end of the leader's log when the read arrived. */
        final long lastIndex;

        /** The responses that the heartbeats since the read's arrival call for. */
        final Set<Message> expected = new LinkedHashSet<>();

        /** The expected responses that followers have sent. */
        final Set<Message> sent = new LinkedHashSet<>();

        /** The leader, and the followers that have confirmed its leadership. */
        final TreeSet<NodeId> heard = new TreeSet<>();

        boolean confirmed;

        Read(int leader, long term, long lastIndex) {
            this.leader = leader;
            this.term = term;
            this.lastIndex = lastIndex;
            heard.add(NodeId.of(leader));
        }

        boolean isConfirmedBy(Message response) {
            return response instanceof AppendEntriesResponse m
                    ? m.accepted() && m.term() == term && m.index() > lastIndex
                    : response instanceof HeartbeatResponse && sent.contains(response);
        }
    }

    private final GlobalView view;
    private final boolean applies;

    /**
     * Keyed by a client's request ID, or by the context of a follower's ReadIndex request. A read stays here after it was
     * served, because the network may duplicate a ReadIndex request, and the first confirmation covers all copies.
     */
    private final Map<Object, Read> reads = new LinkedHashMap<>();

    private final List<Read> unconfirmed = new ArrayList<>();

    /** The contexts of all ReadIndex requests sent so far. */
    private final Set<Bytes> names = new LinkedHashSet<>();

    ConfirmationOracle(GlobalView view, Knobs knobs) {
        this.view = view;
        applies = knobs.get(Knob.LEASE) != 1;
    }

    /** Records a read, which is identified by a client's request ID or by the context of a follower's ReadIndex request. */
    void asked(int node, Object name) {
        NodeView seen = view.node(node);
        Read known = reads.get(name);
        if (applies && seen.leads() && (known == null || known.term != seen.term)) {
            Read read = new Read(
                    node,
                    seen.term,
                    seen.log == null ? Long.MAX_VALUE : seen.log.last().id().index());
            reads.put(name, read);
            unconfirmed.add(read);
            updateConfirmed(read);
        }
    }

    void receiving(int node, Message message) {
        if (message instanceof ReadIndex question) {
            asked(node, question.context());
        } else if (message.isResponse()) {
            unconfirmed.removeIf(read -> read.confirmed || read.term != view.node(read.leader).term);
            for (Read read : unconfirmed) {
                if (read.leader == node) {
                    if (read.isConfirmedBy(message)) {
                        read.heard.add(message.from());
                    }
                    updateConfirmed(read);
                }
            }
        }
    }

    private void updateConfirmed(Read read) {
        read.confirmed |= Quorums.isQuorum(view.node(read.leader).configuration, read.heard::contains);
    }

    void sending(int node, Message message) {
        if (message instanceof Heartbeat m) {
            Message response = new HeartbeatResponse(m.to(), m.from(), m.term(), m.ticket(), m.sent());
            for (Read read : unconfirmed) {
                if (read.term == m.term()) {
                    read.expected.add(response);
                }
            }
        } else if (message instanceof HeartbeatResponse) {
            for (Read read : unconfirmed) {
                if (read.expected.contains(message)) {
                    read.sent.add(message);
                }
            }
        } else if (message instanceof ReadIndex question) {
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

    void served(int node, Object name) {
        Read read = reads.get(name);
        if (read == null || read.leader != node || read.term != view.node(node).term) {
            return;
        }
        updateConfirmed(read);
        view.require(
                read.confirmed,
                "ReadQuorum",
                node,
                "serves a read that only %s confirmed, which is not a quorum of %s",
                read.heard,
                view.node(node).configuration);
    }
}
