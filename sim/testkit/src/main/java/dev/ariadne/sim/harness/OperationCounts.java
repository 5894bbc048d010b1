package dev.ariadne.sim.harness;

import dev.ariadne.sim.machine.RecordedCounts;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jetbrains.annotations.ApiStatus.Internal;

/** The work that the clients of one or more runs have done. An attempt may contain recorded operations, or be part of one. */
@Internal
public record OperationCounts(long requests, long completed, long failed, RecordedCounts recorded) {
    public static final OperationCounts NONE = new OperationCounts(0, 0, 0, RecordedCounts.NONE);

    public OperationCounts plus(OperationCounts other) {
        return new OperationCounts(
                requests + other.requests,
                completed + other.completed,
                failed + other.failed,
                recorded.plus(other.recorded));
    }

    /** Returns the counts that are not zero, except the recorded ones. The noun names the clients' attempts. */
    public SortedMap<String, Long> byName(String noun) {
        SortedMap<String, Long> counts = new TreeMap<>();
        counts.put("client requests", requests);
        counts.put("completed " + noun, completed);
        counts.put("failed " + noun, failed);

        counts.values().removeIf(count -> count == 0);
        return counts;
    }

    /** Returns the result of {@link Simulator#operationCounts}. */
    public SortedMap<String, Long> all() {
        SortedMap<String, Long> counts = byName("operations");
        counts.put("recorded operations", recorded.invoked());
        counts.put("recorded successes", recorded.succeeded());
        counts.put("recorded failures", recorded.failed());
        counts.values().removeIf(count -> count == 0);
        return counts;
    }
}
