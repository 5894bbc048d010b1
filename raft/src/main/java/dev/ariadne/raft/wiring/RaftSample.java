package dev.ariadne.raft.wiring;

import dev.ariadne.raft.core.Role;
import dev.ariadne.raft.core.Status;
import dev.ariadne.raft.host.TcpTransport;
import dev.ariadne.raft.node.BackgroundJob;
import dev.ariadne.raft.node.RaftNode;
import java.util.Collections;
import java.util.EnumMap;
import java.util.LinkedHashMap;
import java.util.Locale;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The state of a Raft node at one moment, for metrics and health checks.
 *
 * @param failure the reason why the node has stopped serving, or null while it is running
 * @param snapshotIndex the last index in the node's newest snapshot
 * @param caughtUp see {@link RaftNode#isCaughtUp}
 * @param commitStalled see {@link RaftNode#isCommitStalled}
 * @param leaderCommit the highest commit index that a leader has reported
 * @param abandoned the number of abandoned background jobs, by kind
 * @param dropped the number of dropped messages between nodes, by kind
 */
public record RaftSample(
        Status status,
        @Nullable String failure,
        boolean diskFull,
        boolean diskHung,
        long snapshotIndex,
        boolean caughtUp,
        boolean commitStalled,
        long leaderCommit,
        DiskSpace space,
        DataStatus data,
        Map<BackgroundJob, Long> abandoned,
        Map<String, Long> dropped) {

    /**
     * Samples a node. Only the node loop may call this method.
     *
     * @param fromNonMembers the number of calls of {@link HostedService#droppedMessage}
     */
    public static RaftSample of(RaftNode node, @Nullable String failure, NodeHost host, long fromNonMembers) {
        Map<BackgroundJob, Long> abandoned = new EnumMap<>(BackgroundJob.class);
        for (BackgroundJob job : BackgroundJob.values()) {
            abandoned.put(job, node.abandoned(job));
        }
        TcpTransport transport = host.transport();
        Map<String, Long> dropped = new LinkedHashMap<>();
        dropped.put("damaged", transport.damagedFrames());
        dropped.put("stale", node.staleMessages());
        dropped.put("foreign", node.foreignMessages());
        dropped.put("strangers", fromNonMembers + transport.strangersMessages());
        dropped.put("unwritable", node.unwritableMessages());
        dropped.put("overflow", transport.droppedMessages());
        return new RaftSample(
                statusOf(node, failure),
                failure,
                node.isDiskFull() || host.diskSpace().isExhausted(),
                node.isDiskHung(),
                node.snapshotIndex(),
                failure == null && node.isCaughtUp(),
                node.isCommitStalled(),
                node.leaderCommit(),
                host.diskSpace(),
                host.dataStatus(),
                abandoned,
                dropped);
    }

    /**
     * Returns the status that an operator should see. It names no leader if the node has stopped, or if the node cannot
     * campaign and therefore keeps a leader that has fallen silent.
     */
    public static Status statusOf(RaftNode node, @Nullable String failure) {
        Status core = node.status();
        if (failure == null && !node.isLeaderSilent()) {
            return core;
        }
        return new Status(
                core.id(),
                Role.FOLLOWER,
                null,
                core.hardState(),
                core.applied(),
                core.firstIndex(),
                core.last(),
                core.configuration(),
                null,
                Collections.emptyMap());
    }

    /** Returns this sample for a node whose loop has not responded since. */
    public RaftSample asUnresponsive() {
        return new RaftSample(
                status,
                "the node is not responding",
                diskFull,
                diskHung,
                snapshotIndex,
                false,
                commitStalled,
                leaderCommit,
                space,
                data,
                abandoned,
                dropped);
    }

    /** Returns the numbers of abandoned jobs by their names in the status and the metrics. */
    public Map<String, Long> abandonedByName() {
        Map<String, Long> named = new LinkedHashMap<>();
        abandoned.forEach((job, count) -> named.put(job.name().toLowerCase(Locale.ROOT), count));
        return named;
    }

    /** Returns the number of entries that are known to be committed but are not applied yet. */
    public long behind() {
        return leaderCommit - status.applied();
    }
}
