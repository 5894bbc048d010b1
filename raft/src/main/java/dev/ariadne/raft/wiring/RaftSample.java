package dev.ariadne.raft.wiring;

import dev.ariadne.raft.core.Status;
import dev.ariadne.raft.host.TcpTransport;
import dev.ariadne.raft.node.RaftNode;
import java.util.LinkedHashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The state of a Raft node at one moment, for metrics and health checks.
 *
 * @param failure the reason why the node has stopped serving, or null while it is running
 * @param snapshotIndex the last index in the node's newest snapshot
 * @param dropped the number of dropped messages between nodes, by kind
 */
public record RaftSample(
        Status status,
        @Nullable String failure,
        boolean diskFull,
        boolean diskHung,
        long snapshotIndex,
        Map<String, Long> dropped) {

    /**
     * Samples a node. Only the node loop may call this method.
     *
     * @param fromNonMembers the number of calls of {@link HostedService#droppedMessage}
     */
    public static RaftSample of(RaftNode node, @Nullable String failure, TcpTransport transport, long fromNonMembers) {
        Map<String, Long> dropped = new LinkedHashMap<>();
        dropped.put("damaged", transport.damagedFrames());
        dropped.put("stale", node.staleMessages());
        dropped.put("foreign", node.foreignMessages());
        dropped.put("strangers", fromNonMembers + transport.strangersMessages());
        dropped.put("unwritable", node.unwritableMessages());
        dropped.put("overflow", transport.droppedMessages());
        return new RaftSample(
                node.status(), failure, node.isDiskFull(), node.isDiskHung(), node.snapshotIndex(), dropped);
    }

    /** Returns the number of entries that are known to be committed but are not applied yet. */
    public long behind() {
        return status.hardState().commit() - status.applied();
    }
}
