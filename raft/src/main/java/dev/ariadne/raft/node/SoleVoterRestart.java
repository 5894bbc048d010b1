package dev.ariadne.raft.node;

import dev.ariadne.raft.core.HardState;
import dev.ariadne.raft.core.RawNode;
import dev.ariadne.raft.log.Entry;
import dev.ariadne.raft.membership.Changer;
import dev.ariadne.raft.membership.ConfChange;
import dev.ariadne.raft.membership.ConfChangeException;
import dev.ariadne.raft.membership.Configuration;
import dev.ariadne.raft.membership.NodeId;
import java.util.List;

/**
 * Makes the only voter of a cluster campaign right after a restart, because it has no leader to wait for.
 *
 * <p>A node that has never voted still waits for an election timeout. It may be a founder that has lost its directory,
 * and the wait lets the members of its cluster reach it before it acknowledges a write.
 */
final class SoleVoterRestart {
    private final NodeId id;
    private final RawNode raw;
    private final long recoveredCommit;
    private boolean isDecided;

    SoleVoterRestart(NodeId id, RawNode raw, HardState recovered) {
        this.id = id;
        this.raw = raw;
        recoveredCommit = recovered.commit();
        isDecided = recovered.vote() == null;
    }

    /** Decides once, as soon as the node has applied the entries that restore its membership. */
    void campaignIfDue() {
        if (!isDecided && raw.applied() >= recoveredCommit) {
            isDecided = true;
            if (!raw.isRestoring() && isSoleVoter(raw.configuration()) && remainsSoleVoter()) {
                raw.campaign();
            }
        }
    }

    /** The recovered commit index may be outdated. A voter that a later entry adds could therefore be a leader with a lease. */
    private boolean remainsSoleVoter() {
        Configuration configuration = raw.configuration();
        for (Entry entry : raw.entries(raw.applied() + 1, raw.lastIndex() + 1)) {
            ConfChange change = entry.change();
            if (change != null) {
                try {
                    configuration = Changer.apply(configuration, change).configuration();
                } catch (ConfChangeException e) {
                    return false; // the node reports this entry when it applies it
                }
                if (!isSoleVoter(configuration)) {
                    return false;
                }
            }
        }
        return true;
    }

    private boolean isSoleVoter(Configuration configuration) {
        return configuration.members().stream()
                .filter(configuration::isVoter)
                .toList()
                .equals(List.of(id));
    }
}
