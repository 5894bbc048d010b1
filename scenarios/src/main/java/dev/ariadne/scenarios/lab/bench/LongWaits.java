package dev.ariadne.scenarios.lab.bench;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;

/** Collects slow responses. If the waits of several clients overlap, only the longest wait is kept. */
final class LongWaits implements LoadGenerator.Listener {
    static final long LONG_NANOS = Duration.ofMillis(50).toNanos();

    /** The intervals from request to response. */
    private final List<TimeInterval> waits = new ArrayList<>();

    @Override
    public void answered(long nanoTime, long latencyNanos) {
        if (latencyNanos < LONG_NANOS) {
            return;
        }
        TimeInterval wait = new TimeInterval(nanoTime - latencyNanos, nanoTime);
        int last = waits.size() - 1;
        if (last < 0 || !waits.get(last).meets(wait)) {
            waits.add(wait);
        } else if (waits.get(last).nanos() < wait.nanos()) {
            waits.set(last, wait);
        }
    }

    List<TimeInterval> longestFirst() {
        return waits.stream()
                .sorted(Comparator.comparingLong(TimeInterval::nanos).reversed())
                .toList();
    }
}
