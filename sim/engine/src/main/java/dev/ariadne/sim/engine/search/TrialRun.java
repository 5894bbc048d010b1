package dev.ariadne.sim.engine.search;

import dev.ariadne.sim.engine.search.TrialFinder.Applied;
import dev.ariadne.sim.nemesis.Script;
import java.util.List;

/** The trials that share one run. */
sealed interface TrialRun permits Pack, Series {
    List<Trial> trials();

    Script script();

    /** Returns the trials whose faults have begun. */
    List<Applied> applied(Survey run);

    /** Returns whether the run's other faults may have kept a trial from its step, so that the trial can share a run again. */
    boolean excuses(Trial missed, boolean isFirstMiss, Survey run);
}
