package dev.ariadne.raft.node;

import java.util.EnumMap;
import java.util.Map;

/**
 * Counts the background jobs that a node has abandoned. The loop and the storage worker share this object, which is
 * harmless for determinism because no decision depends on it.
 */
final class AbandonedJobs {
    private final Map<BackgroundJob, Long> counts = new EnumMap<>(BackgroundJob.class);
    private final Map<BackgroundJob, String> reasons = new EnumMap<>(BackgroundJob.class);

    synchronized void add(BackgroundJob job, String reason) {
        counts.merge(job, 1L, Long::sum);
        reasons.put(job, reason);
    }

    synchronized long count(BackgroundJob job) {
        return counts.getOrDefault(job, 0L);
    }

    synchronized String latestReason(BackgroundJob job) {
        return reasons.getOrDefault(job, "");
    }
}
