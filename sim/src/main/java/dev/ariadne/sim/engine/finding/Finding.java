package dev.ariadne.sim.engine.finding;

import com.google.common.collect.ImmutableMap;
import dev.ariadne.sim.check.KnownFindings;
import dev.ariadne.sim.check.Severity;
import dev.ariadne.sim.check.Verdict;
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
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** The runs of a search that show one bug. */
public final class Finding {
    /** Wrong data is more serious than an error or a stall, and those are more serious than a suspicion. */
    static final Comparator<Finding> MOST_SERIOUS_FIRST = Comparator.comparing((Finding each) -> each.severity)
            .thenComparing(each -> !FailureKind.isAssertion(each.first.failure()))
            .thenComparing(
                    each -> Verdict.onlyWarnsByDefault(each.first.failure().violation()));

    public final FindingId id;
    public final Severity severity;
    public final Occurrence first;

    /** The first run. Its plan names this finding. */
    public final RunId run;

    /** The parts of the search that have chosen the first run. */
    public final List<String> origins;

    /** The plan with which the next job repeats the first run. */
    public final Plan planForNextJob;

    /** The first run, if it has failed with this finding. */
    private final @Nullable RunResult failed;

    /** The first run, if another failure has ended it. */
    private final @Nullable RunSpec shared;

    private final List<Long> seeds = new ArrayList<>();
    private int runs;
    private int endedRuns;
    private boolean alwaysFollowsFault = true;

    /** @param isFurther whether this finding would have failed the run, if the run had no other failure */
    Finding(FindingId id, Severity severity, Occurrence first, RunSpec spec, RunResult result, boolean isFurther) {
        this.id = id;
        this.severity = severity;
        this.first = first;
        run = new RunId(
                result.seed(),
                result.given() == null ? null : SavedPlans.of(result).withKnob(FindingId.KNOB, id.toString()));
        origins = spec.origins();
        planForNextJob = SavedPlans.forNextJob(result);
        failed = first.passed() == null && !isFurther ? result : null;
        shared = isFurther ? spec : null;
    }

    void add(Occurrence occurrence, RunResult result) {
        runs++;
        endedRuns += occurrence.passed() == null ? 1 : 0;
        alwaysFollowsFault &= occurrence.followsFault();
        if (result.given() == null) {
            seeds.add(result.seed());
        }
    }

    /** Returns whether this finding has occurred only after another failure of the same run. A report needs a run that ends with its finding. */
    public boolean lacksOwnRun() {
        return shared != null;
    }

    /** Returns a variant of the first run that ends with this finding, if the finding needs one and the run can continue that far. */
    public Optional<RunSpec> ownRun() {
        return Optional.ofNullable(shared)
                .flatMap(spec -> first.knobOfStrictWarning()
                        .map(knob -> spec.withKnobs(ImmutableMap.of(knob, KnownFindings.REJECTED))));
    }

    /** Returns the first run of a finding that has ended that run. */
    public RunResult failedRun() {
        return Objects.requireNonNull(failed);
    }

    /** Returns the seeds of those runs that need no plan for a replay. */
    public List<Long> seeds() {
        return seeds;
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
