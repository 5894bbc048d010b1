package dev.ariadne.checker.report;

import dev.ariadne.checker.history.History;
import dev.ariadne.checker.history.Recorder;
import dev.ariadne.checker.model.Model;
import dev.ariadne.checker.search.Answer;
import dev.ariadne.checker.search.Limits;
import dev.ariadne.checker.search.LinearizabilityChecker;
import dev.ariadne.checker.search.Vacuity;
import dev.ariadne.checker.search.Verdict;
import java.util.function.Consumer;
import org.jetbrains.annotations.ApiStatus.Internal;

/** Asserts that a recorded history is linearizable. The check runs on the calling thread and is deterministic. */
public final class Linearizability {
    private static final long MIN_STEPS = 2_000_000;
    private static final long STEPS_PER_OPERATION = 100;

    private Linearizability() {}

    /**
     * Asserts that the recorded operations are linearizable with respect to a model. Each key is checked separately.
     *
     * @throws AssertionError if they are not, if the search runs out of steps, or if no read succeeded. Also if no write
     *     succeeded, except in a simulation, which lists that as not checked unless a write succeeds in another run.
     * @throws IllegalArgumentException if the model does not support one of the operations
     */
    public static void assertHolds(Model<?> model, Recorder history) {
        assertHolds(model, history, usualLimits(history));
    }

    /** Like {@link #assertHolds(Model, Recorder)}, with a different step budget. */
    public static void assertHolds(Model<?> model, Recorder recorder, Limits limits) {
        assertHolds(model, recorder, limits, error -> {
            throw error;
        });
    }

    /** Like {@link #assertHolds(Model, Recorder)}, but passes the error to a handler if the search runs out of steps. */
    @Internal
    public static void assertHolds(Model<?> model, Recorder history, Consumer<AssertionError> ifTooHard) {
        assertHolds(model, history, usualLimits(history), ifTooHard);
    }

    private static Limits usualLimits(Recorder history) {
        long operations = history.history().operations().size();
        return Limits.steps(Math.max(MIN_STEPS, STEPS_PER_OPERATION * operations));
    }

    private static void assertHolds(
            Model<?> model, Recorder recorder, Limits limits, Consumer<AssertionError> ifTooHard) {
        History history = recorder.history();
        Verdict verdict = LinearizabilityChecker.check(model, history, limits);
        boolean isSimulated = SimulatorLink.reportGaps(() -> FunctionCoverage.gapsOf(model.partitions(history)));
        // The faults of one seed can make all its writes fail.
        if (verdict.isLinearizable() || (isSimulated && verdict.reason().equals(Vacuity.NO_WRITE))) {
            return;
        }
        if (verdict.isVacuous()) {
            throw AssertionMessages.nothingToCheck("linearizability", verdict.reason(), recorder);
        }
        String subject = "The history" + (verdict.key() == null ? "" : " of key " + Labels.value(verdict.key()));
        if (verdict.answer() == Answer.UNKNOWN) {
            ifTooHard.accept(
                    new AssertionError(
                            subject + " could not be checked for linearizability within the step budget: "
                                    + verdict.reason() + ".\n" + recorder
                                    + "\nWrite unique values, use more keys or fewer clients, or pass a larger Limits.steps(...)."));
            return;
        }
        String explanation = Report.of("", "", model, history, verdict).text();
        String time = history.operations().stream()
                .filter(operation -> operation.deadline() == verdict.event().orElseThrow())
                .map(AssertionMessages::completionTime)
                .filter(text -> !text.isEmpty())
                .map(text -> "the operation completed" + text + "\n")
                .findFirst()
                .orElse("");
        throw new AssertionError(
                subject + " is not linearizable: " + explanation.replaceFirst(": ", ".\n") + time + recorder);
    }
}
