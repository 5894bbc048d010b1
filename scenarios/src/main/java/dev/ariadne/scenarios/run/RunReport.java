package dev.ariadne.scenarios.run;

import dev.ariadne.checker.history.History;
import dev.ariadne.scenarios.oracle.Counts;
import dev.ariadne.scenarios.oracle.Violation;
import dev.ariadne.sim.nemesis.Effect;
import dev.ariadne.sim.nemesis.Plan;
import java.util.SortedMap;
import org.jspecify.annotations.Nullable;

/**
 * The result of running a plan.
 *
 * @param hash the hash of the whole trace, as sixteen hexadecimal digits
 * @param violation the first violation, or null
 * @param situations how often the run reached each situation, including zero counts
 * @param effects the effects of the faults, by kind
 */
public record RunReport(
        Plan plan,
        String hash,
        @Nullable Violation violation,
        Counts counts,
        SortedMap<String, Long> situations,
        SortedMap<String, Effect> effects,
        History history) {}
