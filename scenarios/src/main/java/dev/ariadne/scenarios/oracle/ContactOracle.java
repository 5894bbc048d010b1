package dev.ariadne.scenarios.oracle;

import dev.ariadne.raft.core.Message;
import dev.ariadne.raft.membership.NodeId;
import dev.ariadne.raft.node.RaftNode;
import dev.ariadne.scenarios.cluster.Knob;
import dev.ariadne.scenarios.cluster.Knobs;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Checks that a leader stays in contact with a quorum.
 *
 * <ul>
 *   <li>CheckQuorum: a leader that has not heard from a quorum for two election timeouts steps down. Time is measured
 *       in the node's own ticks, so a paused or slow node gets more time. The period of two timeouts restarts when a
 *       leadership transfer begins or the configuration changes.
 * </ul>
 */
final class ContactOracle {
    private static final class Contacts {
        /** The time of the next tick on the node's clock, or negative if not yet known. */
        long nextWake = -1;

        long ticks;

        /** The tick at which the current period began. */
        long since;

        /** Whether a period begins in the current input. The node runs its overdue ticks first, so they belong to the previous period. */
        boolean isBeginning;

        /**
         * The sender of the message being handled. The contact with that sender is recorded only after the ticks that
         * are due have been counted.
         */
        @Nullable
        NodeId hearing;

        /** The tick at which the node last heard from each peer. */
        final Map<NodeId, Long> heard = new TreeMap<>();
    }

    private final GlobalView view;
    private final boolean applies;
    private final long tickNanos;
    private final long electionTicks;
    private final Map<Integer, Contacts> nodes = new TreeMap<>();

    ContactOracle(GlobalView view, Knobs knobs) {
        this.view = view;
        applies = knobs.get(Knob.CHECK_QUORUM) == 1;
        tickNanos = knobs.nanos(Knob.TICK_MILLIS);
        electionTicks = knobs.get(Knob.ELECTION_TICKS);
    }

    void up(int node) {
        nodes.put(node, new Contacts());
    }

    /** Restarts the period within which the leader must hear from a quorum. */
    void begins(int node) {
        Contacts contacts = nodes.get(node);
        if (contacts != null) {
            contacts.isBeginning = true;
            contacts.heard.clear();
        }
    }

    void receiving(int node, Message message) {
        Contacts contacts = nodes.get(node);
        if (applies && contacts != null && message.isResponse() && message.term() == view.node(node).term) {
            contacts.hearing = message.from();
        }
    }

    void handled(int node, RaftNode raft) {
        Contacts contacts = nodes.get(node);
        long next = raft.nextWake();
        if (!applies || contacts == null || raft.failure() != null) {
            return;
        }
        long missed = contacts.nextWake < 0 ? 0 : (next - contacts.nextWake) / tickNanos;
        contacts.nextWake = next;
        contacts.ticks +=
                Math.min(missed, electionTicks); // after a pause, the node runs at most this many missed ticks
        if (contacts.isBeginning) {
            contacts.since = contacts.ticks;
            contacts.isBeginning = false;
        }
        if (contacts.hearing != null) {
            contacts.heard.put(contacts.hearing, contacts.ticks);
            contacts.hearing = null;
        }
        if (missed > 0 && view.node(node).leads()) {
            check(node, contacts);
        }
    }

    private void check(int node, Contacts contacts) {
        long limit = contacts.ticks - 2 * electionTicks - 1;
        if (contacts.since > limit) {
            return;
        }
        boolean heard = Quorums.isQuorum(
                view.node(node).configuration,
                voter -> voter.value() == node || contacts.heard.getOrDefault(voter, -1L) >= limit);
        view.require(
                heard,
                "CheckQuorum",
                node,
                "still leads term %s at tick %s, but last heard from its peers at ticks %s",
                view.node(node).term,
                contacts.ticks,
                contacts.heard);
    }
}
