package dev.ariadne.sim.engine.shrink;

import dev.ariadne.sim.engine.run.RunResult.Ended;
import dev.ariadne.sim.harness.SeedFailure;
import dev.ariadne.sim.nemesis.Plan;
import java.util.Map;

/**
 * The result of shrinking.
 *
 * @param run the smallest failing run, which is the original run if nothing could be removed
 * @param isMinimal whether every remaining part is needed; false if shrinking reached a limit
 * @param otherFailures the plans that failed in a different way
 */
public record Shrunk(Ended run, boolean isMinimal, Map<Plan, SeedFailure> otherFailures, Source source) {
    /** The relation between the remaining faults and those of the original run. */
    public enum Source {
        /** They are faults of the original run, and hit the same code. */
        ORIGINAL,
        /** They are faults of the original run, but cause the failure only if they hit other code. */
        SHIFTED,
        /** The sweep has found them, so only a plan file can replay them. */
        SWEEP,
        /** They are faults of the original run in a {@linkplain BriefPlans brief plan}, so only a plan file can replay them. */
        BRIEF
    }

    Shrunk(Ended run, boolean isMinimal, Map<Plan, SeedFailure> otherFailures) {
        this(run, isMinimal, otherFailures, Source.ORIGINAL);
    }

    public static Shrunk not(Ended run) {
        return new Shrunk(run, false, Map.of());
    }

    Shrunk from(Source other) {
        return new Shrunk(run, isMinimal, otherFailures, other);
    }

    /** Returns whether the original run may have another bug than this run. */
    public boolean mayBeOtherBug() {
        return source == Source.SHIFTED || source == Source.SWEEP;
    }
}
