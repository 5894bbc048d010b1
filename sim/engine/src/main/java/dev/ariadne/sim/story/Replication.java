package dev.ariadne.sim.story;

import com.google.common.collect.ImmutableMap;
import dev.ariadne.sim.world.Chronicle;
import dev.ariadne.sim.world.Trace;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * The state of a replicated log over time, which the page shows for the selected instant. A scenario passes each change to
 * {@link Trace#attach}, in order of time. The changes are not events, so they affect neither the hash nor the numbers of the events.
 */
public final class Replication {
    /**
     * The log of one replica.
     *
     * @param snapshot the last index in the replica's snapshot, or zero
     * @param terms the terms of the last entries, oldest first
     */
    public record Log(long commit, long last, long snapshot, List<Long> terms) {}

    /** The log that a process has from the given time on. */
    public record LogChange(long time, long process, Log log) {}

    /** @param loss explains why there is no quorum from the given time on; empty if there is a quorum again */
    public record QuorumChange(long time, String loss) {}

    private Replication() {}

    /** Returns the data for the page's script. Each distinct list of terms is stored once. */
    static Map<String, Object> json(Chronicle chronicle, Map<Long, Integer> lanes) {
        Map<List<Long>, Integer> terms = new LinkedHashMap<>();
        List<List<Number>> logs = chronicle.attachments(LogChange.class).stream()
                .map(change -> List.<Number>of(
                        change.time,
                        lanes.getOrDefault(change.process, -1),
                        change.log.commit,
                        change.log.last,
                        change.log.snapshot,
                        terms.computeIfAbsent(change.log.terms, any -> terms.size())))
                .toList();
        List<List<Object>> quorum = chronicle.attachments(QuorumChange.class).stream()
                .map(change -> List.<Object>of(change.time, change.loss))
                .toList();
        return ImmutableMap.of("logs", logs, "terms", List.copyOf(terms.keySet()), "quorum", quorum);
    }
}
