package dev.ariadne.checker.report;

import dev.ariadne.checker.history.Operation;
import dev.ariadne.checker.history.Outcome;
import dev.ariadne.checker.model.SumModel;
import dev.ariadne.checker.search.CounterBounds;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Explains a wrong read of a counter by the bounds of its sum, which needs no search. */
final class CounterFinding {
    /** The most additions that the chart shows. */
    private static final int ADDITIONS_MAX = 6;

    private CounterFinding() {}

    /** Returns null unless the read that completes at {@code event} is outside its bounds. */
    static @Nullable Finding of(SumModel model, List<Operation> operations, int event) {
        CounterBounds.Violation wrong = CounterBounds.firstViolation(model, operations);
        if (wrong == null || wrong.read().deadline() != event) {
            return null;
        }
        Operation read = wrong.read();
        Operation earlier = wrong.earlier();
        int since = earlier == null ? -1 : earlier.invoked().event();
        List<Operation> additions = operations.stream()
                .filter(each -> !model.readOnly(each)
                        && each.invoked().event() < read.invoked().event())
                .filter(each -> each.outcome() != Outcome.FAIL && each.deadline() > since)
                .toList();
        List<Operation> related = new ArrayList<>(earlier == null ? List.of() : List.of(earlier));
        related.addAll(additions.subList(Math.max(0, additions.size() - ADDITIONS_MAX), additions.size()));

        boolean isExact = wrong.lowest().equals(wrong.highest());
        String bounds = isExact ? wrong.lowest().toString() : "between " + wrong.lowest() + " and " + wrong.highest();
        String sentence = Labels.subject(read) + " must return " + (isExact ? "" : "a sum ") + bounds + ". "
                + (earlier == null
                        ? "The initial sum is " + wrong.start()
                        : "The sum was " + wrong.start() + " for " + Labels.subject(earlier)
                                + ", which completed at event " + earlier.deadline())
                + ", and the additions that must have followed total " + wrong.certain() + "."
                + (isExact ? "" : " Concurrent and indeterminate additions account for the range.")
                + GenericAnomaly.initialStateHint(model, operations, read);
        // The bounds require only operations that completed before the read was invoked.
        int given = Math.max(0, read.invoked().event() - 1);
        return new Finding(
                new Core(List.of(), given, List.of(read), List.of(), read, true, false, 0),
                new Anomaly(Anomaly.Kind.IMPOSSIBLE_ANSWER, sentence, related),
                new PossibleStates(
                        List.of(), 0, List.of("it returns " + wrong.seen() + ", but the sum is " + bounds), true),
                new OrderGraph(List.of(), List.of(), 1, 0, 0, false),
                related);
    }
}
