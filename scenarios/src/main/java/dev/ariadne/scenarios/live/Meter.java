package dev.ariadne.scenarios.live;

import java.util.concurrent.TimeUnit;
import org.HdrHistogram.Histogram;

/** Measures the throughput and latency of operations. Thread-safe. */
final class Meter implements LiveClients.Listener {
    /**
     * The measurements for one interval.
     *
     * @param perSecond the operations per second
     * @param p50Millis the median latency, or 0 if there were no operations
     * @param p99Millis the 99th percentile of the latency
     */
    record Reading(double perSecond, double p50Millis, double p99Millis) {}

    private final Histogram latencies = new Histogram(3);
    private long since = System.nanoTime();

    @Override
    public synchronized void answered(boolean isUpdate, long begunNanos, long endNanos) {
        latencies.recordValue(endNanos - begunNanos);
    }

    /** Returns the measurements since the previous call. */
    synchronized Reading read() {
        long now = System.nanoTime();
        double seconds = (now - since) / (double) TimeUnit.SECONDS.toNanos(1);
        Reading reading = new Reading(latencies.getTotalCount() / seconds, millis(50), millis(99));
        latencies.reset();
        since = now;
        return reading;
    }

    private double millis(double percentile) {
        return latencies.getValueAtPercentile(percentile) / (double) TimeUnit.MILLISECONDS.toNanos(1);
    }
}
