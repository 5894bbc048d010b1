package dev.ariadne.kvstore.client;

import dev.ariadne.raft.membership.NodeId;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * The nodes that a client cannot reach directly. An entry expires, so that the client returns to a leader that has
 * recovered. Each further failure of the same node lasts longer, because a useless attempt can cost a whole timeout.
 */
final class UnreachableNodes {
    private static final long NANOS_MIN = Duration.ofSeconds(3).toNanos();
    private static final long NANOS_MAX = Duration.ofMinutes(1).toNanos();
    private static final int GROWTH = 4;

    private record Interval(long start, long nanos) {
        boolean contains(long time) {
            return time - start < nanos;
        }
    }

    private final Map<NodeId, Interval> intervals = new TreeMap<>();

    /** Returns false if the node already counts as unreachable. */
    boolean add(long now, NodeId node) {
        Interval last = intervals.get(node);
        if (last != null && last.contains(now)) {
            return false;
        }
        intervals.put(node, new Interval(now, last == null ? NANOS_MIN : Math.min(GROWTH * last.nanos, NANOS_MAX)));
        return true;
    }

    void remove(NodeId node) {
        intervals.remove(node);
    }

    List<NodeId> at(long now) {
        if (intervals.isEmpty()) {
            return List.of();
        }
        List<NodeId> nodes = new ArrayList<>();
        intervals.forEach((node, interval) -> {
            if (interval.contains(now)) {
                nodes.add(node);
            }
        });
        return nodes;
    }
}
