package dev.ariadne.sim.suite.run;

import com.google.common.collect.Iterables;
import com.google.common.collect.Lists;
import dev.ariadne.sim.engine.report.SimFailure;
import dev.ariadne.sim.junit.launch.Execution;
import dev.ariadne.sim.junit.launch.SelectedTest;
import dev.ariadne.sim.suite.summary.SuiteFinding;
import dev.ariadne.sim.suite.summary.TestResult;
import dev.ariadne.sim.suite.summary.TestResult.Status;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** Collects the findings of one test from all searches, and the checks that the test has not had. */
public final class TestOutcome {
    public Status status = Status.SIMULATED;

    /** The execution that is reported unless a failure has its own. */
    public @Nullable Execution execution;

    /** The failures that fail the build, once {@link SuiteAcceptance} has moved the others to {@link #accepted}. */
    public final List<TestFailure> failures = new ArrayList<>();

    public final List<SuiteFinding> accepted = new ArrayList<>();
    public final List<String> notChecked = new ArrayList<>();

    /** Records an execution in which the test has passed or was skipped. */
    public void end(Execution ended, Status ifPassed) {
        execution = ended;
        status = ended.skipReason == null ? ifPassed : Status.SKIPPED;
    }

    public boolean hasPassedOnMachine() {
        return status == Status.SIMULATED && failures.isEmpty();
    }

    /** Adds a failure. If the test already has its finding, the failure is another cause of that finding. */
    public void addCause(TestFailure failure) {
        int index = Iterables.indexOf(
                failures,
                known -> Objects.equals(known.finding().id(), failure.finding().id()));
        if (index < 0) {
            failures.add(failure);
        } else {
            failures.set(index, failures.get(index).withCause(failure.finding()));
        }
    }

    /** Makes the failures so far impossible to accept, because the ordinary build is red too. */
    public void confirm(String sentence) {
        failures.replaceAll(failure -> failure.confirmed(sentence));
    }

    /** Returns the exception that fails the build, or null. */
    public @Nullable SimFailure report() {
        if (failures.size() <= 1) {
            return failures.isEmpty() ? null : failures.get(0).report();
        }
        List<String> further = new ArrayList<>();
        for (TestFailure other : failures.subList(1, failures.size())) {
            further.addAll(List.of("", "Another finding of this test:"));
            further.addAll(other.finding().lines());
        }
        return failures.get(0).report().followedBy(further);
    }

    public TestResult resultOf(SelectedTest test, long runs, long failedRuns) {
        return new TestResult(
                test.key(),
                test.name(),
                status,
                runs,
                failedRuns,
                Lists.transform(failures, TestFailure::finding),
                accepted,
                notChecked);
    }
}
