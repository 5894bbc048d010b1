package dev.ariadne.kvstore.internal.metrics;

import dev.ariadne.raft.core.RaftEvent;
import dev.ariadne.raft.core.Role;
import dev.ariadne.raft.log.Bytes;
import dev.ariadne.raft.membership.NodeId;
import io.prometheus.metrics.core.metrics.Counter;
import io.prometheus.metrics.core.metrics.CounterWithCallback;
import io.prometheus.metrics.core.metrics.GaugeWithCallback;
import io.prometheus.metrics.core.metrics.Histogram;
import io.prometheus.metrics.expositionformats.PrometheusTextFormatWriter;
import io.prometheus.metrics.model.registry.PrometheusRegistry;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.management.GarbageCollectorMXBean;
import java.lang.management.ManagementFactory;
import java.util.Locale;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.DoubleSupplier;
import java.util.function.ToDoubleFunction;
import org.jspecify.annotations.Nullable;

/**
 * A node's Prometheus metrics. Counters and histograms are updated on any thread when an event occurs. Gauges are read
 * from a {@link NodeSample} at each scrape.
 */
public final class NodeMetrics {
    public static final String CONTENT_TYPE = PrometheusTextFormatWriter.CONTENT_TYPE;

    /** The histogram buckets. They range from the sync time of a fast disk up to an unacceptable latency. */
    private static final double[] SECONDS = {
        0.0001, 0.00025, 0.0005, 0.001, 0.0025, 0.005, 0.01, 0.025, 0.05, 0.1, 0.25, 0.5, 1, 2.5, 5, 10
    };

    private static final double NANOS = 1e-9;

    private final PrometheusRegistry registry = new PrometheusRegistry();
    private final PrometheusTextFormatWriter writer = PrometheusTextFormatWriter.create();
    private final Histogram syncs;
    private final Histogram requests;
    private final Counter proposals;
    private final Counter campaigns;
    private final Counter snapshots;

    /** The sample of the latest scrape. Null before the first scrape, or if the node did not respond. */
    private volatile @Nullable NodeSample sample;

    public NodeMetrics() {
        syncs = Histogram.builder()
                .name("ariadne_disk_sync_seconds")
                .help("Duration of file syncs.")
                .classicOnly()
                .classicUpperBounds(SECONDS)
                .register(registry);
        requests = Histogram.builder()
                .name("ariadne_http_request_seconds")
                .help("Duration of HTTP requests, by request kind and response status.")
                .labelNames("kind", "status")
                .classicOnly()
                .classicUpperBounds(SECONDS)
                .register(registry);
        proposals = Counter.builder()
                .name("ariadne_raft_proposals")
                .help("Entries that this node has appended as leader.")
                .register(registry);
        campaigns = Counter.builder()
                .name("ariadne_raft_campaigns")
                .help("Election campaigns that this node has started.")
                .register(registry);
        snapshots = Counter.builder()
                .name("ariadne_raft_snapshots")
                .help("Snapshots that this node has taken, installed from a leader, or started to send as leader.")
                .labelNames("kind")
                .register(registry);
        for (String kind : new String[] {"taken", "installed", "sent"}) {
            snapshots.initLabelValues(kind);
        }
        registerRaft();
        registerStore();
        registerJvm();
    }

    private void registerRaft() {
        gauge("ariadne_up", "1 if the node is running and has not failed.", node -> node.failure() == null ? 1 : 0);
        gauges("ariadne_raft_role", "1 for the node's current role, 0 for the other roles.", "role", (node, out) -> {
            for (Role role : Role.values()) {
                out.accept(role.name().toLowerCase(Locale.ROOT), node.status().role() == role ? 1.0 : 0);
            }
        });
        gauge(
                "ariadne_raft_term",
                "The node's current term.",
                node -> node.status().hardState().term());
        gauge(
                "ariadne_raft_leader",
                "ID of the leader known to this node, or 0 if there is none.",
                NodeMetrics::leader);
        gauge(
                "ariadne_raft_commit_index",
                "Index of the last entry known to be committed.",
                node -> node.status().hardState().commit());
        gauge(
                "ariadne_raft_applied_index",
                "Index of the last applied entry.",
                node -> node.status().applied());
        gauge(
                "ariadne_raft_last_index",
                "Index of the last entry in the node's log.",
                node -> node.status().last().index());
        gauge(
                "ariadne_raft_first_index",
                "Index of the first entry in the node's log.",
                node -> node.status().firstIndex());
        gauge(
                "ariadne_raft_snapshot_index",
                "Index of the last entry in the node's newest snapshot.",
                NodeSample::snapshotIndex);
        gauges(
                "ariadne_raft_peer_lag_entries",
                "Entries that each peer has not acknowledged. Only the leader reports this.",
                "peer",
                (node, out) -> node.status().progress().forEach((peer, progress) -> {
                    if (!peer.equals(node.status().id())) {
                        out.accept(
                                peer.toString(), (double) (node.status().last().index() - progress.match()));
                    }
                }));
        CounterWithCallback.builder()
                .name("ariadne_raft_dropped_messages")
                .help("Messages between nodes that this node has dropped, by reason.")
                .labelNames("kind")
                .callback(out -> ifSampled(node -> node.dropped().forEach((kind, count) -> out.call(count, kind))))
                .register(registry);
    }

    private void registerStore() {
        gauge("ariadne_disk_full", "1 if the node's disk is full.", node -> node.diskFull() ? 1 : 0);
        gauge("ariadne_disk_hung", "1 if the node's disk is hung.", node -> node.diskHung() ? 1 : 0);
        gauge("ariadne_store_bytes", "Size of the data, as it counts against the quota.", NodeSample::storedBytes);
        gauge("ariadne_store_quota_bytes", "Smallest known quota of the members.", NodeSample::quotaBytes);
        CounterWithCallback.builder()
                .name("ariadne_store_rejected_writes")
                .help("Writes that this node has rejected as leader because the store was full.")
                .callback(out -> ifSampled(node -> out.call((double) node.rejectedWrites())))
                .register(registry);
        gauge("ariadne_keys", "Keys in the store.", NodeSample::keys);
        gauge("ariadne_sessions", "Open client sessions.", NodeSample::sessions);
        gauges("ariadne_waiting", "Requests and inputs queued at the node, by kind.", "kind", (node, out) -> {
            out.accept("updates", (double) node.updates());
            out.accept("reads", (double) node.reads());
            out.accept("watches", (double) node.watches());
            out.accept("inputs", (double) node.inputs());
        });
    }

    private void registerJvm() {
        var memory = ManagementFactory.getMemoryMXBean();
        always(
                "jvm_heap_used_bytes",
                "Used heap memory.",
                () -> memory.getHeapMemoryUsage().getUsed());
        always(
                "jvm_heap_committed_bytes",
                "Committed heap memory.",
                () -> memory.getHeapMemoryUsage().getCommitted());
        always(
                "jvm_heap_max_bytes",
                "Maximum heap size.",
                () -> memory.getHeapMemoryUsage().getMax());
        always(
                "jvm_threads",
                "Live threads.",
                () -> ManagementFactory.getThreadMXBean().getThreadCount());
        always(
                "jvm_gc_seconds",
                "Total time spent in garbage collection.",
                () -> 1e-3
                        * ManagementFactory.getGarbageCollectorMXBeans().stream()
                                .mapToLong(GarbageCollectorMXBean::getCollectionTime)
                                .sum());
    }

    private void gauge(String name, String help, ToDoubleFunction<NodeSample> value) {
        GaugeWithCallback.builder()
                .name(name)
                .help(help)
                .callback(out -> ifSampled(node -> out.call(value.applyAsDouble(node))))
                .register(registry);
    }

    private void gauges(
            String name, String help, String label, BiConsumer<NodeSample, BiConsumer<String, Double>> values) {
        GaugeWithCallback.builder()
                .name(name)
                .help(help)
                .labelNames(label)
                .callback(out -> ifSampled(node -> values.accept(node, (labelled, value) -> out.call(value, labelled))))
                .register(registry);
    }

    private void ifSampled(Consumer<NodeSample> report) {
        NodeSample node = sample;
        if (node != null) {
            report.accept(node);
        }
    }

    private void always(String name, String help, DoubleSupplier value) {
        GaugeWithCallback.builder()
                .name(name)
                .help(help)
                .callback(out -> out.call(value.getAsDouble()))
                .register(registry);
    }

    private static double leader(NodeSample node) {
        NodeId leader = node.status().leader();
        return leader == null ? 0 : leader.value();
    }

    public void synced(long nanos) {
        syncs.observe(nanos * NANOS);
    }

    public void answered(String kind, int status, long nanos) {
        requests.labelValues(kind, Integer.toString(status)).observe(nanos * NANOS);
    }

    public void snapshotTaken() {
        snapshots.labelValues("taken").inc();
    }

    public void happened(RaftEvent event) {
        if (event instanceof RaftEvent.Appended appended && appended.role() == Role.LEADER) {
            proposals.inc(appended.entries().size());
        } else if (event instanceof RaftEvent.CampaignStarted) {
            campaigns.inc();
        } else if (event instanceof RaftEvent.Restored) {
            snapshots.labelValues("installed").inc();
        } else if (event instanceof RaftEvent.SnapshotSent) {
            snapshots.labelValues("sent").inc();
        }
    }

    /**
     * Renders all metrics in the Prometheus text format.
     *
     * @param now the node's current state, or null if the node did not respond
     */
    public Bytes text(@Nullable NodeSample now) {
        sample = now;
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        try {
            writer.write(out, registry.scrape());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return Bytes.wrap(out.toByteArray());
    }
}
