package dev.ariadne.scenarios.run;

import dev.ariadne.checker.history.History;
import dev.ariadne.scenarios.oracle.Counts;
import dev.ariadne.scenarios.oracle.Violation;
import dev.ariadne.sim.nemesis.DiskCallLog;
import dev.ariadne.sim.nemesis.Effect;
import dev.ariadne.sim.nemesis.Plan;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * The result of running a plan.
 *
 * @param hash the hash of the whole trace, as sixteen hexadecimal digits
 * @param violation the first violation, or null
 * @param situations how often the run reached each situation, including zero counts
 * @param effects the effects of the faults, by kind
 * @param diskCalls the calls at which a node could have crashed; empty for a third-party system
 */
public record RunReport(
        Plan plan,
        String hash,
        @Nullable Violation violation,
        Counts counts,
        SortedMap<String, Long> situations,
        SortedMap<String, Effect> effects,
        History history,
        List<DiskCallLog.Call> diskCalls) {
    /**
     * Returns a copy without the history, so that thousands of reports fit in memory. The history can be reproduced
     * from the seed and, for a third-party system, the system's version.
     */
    RunReport withoutHistory() {
        SortedMap<String, String> version = new TreeMap<>(plan.knobs());
        version.keySet().retainAll(List.of("version"));
        Plan bare = new Plan(plan.scenario(), plan.seed(), version, List.of(), List.of());
        return new RunReport(bare, hash, violation, counts, situations, effects, new History(List.of()), List.of());
    }
}
