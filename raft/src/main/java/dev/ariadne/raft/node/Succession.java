package dev.ariadne.raft.node;

import dev.ariadne.raft.core.Message;
import dev.ariadne.raft.core.Message.TimeoutNow;
import dev.ariadne.raft.core.RawNode;
import dev.ariadne.raft.core.Role;
import dev.ariadne.raft.core.Status;
import dev.ariadne.raft.membership.Changer;
import dev.ariadne.raft.membership.ConfChange;
import dev.ariadne.raft.membership.ConfChangeException;
import dev.ariadne.raft.membership.Configuration;
import dev.ariadne.raft.membership.NodeId;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Keeps a membership change from leaving the cluster without a leader for an election timeout.
 *
 * <p>A leader that proposes its own removal or demotion appends nothing after that entry. When the entry is committed,
 * a quorum therefore has the whole log, and the leader can transfer its leadership at once. It does so before it
 * announces the commit index, because followers close their connections to a removed member.
 *
 * <p>The core does not campaign while a committed change is unapplied. A successor therefore delays a
 * {@link TimeoutNow} until it has applied the change.
 */
final class Succession {
    private final NodeId id;
    private final RawNode raw;

    private @Nullable TimeoutNow delayed;

    Succession(NodeId id, RawNode raw) {
        this.id = id;
        this.raw = raw;
    }

    /** Whether this node is the leader, and the last entry of its log is an unapplied change that ends its vote. */
    boolean isLeaving() {
        return configurationAfterLeaving() != null;
    }

    private @Nullable Configuration configurationAfterLeaving() {
        long last = raw.lastIndex();
        if (!raw.isChanging() || last <= raw.applied()) {
            return null;
        }
        ConfChange change = raw.entries(last, last + 1).get(0).change();
        try {
            Configuration next = change == null
                    ? null
                    : Changer.apply(raw.configuration(), change).configuration();
            return next == null || next.isVoter(id) ? null : next;
        } catch (ConfChangeException e) {
            throw new AssertionError("the leader has validated " + change, e);
        }
    }

    /** Returns the voter that can take over, once the change with which this leader leaves is committed, or null. */
    @Nullable
    NodeId readySuccessor() {
        Configuration next = raw.commit() == raw.lastIndex() ? configurationAfterLeaving() : null;
        if (next == null) {
            return null;
        }
        Status status = raw.status();
        return status.progress().entrySet().stream()
                .filter(peer -> next.isVoter(peer.getKey())
                        && status.configuration().isVoter(peer.getKey())
                        && peer.getValue().match() == raw.commit())
                .map(Map.Entry::getKey)
                .findFirst()
                .orElse(null);
    }

    /**
     * Whether the node must not pass the message to the core. A leaving leader drops forwarded proposals, and a
     * {@link TimeoutNow} that the core could not obey yet waits for {@link #campaignIfDue}.
     */
    boolean withholds(Message message) {
        if (message instanceof TimeoutNow request && request.term() == raw.term() && hasUnappliedChange()) {
            delayed = request;
            return true;
        }
        return message instanceof Message.Propose && isLeaving();
    }

    /** Passes a delayed message to the core, once the core can obey it. */
    void campaignIfDue() {
        if (delayed != null && !hasUnappliedChange()) {
            if (raw.role() == Role.FOLLOWER) {
                raw.step(delayed);
            }
            delayed = null;
        }
    }

    private boolean hasUnappliedChange() {
        return !raw.isRestoring()
                && raw.entries(raw.applied() + 1, raw.commit() + 1).stream().anyMatch(entry -> entry.change() != null);
    }
}
