package dev.ariadne.scenarios.run;

import dev.ariadne.checker.history.History;
import dev.ariadne.scenarios.oracle.Counts;
import dev.ariadne.scenarios.oracle.Violation;
import dev.ariadne.sim.harness.Sim;
import dev.ariadne.sim.nemesis.Effect;
import java.util.SortedMap;
import org.jspecify.annotations.Nullable;

/**
 * The result of running a plan.
 *
 * @param sim the finished simulation
 * @param violation the first violation, or null
 * @param situations how often the run reached each situation, including zero counts
 */
public record RunReport(
        Sim sim, @Nullable Violation violation, Counts counts, SortedMap<String, Long> situations, History history) {
    /** Returns the hash of the whole trace, as sixteen hexadecimal digits. */
    public String hash() {
        return sim.world().trace().hashText();
    }

    /** Returns the effects of the faults, by kind. */
    public SortedMap<String, Effect> effects() {
        return sim.nemesis().effects();
    }
}
