package dev.ariadne.checker.report;

import dev.ariadne.checker.history.Moment;
import dev.ariadne.checker.history.Operation;
import dev.ariadne.checker.history.Outcome;
import dev.ariadne.checker.model.Model;
import dev.ariadne.checker.report.Anomaly.Kind;
import java.util.BitSet;
import java.util.Collection;
import java.util.List;

/**
 * Classifies an anomaly for any model. It examines the shape of the core, and tests which changes to the history would
 * explain it.
 */
final class GenericAnomaly<S> {
    private static final long STEP_BUDGET = 200_000;
    private static final int NAMED_MAX = 5;

    private final Model<S> model;

    /** All operations on the object, including failed ones. */
    private final List<Operation> all;

    private final Core core;
    private final Operation failing;
    private final PossibleStates possibleStates;

    GenericAnomaly(Model<S> model, List<Operation> all, Core core, PossibleStates possibleStates) {
        this.model = model;
        this.all = all;
        this.core = core;
        this.failing = core.failing();
        this.possibleStates = possibleStates;
    }

    Anomaly anomaly() {
        int others = core.operations().size() - 1;
        if (others == 0) {
            return alone();
        }
        Operation first = core.operations().get(0);
        if (others == 1 && first.deadline() < failing.invoked().event()) {
            Kind kind = MissedEffect.kindOf(model, all, first, failing);
            return new Anomaly(
                    kind,
                    Labels.subject(failing) + " is possible only without " + Labels.subject(first)
                            + ", which completed at event " + first.deadline() + ", before its invocation at event "
                            + failing.invoked().event() + why() + ".");
        }
        if (!core.minimal()) {
            return new Anomaly(
                    Kind.CONTRADICTION,
                    Labels.subject(failing) + " is impossible in every state that the earlier operations can produce"
                            + why() + ".");
        }
        return new Anomaly(Kind.CONTRADICTION, names() + " contradict each other" + why() + ".");
    }

    /** Lists the core's operations, or counts them if there are many. */
    private String names() {
        List<Operation> operations = core.operations();
        if (operations.size() > NAMED_MAX) {
            return Labels.subject(failing) + " and " + (operations.size() - 1) + " other operations";
        }
        List<String> names = operations.stream().map(Labels::subject).toList();
        return String.join(", ", names.subList(0, names.size() - 1)) + " and " + names.get(names.size() - 1);
    }

    /** Returns the model's reasons, unless there are more than two. */
    private String why() {
        return possibleStates.reasons().isEmpty() || possibleStates.reasons().size() > 2
                ? ""
                : ": " + String.join("; or ", possibleStates.reasons());
    }

    /**
     * Classifies a violation that consists only of the failing operation, whose result is impossible whichever other
     * operations take effect.
     */
    private Anomaly alone() {
        String subject = Labels.subject(failing);
        if (isExplainedBy(all.stream().map(GenericAnomaly::offered).toList())) {
            return new Anomaly(
                    Kind.FAILED_OPERATION_TOOK_EFFECT,
                    subject + " is possible only if a failed operation took effect.");
        }
        if (isExplainedBy(all.stream().map(this::hastened).toList())) {
            return new Anomaly(
                    Kind.READ_FROM_THE_FUTURE,
                    subject + " completed at event " + failing.deadline()
                            + " and is possible only if an operation that was invoked later had already taken effect.");
        }
        String spelling = TypeMismatch.hint(failing, all);
        return new Anomaly(
                Kind.IMPOSSIBLE_ANSWER,
                subject + " is impossible, regardless of the other operations" + why() + "."
                        + (spelling.isEmpty() ? initialStateHint(model, all, failing) : spelling));
    }

    /** Returns advice on the initial state, unless the failing operation saw nothing, or an earlier read has confirmed that state. */
    static String initialStateHint(Model<?> model, List<Operation> all, Operation failing) {
        Object output = failing.output();
        boolean sawNothing = output == null || (output instanceof Collection<?> seen && seen.isEmpty());
        boolean isConfirmed = all.stream()
                .anyMatch(each -> each.deadline() < failing.deadline() && model.readOnly(each) && model.observes(each));
        return sawNothing || isConfirmed
                ? ""
                : " If the object was not empty when recording began, specify its initial state (--initial).";
    }

    /** Returns whether some subset of these operations makes the failing operation possible. */
    private boolean isExplainedBy(List<Operation> operations) {
        Prefix prefix = new Prefix(operations, failing.deadline());
        BitSet needed = new BitSet();
        needed.set(prefix.last());
        return new RelaxedHistory<>(model, prefix).order(needed, STEP_BUDGET) == RelaxedHistory.Order.EXISTS;
    }

    /**
     * Converts a failed operation to an indeterminate one, to test whether the violation is explained if that operation
     * took effect.
     */
    private static Operation offered(Operation each) {
        return each.outcome() == Outcome.FAIL ? unknown(each, each.invoked()) : each;
    }

    /**
     * Takes an operation that began after the failing operation completed, and moves it so that both operations begin
     * together.
     */
    private Operation hastened(Operation each) {
        boolean late = each.outcome() != Outcome.FAIL && each.invoked().event() > failing.deadline();
        return late ? unknown(each, failing.invoked()) : each;
    }

    private static Operation unknown(Operation each, Moment invoked) {
        return new Operation(
                each.process(), each.key(), each.function(), each.input(), Outcome.UNKNOWN, null, invoked, null);
    }
}
