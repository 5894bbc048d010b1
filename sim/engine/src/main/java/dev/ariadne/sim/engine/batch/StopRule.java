package dev.ariadne.sim.engine.batch;

import dev.ariadne.sim.check.GenericCheck;
import dev.ariadne.sim.engine.finding.Finding;
import dev.ariadne.sim.engine.run.FailureKind;
import dev.ariadne.sim.engine.run.RunResult;
import dev.ariadne.sim.engine.run.RunResult.Ended;
import dev.ariadne.sim.engine.settings.Options;
import dev.ariadne.sim.harness.Simulator;
import dev.ariadne.sim.option.SimOption;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/** Decides when further runs would add little to the failures that a batch has found. */
final class StopRule {
    private static final int CHECKS_MAX = 10;

    // After the last new finding, the batch stops as soon as it reaches one of these limits. The limits count
    // simulated work instead of real time, so the same seeds run on every computer.
    private static final int REPEATS_MAX = 10;
    private static final int SEEDS_MAX = 100;
    private static final long EVENTS_MAX = 5_000_000;

    /** The sweep continues until it has tried all its faults, unless this many runs in a row repeat known failures and so can show nothing else. */
    private static final int STREAK_MAX = 10;

    /** A single run could fail during its setup because of its seed. */
    private static final int SETUP_FAILURES_MAX = 2;

    private final boolean keepsGoing;
    private final int checksMax;
    private final Set<String> failedChecks = new TreeSet<>();
    private int failuresLeft;
    private int runs;
    private boolean hasOnlySetupFailures = true;
    private int streak;
    private int repeatsSinceNew;
    private int seedsSinceNew;
    private long eventsSinceNew;

    StopRule(Options options) {
        failuresLeft = options.number(SimOption.FAILURES, 999_999_999, Integer.MAX_VALUE);
        keepsGoing = options.isOn(SimOption.KEEP_GOING, options.isCommandLine() || failuresLeft < Integer.MAX_VALUE);
        // A test explains every finding, whereas the command line only lists most of them.
        checksMax = options.isCommandLine() ? Integer.MAX_VALUE : CHECKS_MAX;
    }

    /** @param failure the finding with which the run fails the test, or null */
    void add(RunResult run, @Nullable Finding failure) {
        if (!(run instanceof Ended ended)) {
            failuresLeft = 0;
            return;
        }
        runs++;
        hasOnlySetupFailures &= failure != null && failure.runs() == runs && failsInSetup(ended, failure);
        // The first run of a check of effects has already repeated its operation for a minute.
        boolean isClear =
                hasOnlySetupFailures && (runs == SETUP_FAILURES_MAX || (run.hasRacedRequests() && isMisuse(failure)));
        // A mistake in the test can spare some runs, such as those that never restart the service.
        boolean repeatsMisuse = failure != null && isMisuse(failure) && failure.runs() >= SETUP_FAILURES_MAX;
        if (!keepsGoing && (isClear || repeatsMisuse)) {
            failuresLeft = 0;
        }
        boolean repeats = failure != null && failure.runs() > 1;
        streak = repeats && !run.hasReturned() ? streak + 1 : 0;
        failuresLeft -= failure == null ? 0 : 1;
        seedsSinceNew++;
        repeatsSinceNew += repeats ? 1 : 0;
        if (failure != null && !repeats) {
            failedChecks.add(failure.id.place());
            repeatsSinceNew = 0;
            seedsSinceNew = 0;
            eventsSinceNew = 0;
        }
        eventsSinceNew += ended.sim().world().steps() * ended.eventCost();
    }

    private static boolean failsInSetup(Ended run, Finding failure) {
        boolean followsFault = failure.first.followsFault();
        boolean neverSucceeds = List.of(GenericCheck.FAILURE_WITHOUT_FAULT.title, GenericCheck.RECOVERY.title)
                        .contains(run.violation().check())
                && Simulator.of(run.sim()).operationCounts().completed() == 0;
        return Simulator.of(run.sim()).progress().hasFailedInSetup(followsFault)
                || (isMisuse(failure) && !followsFault)
                || neverSucceeds;
    }

    private static boolean isMisuse(@Nullable Finding failure) {
        return failure != null && FailureKind.isMisuse(failure.first.failure());
    }

    /** Returns whether a run has failed in a batch that need not run all its seeds. */
    boolean endsWithFailure() {
        return !keepsGoing && !failedChecks.isEmpty();
    }

    /** @param isExploring whether the sweep has faults that it has never tried */
    boolean isMet(boolean isExploring) {
        boolean isClear = repeatsSinceNew >= REPEATS_MAX || seedsSinceNew >= SEEDS_MAX || eventsSinceNew >= EVENTS_MAX;
        return failuresLeft <= 0
                || failedChecks.size() >= checksMax
                || (endsWithFailure() && isClear && (!isExploring || streak >= STREAK_MAX));
    }
}
