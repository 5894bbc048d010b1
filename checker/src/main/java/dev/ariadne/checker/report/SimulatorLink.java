package dev.ariadne.checker.report;

import dev.ariadne.checker.history.History;
import dev.ariadne.checker.history.Moment;
import dev.ariadne.checker.history.Operation;
import dev.ariadne.checker.history.Outcome;
import dev.ariadne.checker.history.RecorderListener;
import dev.ariadne.checker.model.Model;
import dev.ariadne.checker.search.Answer;
import dev.ariadne.checker.search.LinearizabilityChecker;
import dev.ariadne.checker.search.Verdict;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BiConsumer;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.jetbrains.annotations.ApiStatus.Internal;

/**
 * Notifies the simulator of recorded operations and of verdicts, so that it can find the contradicting operations in its run. Neither library depends
 * on the other, so the simulator finds {@link #connect} by name, and all values have types of the JDK.
 */
@Internal
public final class SimulatorLink {
    private static volatile BiConsumer<String, Object> simulator = (event, value) -> {};

    /**
     * Operations that contradict each other.
     *
     * @param invocations the event numbers of their invocations
     * @param impossible the event number of the completion with which the contradiction is complete
     * @param page the HTML page about the whole history
     */
    public record Explanation(Set<Integer> invocations, int impossible, String page) {}

    private SimulatorLink() {}

    /**
     * The listener receives the events of {@link RecorderListener}, and three more. "HOLDS" is any verdict but a violation. "VIOLATED" comes with a
     * {@code Supplier} of a map, which has the HTML "page" of the history, and the "events" of the contradicting operations. "GAPS" comes with a
     * {@code Supplier} of {@link FunctionCoverage#gapsOf}, which the simulator calls at once if the current thread belongs to a run.
     */
    public static void connect(BiConsumer<String, Object> listener) {
        simulator = listener;
        RecorderListener.set(listener);
        LinearizabilityChecker.listenWith((model, history, verdict) ->
                checked(history, verdict.answer() == Answer.NOT_LINEARIZABLE, () -> explain(model, history, verdict)));
    }

    /** Reports a verdict. The simulator requests the explanation only for a violation that has failed a traced run. */
    public static void checked(History history, boolean isViolated, Supplier<Explanation> explanation) {
        Supplier<Map<String, Object>> values = () -> {
            Explanation explained = explanation.get();
            return Map.of(
                    "page", explained.page, "events", eventsOf(history, explained.invocations, explained.impossible));
        };
        simulator.accept(isViolated ? "VIOLATED" : "HOLDS", values);
    }

    /** Offers the gaps of a history to the simulator, and returns whether a run has taken them. */
    static boolean reportGaps(Supplier<Map<String, Boolean>> gaps) {
        AtomicBoolean isTaken = new AtomicBoolean();
        Supplier<Map<String, Boolean>> offer = () -> {
            isTaken.set(true);
            return gaps.get();
        };
        simulator.accept("GAPS", offer);
        return isTaken.get();
    }

    private static Explanation explain(Model<?> model, History history, Verdict verdict) {
        Report report = Report.of("The clients", model.getClass().getSimpleName(), model, history, verdict);
        Finding finding = Objects.requireNonNull(report.parts.get(0).finding());
        List<Operation> shown = new ArrayList<>(finding.core().operations());
        shown.addAll(finding.related());
        if (shown.stream().allMatch(operation -> operation.input() == null)) {
            // Reads can contradict each other, and then the write of any of their values may be what went wrong.
            for (Operation read : List.copyOf(shown)) {
                report.parts.get(0).operations().stream()
                        .filter(each -> each.invoked().event() < read.deadline())
                        .filter(each -> each.input() != null && each.input().equals(read.output()))
                        .reduce((earlier, later) -> later)
                        .ifPresent(shown::add);
            }
        }
        Set<Integer> invocations =
                shown.stream().map(operation -> operation.invoked().event()).collect(Collectors.toSet());
        return new Explanation(invocations, finding.core().failing().deadline(), report.html());
    }

    /** A model can rewrite its operations, so their originals come from the history. */
    private static List<Map<String, Object>> eventsOf(History history, Set<Integer> invocations, int impossible) {
        List<Map<String, Object>> events = new ArrayList<>();
        for (Operation operation : history.operations()) {
            Moment completed = operation.completed();
            if (invocations.contains(operation.invoked().event())) {
                String request = Labels.label(operation.ended(Outcome.UNKNOWN, null));
                events.add(event(operation, operation.invoked(), "CALL " + request, false));
                if (completed != null) {
                    String outcome = switch (operation.outcome()) {
                        case OK -> "RETURN ";
                        case FAIL -> "FAILURE of ";
                        case UNKNOWN -> "NO RESULT of ";
                    };
                    events.add(event(
                            operation, completed, outcome + Labels.label(operation), completed.event() == impossible));
                }
            }
        }
        return events;
    }

    private static Map<String, Object> event(Operation operation, Moment moment, String text, boolean isImpossible) {
        String key = operation.key() == null ? "" : "key " + Labels.value(operation.key()) + ", ";
        return Map.of(
                "id", RecorderListener.idOf(operation, moment),
                "number", moment.event(),
                "invocation", operation.invoked().event(),
                "nanos", moment.nanos(),
                "isImpossible", isImpossible,
                "text",
                        text + " (" + key + "process " + Labels.clean(operation.client()) + ", event " + moment.event()
                                + ")");
    }
}
