package dev.ariadne.sim.suite;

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
final class TestOutcome {
    Status status = Status.SIMULATED;

    /** The execution that is reported unless a failure has its own. */
    @Nullable
    Execution execution;

    /** The failures that fail the build, once {@link SuiteAcceptance} has moved the others to {@link #accepted}. */
    final List<TestFailure> failures = new ArrayList<>();

    final List<SuiteFinding> accepted = new ArrayList<>();
    final List<String> notChecked = new ArrayList<>();

    /** Records an execution in which the test has passed or was skipped. */
    void end(Execution ended, Status ifPassed) {
        execution = ended;
        status = ended.skipReason == null ? ifPassed : Status.SKIPPED;
    }

    boolean hasPassedOnMachine() {
        return status == Status.SIMULATED && failures.isEmpty();
    }

    /** Adds a failure. If the test already has its finding, the failure is another cause of that finding. */
    void addCause(TestFailure failure) {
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
    void confirm(String sentence) {
        failures.replaceAll(failure -> failure.confirmed(sentence));
    }

    /** Returns the exception that fails the build, or null. */
    @Nullable
    SimFailure report() {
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

    TestResult resultOf(SelectedTest test, long runs, long failedRuns) {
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
