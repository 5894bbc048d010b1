package dev.ariadne.raft.wiring;

import com.google.common.collect.ImmutableMap;
import dev.ariadne.raft.core.RaftEvent;
import dev.ariadne.raft.core.Role;
import dev.ariadne.raft.core.Status;
import dev.ariadne.raft.membership.NodeId;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicLongArray;
import org.jspecify.annotations.Nullable;

/** The metrics that every hosted node has, whatever its state machine is. Thread-safe. */
public final class RaftMetrics {
    /** The histogram buckets. They range from the sync time of a fast disk up to an unacceptable latency. */
    public static final List<Double> SECONDS = List.of(
            0.0001, 0.00025, 0.0005, 0.001, 0.0025, 0.005, 0.01, 0.025, 0.05, 0.1, 0.25, 0.5, 1.0, 2.5, 5.0, 10.0);

    private final AtomicLongArray syncs = new AtomicLongArray(SECONDS.size() + 1);
    private final AtomicLong syncNanos = new AtomicLong();
    private final AtomicLong proposals = new AtomicLong();
    private final AtomicLong campaigns = new AtomicLong();
    private final AtomicLong taken = new AtomicLong();
    private final AtomicLong installed = new AtomicLong();
    private final AtomicLong sent = new AtomicLong();

    public void synced(long nanos) {
        int bucket = 0;
        while (bucket < SECONDS.size() && nanos * 1e-9 > SECONDS.get(bucket)) {
            bucket++;
        }
        syncs.incrementAndGet(bucket);
        syncNanos.addAndGet(nanos);
    }

    public void snapshotTaken() {
        taken.incrementAndGet();
    }

    public void happened(RaftEvent event) {
        if (event instanceof RaftEvent.Appended appended && appended.role() == Role.LEADER) {
            proposals.addAndGet(appended.entries().size());
        } else if (event instanceof RaftEvent.CampaignStarted) {
            campaigns.incrementAndGet();
        } else if (event instanceof RaftEvent.Restored) {
            installed.incrementAndGet();
        } else if (event instanceof RaftEvent.SnapshotSent) {
            sent.incrementAndGet();
        }
    }

    /**
     * Renders the metrics. The caller may append its own metrics to the result.
     *
     * @param node the node's current state, or null if the node did not respond
     */
    public MetricsText text(@Nullable RaftSample node) {
        MetricsText out = new MetricsText();
        out.histogram("ariadne_disk_sync_seconds", "Duration of file syncs.", SECONDS, syncs, syncNanos.get() * 1e-9);
        out.counter("ariadne_raft_proposals", "Entries that this node has appended as leader.", proposals.get());
        out.counter("ariadne_raft_campaigns", "Election campaigns that this node has started.", campaigns.get());
        out.counters(
                "ariadne_raft_snapshots",
                "Snapshots that this node has taken, installed from a leader, or started to send as leader.",
                "kind",
                ImmutableMap.of("installed", installed.get(), "sent", sent.get(), "taken", taken.get()));
        if (node != null) {
            writeHealth(out, node);
            writeData(out, node.data());
            writeRole(out, node.status());
            writeLog(out, node);
        }
        return out;
    }

    private static void writeHealth(MetricsText out, RaftSample node) {
        out.gauge("ariadne_up", "1 if the node is running and has not failed.", node.failure() == null ? 1 : 0);
        out.gauge("ariadne_disk_full", "1 if the node's disk is full.", node.diskFull() ? 1 : 0);
        out.gauge("ariadne_disk_hung", "1 if the node's disk is hung.", node.diskHung() ? 1 : 0);
        DiskSpace space = node.space();
        out.gauge("ariadne_disk_free_bytes", "Free space on the volume of the data directory.", space.freeBytes());
        out.gauge(
                "ariadne_disk_needed_bytes",
                "Free space that the next snapshot needs, with a reserve.",
                space.neededBytes());
        out.gauge("ariadne_disk_low", "1 if the node has less free space than it needs.", space.isLow() ? 1 : 0);
        out.gauge(
                "ariadne_raft_caught_up",
                "1 if the node has applied the entries that the leader had recently committed.",
                node.caughtUp() ? 1 : 0);
        out.gauge(
                "ariadne_raft_commit_stalled",
                "1 if the node is a leader that cannot commit its entries.",
                node.commitStalled() ? 1 : 0);
        out.counters(
                "ariadne_raft_abandoned_jobs",
                "Background jobs that this node has abandoned, by kind.",
                "kind",
                node.abandonedByName());
        out.counters(
                "ariadne_raft_dropped_messages",
                "Messages between nodes that this node has dropped, by reason.",
                "kind",
                node.dropped());
    }

    private static void writeData(MetricsText out, DataStatus data) {
        out.gauge("ariadne_format", "Format of the node's log and snapshots.", data.format());
        out.gauge("ariadne_format_held", "1 if the node keeps the format from rising.", data.formatHeld() ? 1 : 0);
        out.gauge(
                "ariadne_raft_differing_members",
                "Members whose data differs from this node's.",
                data.differing().size());
    }

    private static void writeRole(MetricsText out, Status status) {
        Map<String, Long> roles = new TreeMap<>();
        for (Role role : Role.values()) {
            roles.put(role.name().toLowerCase(Locale.ROOT), status.role() == role ? 1L : 0L);
        }
        out.gauges("ariadne_raft_role", "1 for the node's current role, 0 for the other roles.", "role", roles);
        out.gauge(
                "ariadne_raft_term",
                "The node's current term.",
                status.hardState().term());
        NodeId leader = status.leader();
        out.gauge(
                "ariadne_raft_leader",
                "ID of the leader known to this node, or 0 if there is none.",
                leader == null ? 0 : leader.value());
    }

    private static void writeLog(MetricsText out, RaftSample node) {
        Status status = node.status();
        long last = status.last().index();
        out.gauge(
                "ariadne_raft_commit_index",
                "Index of the last entry known to be committed.",
                status.hardState().commit());
        out.gauge(
                "ariadne_raft_leader_commit_index",
                "Highest commit index that a leader has reported.",
                node.leaderCommit());
        out.gauge("ariadne_raft_applied_index", "Index of the last applied entry.", status.applied());
        out.gauge("ariadne_raft_last_index", "Index of the last entry in the node's log.", last);
        out.gauge("ariadne_raft_first_index", "Index of the first entry in the node's log.", status.firstIndex());
        out.gauge(
                "ariadne_raft_snapshot_index",
                "Index of the last entry in the node's newest snapshot.",
                node.snapshotIndex());
        Map<String, Long> lags = new TreeMap<>();
        status.progress().forEach((peer, progress) -> lags.put(peer.toString(), last - progress.match()));
        lags.remove(status.id().toString());
        out.gauges(
                "ariadne_raft_peer_lag_entries",
                "Entries that each peer has not acknowledged. Only the leader reports this.",
                "peer",
                lags);
    }
}
