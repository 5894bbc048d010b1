package dev.ariadne.kvstore.internal.metrics;

import com.google.common.primitives.Doubles;
import dev.ariadne.raft.log.Bytes;
import dev.ariadne.raft.wiring.MetricsText;
import dev.ariadne.raft.wiring.RaftMetrics;
import io.prometheus.metrics.core.datapoints.DistributionDataPoint;
import io.prometheus.metrics.core.metrics.GaugeWithCallback;
import io.prometheus.metrics.core.metrics.Histogram;
import io.prometheus.metrics.expositionformats.PrometheusTextFormatWriter;
import io.prometheus.metrics.model.registry.PrometheusRegistry;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.management.GarbageCollectorMXBean;
import java.lang.management.ManagementFactory;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicReferenceArray;
import java.util.function.DoubleSupplier;
import org.jspecify.annotations.Nullable;

/**
 * A node's Prometheus metrics. Counters and histograms are updated on any thread when an event occurs. Gauges are read
 * from a {@link NodeSample} at each scrape.
 */
public final class NodeMetrics {
    public static final String CONTENT_TYPE = PrometheusTextFormatWriter.CONTENT_TYPE;

    private static final double NANOS = 1e-9;
    private static final int STATUSES = 600;

    private final PrometheusRegistry registry = new PrometheusRegistry();
    private final PrometheusTextFormatWriter writer = PrometheusTextFormatWriter.create();
    private final RaftMetrics raft = new RaftMetrics();
    private final Histogram requests;

    /** The series of {@link #requests} by kind and status. The histogram's own lookup allocates for each request. */
    private final Map<String, AtomicReferenceArray<DistributionDataPoint>> series = new ConcurrentHashMap<>();

    public NodeMetrics() {

        requests = Histogram.builder()
                .name("ariadne_http_request_seconds")
                .help("Duration of HTTP requests, by request kind and response status.")
                .labelNames("kind", "status")
                .classicOnly()
                .classicUpperBounds(Doubles.toArray(RaftMetrics.SECONDS))
                .withoutExemplars()
                .register(registry);

        registerJvm();
    }

    private static void writeStore(MetricsText out, NodeSample node) {
        out.gauge("ariadne_store_bytes", "Size of the data, as it counts against the quota.", node.storedBytes());
        out.gauge("ariadne_store_quota_bytes", "Smallest known quota of the members.", node.quotaBytes());
        out.counter(
                "ariadne_store_rejected_writes",
                "Writes that this node has rejected as leader because the store was full.",
                node.rejectedWrites());
        out.gauge("ariadne_keys", "Keys in the store.", node.keys());
        out.gauge("ariadne_sessions", "Open client sessions.", node.sessions());
        Map<String, Long> waiting = new TreeMap<>();
        waiting.put("updates", (long) node.updates());
        waiting.put("reads", (long) node.reads());
        waiting.put("watches", (long) node.watches());
        waiting.put("inputs", (long) node.inputs());
        out.gauges("ariadne_waiting", "Requests and inputs queued at the node, by kind.", "kind", waiting);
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

    private void always(String name, String help, DoubleSupplier value) {
        GaugeWithCallback.builder()
                .name(name)
                .help(help)
                .callback(out -> out.call(value.getAsDouble()))
                .register(registry);
    }

    /** Returns the metrics that do not depend on the state machine. */
    public RaftMetrics raft() {
        return raft;
    }

    public void answered(String kind, int status, long nanos) {
        var byStatus = series.computeIfAbsent(kind, unseen -> new AtomicReferenceArray<>(STATUSES));
        if (byStatus.get(status) == null) {
            byStatus.set(status, requests.labelValues(kind, Integer.toString(status)));
        }
        byStatus.get(status).observe(nanos * NANOS);
    }

    /**
     * Renders all metrics in the Prometheus text format.
     *
     * @param now the node's current state, or null if the node did not respond
     */
    public Bytes text(@Nullable NodeSample now) {
        MetricsText text = raft.text(now == null ? null : now.raft());
        if (now != null) {
            writeStore(text, now);
        }
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        out.writeBytes(text.toString().getBytes(StandardCharsets.UTF_8));
        try {
            writer.write(out, registry.scrape());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return Bytes.wrap(out.toByteArray());
    }
}
