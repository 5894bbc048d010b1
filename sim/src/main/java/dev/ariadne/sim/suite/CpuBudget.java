package dev.ariadne.sim.suite;

import dev.ariadne.sim.engine.settings.Deadline;
import java.time.Duration;

/** The CPU time that a search may use from now on. */
final class CpuBudget {
    private final Examination examination;
    private final Duration start = Deadline.cpuTime();

    CpuBudget(Examination examination) {
        this.examination = examination;
    }

    Duration spent() {
        return Deadline.cpuTime().minus(start);
    }

    /** Returns whether the search must end, and shows its results so far as the progress. */
    boolean isSpent(String results) {
        Duration limit = examination.settings.cpuBudget;
        Duration spent = spent();
        examination.settings.progress.setPhase(
                spent.toSeconds() + " of " + limit.toSeconds() + " CPU-seconds, " + results);
        return spent.compareTo(limit) >= 0 || examination.isLate();
    }
}
