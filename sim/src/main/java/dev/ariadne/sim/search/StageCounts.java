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

    /** The trials that have had no turn in any job. */
    private final Multiset<Stage> open = EnumMultiset.create(Stage.class);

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
        resumed.add(trial.stage(), progress.hasPassedEarlier(trial) ? 1 : 0);
        open.add(trial.stage(), isNew(trial) ? 1 : 0);
    }

    void tried(Trial trial) {
        tried.add(trial.stage());
        resumed.remove(trial.stage(), progress.hasPassedEarlier(trial) ? 1 : 0);
        open.remove(trial.stage(), isNew(trial) ? 1 : 0);
    }

    /** Records a trial that the sweep abandons, because its fault has not begun in any run. */
    void missed(Trial trial) {
        open.remove(trial.stage(), isNew(trial) ? 1 : 0);
    }

    private boolean isNew(Trial trial) {
        return progress.orderOf(trial) <= SweepProgress.UNTRIED;
    }

    /** Returns the stages that have trials. Any run can add trials to the last stage, so that stage ends only with the round. */
    List<StageReport> report(boolean isRoundComplete) {
        List<StageReport> reports = new ArrayList<>();
        for (Stage stage : planned.elementSet()) {
            int done = tried.count(stage) + resumed.count(stage);
            boolean isComplete = done > 0 && !open.contains(stage) && (isRoundComplete || stage != Stage.COMBINATIONS);
            reports.add(new StageReport(stage, planned.count(stage), done, resumed.count(stage), isComplete));
        }
        return reports;
    }
}
