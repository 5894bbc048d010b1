package dev.ariadne.kvstore.server;

import dev.ariadne.raft.membership.Configuration;
import dev.ariadne.raft.membership.NodeId;
import dev.ariadne.raft.node.RaftNode;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jetbrains.annotations.ApiStatus.Internal;

/** Tracks the quotas that the members have reported. Every member stores all data, so the smallest quota applies. */
@Internal
public final class MemberQuotas {
    private final RaftNode node;
    private final long ownBytes;
    private final Map<NodeId, Long> known = new TreeMap<>();

    /** The configuration for which {@link #smallest} was computed. */
    private Configuration configuration = Configuration.EMPTY;

    private Quota smallest;

    /** The quota of one member. */
    public record Quota(NodeId member, long bytes) {}

    MemberQuotas(RaftNode node, long ownBytes) {
        this.node = node;
        this.ownBytes = ownBytes;
        smallest = own();
    }

    public Quota own() {
        return new Quota(node.id(), ownBytes);
    }

    /** Returns the smallest known quota of the current members and this node. */
    public Quota smallest() {
        if (!configuration.equals(node.configuration())) {
            update();
        }
        return smallest;
    }

    /** Records the quota of another member. The quota of a non-member is ignored. */
    public void report(NodeId member, long bytes) {
        known.put(member, bytes);
        update();
    }

    /** Returns the members that have not reported a quota. */
    public List<NodeId> unknown() {
        update();
        return configuration.members().stream()
                .filter(member -> !known.containsKey(member))
                .toList();
    }

    private void update() {
        configuration = node.configuration();
        known.keySet().retainAll(configuration.members());
        known.put(node.id(), ownBytes);
        Map.Entry<NodeId, Long> least = Collections.min(known.entrySet(), Map.Entry.comparingByValue());
        smallest = new Quota(least.getKey(), least.getValue());
    }
}
