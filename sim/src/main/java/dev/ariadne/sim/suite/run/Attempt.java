package dev.ariadne.sim.suite.run;

import dev.ariadne.sim.check.Alarm;
import dev.ariadne.sim.check.FailureType;
import dev.ariadne.sim.engine.finding.AcceptedFile;
import dev.ariadne.sim.engine.run.FailureKind;
import dev.ariadne.sim.engine.run.FindingId;
import dev.ariadne.sim.harness.SeedFailure;
import dev.ariadne.sim.junit.launch.Execution;
import dev.ariadne.sim.junit.launch.SelectedTest;
import dev.ariadne.sim.machine.WayOutError;
import dev.ariadne.sim.text.Abbreviation;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * The result of one test in one run.
 *
 * @param failure the test's exception, or the violation that ended the run during the test; null if the test passed or was skipped
 * @param endedRun whether the run ended during the test
 * @param usesDocker whether the process has used the simulated Docker before the test ended
 * @param alarms the failures that the checks have observed during the test, without ending it. An earlier test may have caused them.
 */
public record Attempt(
        Setup setup,
        long seed,
        Execution execution,
        @Nullable SeedFailure failure,
        boolean endedRun,
        boolean usesDocker,
        List<SeedFailure> alarms) {
    private static final int MESSAGE_LENGTH_MAX = 200;

    public SelectedTest test() {
        return execution.test;
    }

    /** Returns the failure of an attempt that has failed. */
    public SeedFailure cause() {
        return Objects.requireNonNull(failure);
    }

    public FailureType type() {
        return failure == null ? FailureType.OTHER : FailureType.of(failure.violation());
    }

    /** Returns whether the simulator lacks something that the test needs, so that this attempt says nothing about the test. */
    public boolean hasObstacle() {
        return type().isLimitOfSimulator();
    }

    public boolean doesNotEnd() {
        return type() == FailureType.HANG || type() == FailureType.BUDGET;
    }

    public boolean failsLike(Attempt other) {
        return failure != null && FailureKind.of(failure).equals(FailureKind.of(other.cause()));
    }

    /**
     * Returns the ID of a finding that this failure shows. Only the failed statement enters it, because the values in the message of a flaky test
     * differ between runs. A failure without a statement, such as a deadlock, contributes its whole ID instead.
     */
    public FindingId findingId(String subject) {
        FindingId own = FindingId.of(cause());
        boolean hasStatement = !(cause().where() instanceof Alarm)
                && !own.facts().orElseThrow().place().isEmpty();
        return FindingId.of(
                subject, (hasStatement || subject.equals(AcceptedFile.NO_VERDICT)) ? own.place() : own.toString());
    }

    public String headline() {
        return FailureKind.headline(cause());
    }

    /** Returns the start and the end of the failure's message, in one line. */
    public String message() {
        return oneLine(cause().violation().detail());
    }

    public static String oneLine(String text) {
        return Abbreviation.middle(Abbreviation.oneLine(text), MESSAGE_LENGTH_MAX);
    }

    /** Describes the obstacle in full sentences. */
    public String obstacle() {
        String text = cause().where() instanceof WayOutError escape
                ? "It calls " + escape.call() + ", which is not simulated."
                : cause().violation().detail().strip().replaceAll("\\s+", " ");
        return text + " (seed " + seed + ")";
    }
}
