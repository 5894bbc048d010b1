package dev.ariadne.sim.engine.shrink;

import dev.ariadne.sim.engine.run.FindingId;
import dev.ariadne.sim.engine.run.RunResult.Ended;
import dev.ariadne.sim.engine.run.RunResult.Failed;
import dev.ariadne.sim.nemesis.RunSpec;

/** Gives a failure of racing requests a plan that learns the effects itself, because its replay needs one start of the service, even after an edit. */
public final class RacePlans {
    private RacePlans() {}

    /** Returns the given run, unless it has used the learning run for its races, and a run that learns itself has the same finding. */
    public static Ended withOwnLearning(Variants variants, Ended run) {
        if (!(run instanceof Failed failed) || !run.hasRacedRequests() || RunSpec.learnsBeforeRaces(run.plan())) {
            return run;
        }
        return variants.failingLike(run, RunSpec.racesLike(run.plan(), /* learnsItself= */ true))
                                instanceof Failed other
                        && !other.isInconclusive()
                        && FindingId.of(other.failure()).equals(FindingId.of(failed.failure()))
                ? other
                : run;
    }
}
