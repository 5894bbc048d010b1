package dev.ariadne.sim.suite.run;

import dev.ariadne.sim.engine.finding.AcceptedFile;
import dev.ariadne.sim.engine.run.FindingId;
import dev.ariadne.sim.junit.launch.SelectedTest;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** The results of one test in all runs of a search. */
public final class Evidence {
    /** The numbers of runs with one setup. */
    public static final class Tally {
        public long runs;
        public long failures;

        public @Nullable Long passingSeed;
    }

    public final SelectedTest test;
    public final TestOutcome outcome = new TestOutcome();
    private final Map<Setup, Tally> tallies = new LinkedHashMap<>();

    /** The first attempt in which the test passed or was skipped. */
    public @Nullable Attempt passed;

    /** The first attempt in which the test failed. */
    public @Nullable Attempt failed;

    /** The first attempt of each finding, beginning with {@link #failed}. */
    public final Map<FindingId, Attempt> failuresById = new LinkedHashMap<>();

    /** The failures of a search after {@link #failed}, which may have other causes. */
    public final List<Attempt> laterFailures = new ArrayList<>();

    /** The first attempt that says nothing about the test. */
    public @Nullable Attempt obstacle;

    /** Whether the test failed in its first run, which has the order and the conditions of the build. */
    public boolean failedFirst;

    public boolean isConcurrent;

    /** Whether the process of the latest attempt has used the simulated Docker before the test ended. */
    public boolean usesDocker;

    public long runs;
    public long failures;

    Evidence(SelectedTest test) {
        this.test = test;
    }

    void add(Attempt attempt) {
        runs++;
        usesDocker = attempt.usesDocker();
        isConcurrent |= attempt.execution().isConcurrent;
        if (attempt.hasObstacle()) {
            obstacle = obstacle == null ? attempt : obstacle;
            return;
        }
        Tally tally = tallies.computeIfAbsent(attempt.setup(), any -> new Tally());
        tally.runs++;
        if (attempt.failure() == null) {
            passed = passed == null ? attempt : passed;
            tally.passingSeed = attempt.seed();
        } else {
            failedFirst |= runs == 1;
            failed = failed == null ? attempt : failed;
            failuresById.putIfAbsent(attempt.findingId(AcceptedFile.FLAKY), attempt);
            failures++;
            tally.failures += attempt.failsLike(failed) ? 1 : 0;
        }
    }

    /** Returns the evidence on one failure of a test that has also passed, without its other failures. */
    public Evidence on(Attempt failure) {
        Evidence own = new Evidence(test);
        own.add(Objects.requireNonNull(passed));
        own.add(failure);
        return own;
    }

    public Tally tallyOf(Setup setup) {
        return tallies.getOrDefault(setup, new Tally());
    }

    /** Returns whether the test has failed in all runs that say something about it. */
    public boolean hasOnlyFailed() {
        return failed != null && passed == null;
    }

    /** Returns whether the test has passed in all runs, so that more runs may still find its first failure. */
    public boolean hasOnlyPassed() {
        return failed == null && obstacle == null && passed != null && passed.execution().skipReason == null;
    }

    /** Returns whether the test would end a run with other tests early. */
    public boolean endsRuns() {
        return obstacle != null || (failed != null && failed.endedRun());
    }
}
