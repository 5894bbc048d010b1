package dev.ariadne.sim.search;

import com.google.common.collect.EnumMultiset;
import com.google.common.collect.Multiset;
import java.util.ArrayList;
import java.util.List;

/** Counts the trials of each {@link Stage} in the first round of a sweep. */
public final class StageCounts {
    private final SweepProgress progress;
    private final Multiset<Stage> planned = EnumMultiset.create(Stage.class);
    private final Multiset<Stage> tried = EnumMultiset.create(Stage.class);
    private final Multiset<Stage> resumed = EnumMultiset.create(Stage.class);
    private final Multiset<Stage> missed = EnumMultiset.create(Stage.class);

    /**
     * The state of one stage. A complete stage can have untried trials, whose steps no further run has reached.
     *
     * @param tried includes the resumed trials
     * @param resumed the trials that have passed in earlier jobs, and have not run in this one
     */
    public record StageReport(Stage stage, int trials, int tried, int resumed, boolean isComplete) {}

    StageCounts(SweepProgress progress) {
        this.progress = progress;
    }

    void planned(Trial trial) {
        planned.add(trial.stage());
        if (hasPassedEarlier(trial)) {
            resumed.add(trial.stage());
        }
    }

    void tried(Trial trial) {
        tried.add(trial.stage());
        if (hasPassedEarlier(trial)) {
            resumed.remove(trial.stage());
        }
    }

    /** Records a trial that the sweep abandons, because its fault has not begun in any run. */
    void missed(Trial trial) {
        if (!hasPassedEarlier(trial)) {
            missed.add(trial.stage());
        }
    }

    private boolean hasPassedEarlier(Trial trial) {
        return progress.orderOf(trial) > SweepProgress.UNTRIED;
    }

    /** Returns the stages that have trials. Any run can add trials to the last stage, so that stage ends only with the round. */
    List<StageReport> report(boolean isRoundComplete) {
        List<StageReport> reports = new ArrayList<>();
        for (Stage stage : planned.elementSet()) {
            int done = tried.count(stage) + resumed.count(stage);
            boolean isComplete = done > 0
                    && done + missed.count(stage) == planned.count(stage)
                    && (isRoundComplete || stage != Stage.COMBINATIONS);
            reports.add(new StageReport(stage, planned.count(stage), done, resumed.count(stage), isComplete));
        }
        return reports;
    }
}
