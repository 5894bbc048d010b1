package dev.ariadne.sim.engine.finding;

import dev.ariadne.sim.engine.run.FailureKind;
import dev.ariadne.sim.engine.run.FindingId;
import dev.ariadne.sim.engine.run.RunResult;
import dev.ariadne.sim.engine.run.SavedPlans;
import dev.ariadne.sim.nemesis.Plan;
import dev.ariadne.sim.nemesis.RunSpec;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** The runs of a search that show one bug. */
public final class Finding {
    /** Wrong data is more serious than an error or a stall. */
    static final Comparator<Finding> MOST_SERIOUS_FIRST = Comparator.comparing((Finding each) -> each.isAccepted)
            .thenComparing(each -> !FailureKind.isAssertion(each.first.failure()));

    public final FindingId id;
    public final boolean isAccepted;
    public final Occurrence first;

    /** The parts of the search that have chosen the first run. */
    public final List<String> origins;

    /** The plan with which the next job repeats the first run. */
    public final Plan planForNextJob;

    /** The first run, if it has failed with this finding. */
    private final @Nullable RunResult failed;

    private final List<Long> seeds = new ArrayList<>();
    private int runs;
    boolean isOfBatch;
    private int endedRuns;
    private boolean alwaysFollowsFault = true;

    /** @param isFailure whether this finding is the run's failure */
    Finding(FindingId id, boolean isAccepted, Occurrence first, RunSpec spec, RunResult result, boolean isFailure) {
        this.id = id;
        this.isAccepted = isAccepted;
        this.first = first;
        origins = spec.origins();
        planForNextJob = SavedPlans.forNextJob(result);
        failed = isFailure ? result : null;
    }

    void add(Occurrence occurrence, RunResult result) {
        runs++;
        endedRuns += occurrence.endsRun() ? 1 : 0;
        alwaysFollowsFault &= occurrence.followsFault();
        if (result.given() == null) {
            seeds.add(result.seed());
        }
    }

    /** Returns whether this finding fails the test, but has not ended any run. A report needs a run that ends with its finding. */
    public boolean lacksOwnRun() {
        return failed == null && !isAccepted;
    }

    /** Returns the first run of a finding that has ended that run. */
    public RunResult failedRun() {
        return Objects.requireNonNull(failed);
    }

    /** Returns the seeds of those runs that need no plan for a replay. */
    public List<Long> seeds() {
        return seeds;
    }

    /** Returns whether only all runs together show this finding. */
    public boolean isOfBatch() {
        return isOfBatch;
    }

    public int runs() {
        return runs;
    }

    /** Returns the number of runs that have not continued past this finding. */
    public int endedRuns() {
        return endedRuns;
    }

    boolean alwaysFollowsFault() {
        return alwaysFollowsFault;
    }
}
