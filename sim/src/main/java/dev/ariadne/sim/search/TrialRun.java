package dev.ariadne.sim.search;

import dev.ariadne.sim.nemesis.Script;
import dev.ariadne.sim.search.TrialFinder.Applied;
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
