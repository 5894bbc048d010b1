package dev.ariadne.sim.suite.mode;

import dev.ariadne.sim.engine.settings.Deadline;
import dev.ariadne.sim.suite.run.Examination;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/** The CPU time that a search may use. It counts from the first query, so the runs before the search are free. */
final class CpuBudget {
    private final Examination examination;
    private @Nullable Duration start;

    CpuBudget(Examination examination) {
        this.examination = examination;
    }

    Duration spent() {
        Duration now = Deadline.cpuTime();
        start = start == null ? now : start;
        return now.minus(start);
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
