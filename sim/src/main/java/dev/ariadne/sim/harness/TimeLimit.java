package dev.ariadne.sim.harness;

import com.sun.management.OperatingSystemMXBean;
import dev.ariadne.sim.Internal;
import java.lang.management.ManagementFactory;
import java.time.Duration;

/**
 * A limit on real time for CPU-bound work. Time spent waiting for a processor does not count, so a busy computer completes as much work as an idle
 * one. This class is thread-safe.
 */
@Internal
public final class TimeLimit {
    private static final OperatingSystemMXBean SYSTEM =
            (OperatingSystemMXBean) ManagementFactory.getOperatingSystemMXBean();

    private final Duration limit;
    private final long begunNanos = System.nanoTime();
    private final long begunCpuNanos = cpuNanos();

    /** Starts counting. */
    public TimeLimit(Duration limit) {
        this.limit = limit;
    }

    public Duration limit() {
        return limit;
    }

    /** Returns the counted time so far. */
    public Duration elapsed() {
        return Duration.ofNanos(Math.min(System.nanoTime() - begunNanos, cpuNanos() - begunCpuNanos));
    }

    public boolean isOver() {
        // Real time is cheaper to read than processor time.
        return Duration.ofNanos(System.nanoTime() - begunNanos).compareTo(limit) >= 0
                && elapsed().compareTo(limit) >= 0;
    }

    private static long cpuNanos() {
        long used = SYSTEM.getProcessCpuTime();
        return used < 0 ? System.nanoTime() : used;
    }
}
