package dev.ariadne.scenarios.live;

import java.util.Arrays;
import java.util.concurrent.TimeUnit;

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

    private long[] latencies = new long[1_024];
    private int count;
    private long since = System.nanoTime();

    @Override
    public synchronized void answered(boolean isUpdate, long begunNanos, long endNanos) {
        if (count == latencies.length) {
            latencies = Arrays.copyOf(latencies, 2 * count);
        }
        latencies[count++] = endNanos - begunNanos;
    }

    /** Returns the measurements since the previous call. */
    synchronized Reading read() {
        long now = System.nanoTime();
        Arrays.sort(latencies, 0, count);
        double seconds = (now - since) / (double) TimeUnit.SECONDS.toNanos(1);
        Reading reading = new Reading(count / seconds, millis(0.5), millis(0.99));
        count = 0;
        since = now;
        return reading;
    }

    private double millis(double share) {
        return count == 0 ? 0 : latencies[(int) (share * (count - 1))] / (double) TimeUnit.MILLISECONDS.toNanos(1);
    }
}
