package dev.ariadne.sim.suite.mode;

import dev.ariadne.sim.engine.settings.Deadline;
import dev.ariadne.sim.suite.run.Examination;
import dev.ariadne.sim.suite.run.SuiteSettings;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/** A loop whose search spends a CPU budget. The time counts from the first query, so the runs before the search are free. */
abstract class BudgetedLoop implements ModeLoop {
    final Examination examination;
    final SuiteSettings settings;
    private @Nullable Duration start;

    BudgetedLoop(Examination examination) {
        this.examination = examination;
        settings = examination.settings;
    }

    Duration spent() {
        Duration now = Deadline.cpuTime();
        start = start == null ? now : start;
        return now.minus(start);
    }

    /** Returns whether the search must end, and shows its results so far as the progress. */
    boolean isSpent(String results) {
        Duration limit = settings.cpuBudget;
        Duration spent = spent();
        settings.progress.setPhase(spent.toSeconds() + " of " + limit.toSeconds() + " CPU-seconds, " + results);
        return spent.compareTo(limit) >= 0 || examination.isLate();
    }
}
