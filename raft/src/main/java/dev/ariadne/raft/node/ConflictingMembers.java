package dev.ariadne.raft.node;

import dev.ariadne.raft.membership.NodeId;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Predicate;

/**
 * The members whose responses contradict the leader's log, with a description of each contradiction. The records are
 * valid for only one term.
 */
final class ConflictingMembers {
    private final Map<NodeId, String> reasons = new TreeMap<>();
    private long term;

    void found(long inTerm, NodeId member, String reason) {
        if (inTerm != term) {
            reasons.clear();
            term = inTerm;
        }
        reasons.putIfAbsent(member, reason);
    }

    boolean has(long inTerm, NodeId member) {
        return inTerm == term && reasons.containsKey(member);
    }

    Map<NodeId, String> of(long inTerm) {
        return inTerm == term ? new TreeMap<>(reasons) : new TreeMap<>();
    }

    /** Forgets members that were replaced. */
    void forget(Predicate<NodeId> which) {
        reasons.keySet().removeIf(which);
    }
}
