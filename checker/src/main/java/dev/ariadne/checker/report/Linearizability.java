package dev.ariadne.checker.report;

import dev.ariadne.checker.history.History;
import dev.ariadne.checker.history.Recorder;
import dev.ariadne.checker.model.Model;
import dev.ariadne.checker.search.Answer;
import dev.ariadne.checker.search.Limits;
import dev.ariadne.checker.search.LinearizabilityChecker;
import dev.ariadne.checker.search.Verdict;

/** Asserts that a recorded history is linearizable. The check runs on the calling thread and is deterministic. */
public final class Linearizability {
    private static final long MIN_STEPS = 2_000_000;
    private static final long STEPS_PER_OPERATION = 100;

    private Linearizability() {}

    /**
     * Asserts that the recorded operations are linearizable with respect to a model. Each key is checked separately.
     *
     * @throws AssertionError if they are not, if the search runs out of steps, or if no read succeeded
     * @throws IllegalArgumentException if the model does not support one of the operations
     */
    public static void assertHolds(Model<?> model, Recorder history) {
        long operations = history.history().operations().size();
        assertHolds(model, history, Limits.steps(Math.max(MIN_STEPS, STEPS_PER_OPERATION * operations)));
    }

    /** Like {@link #assertHolds(Model, Recorder)}, with a different step budget. */
    public static void assertHolds(Model<?> model, Recorder recorder, Limits limits) {
        History history = recorder.history();
        Verdict verdict = LinearizabilityChecker.check(model, history, limits);
        if (verdict.isVacuous()) {
            throw AssertionMessages.nothingToCheck("linearizability", verdict.reason(), recorder);
        }
        if (verdict.isLinearizable()) {
            return;
        }
        String subject = "The history" + (verdict.key() == null ? "" : " of key " + Labels.value(verdict.key()));
        if (verdict.answer() == Answer.UNKNOWN) {
            throw new AssertionError(subject + " could not be checked for linearizability within the step budget: "
                    + verdict.reason() + ".\n" + recorder
                    + "\nWrite unique values, use more keys or fewer clients, or pass a larger Limits.steps(...).");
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
