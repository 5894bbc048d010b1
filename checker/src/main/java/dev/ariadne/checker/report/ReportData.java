package dev.ariadne.checker.report;

import dev.ariadne.checker.history.Moment;
import dev.ariadne.checker.history.Operation;
import dev.ariadne.checker.model.Values;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;

/** Converts a report into maps and lists for {@link Markup#json}. */
final class ReportData {
    /** At most one in this many of an object's displayed operations may come after the failing event. */
    private static final int AFTERWARDS = 10;

    private final Report report;

    ReportData(Report report) {
        this.report = report;
    }

    /**
     * Returns the verdicts and explanations. A core's operations appear in full. Other operations are identified by
     * their invocation events.
     */
    Map<String, Object> explained() {
        Map<String, Object> data = new LinkedHashMap<>();
        data.put("source", report.source);
        data.put("model", report.modelName);
        data.put("answer", report.shown(report.verdict.answer()).name());
        data.put("operations", report.verdict.operations());
        data.put("outcomes", report.counts.json());
        data.put("steps", report.verdict.steps());
        data.put("remarks", report.remarks);
        data.put("objects", report.parts.stream().map(this::object).toList());
        return data;
    }

    private Map<String, Object> object(Report.Part part) {
        Map<String, Object> object = new LinkedHashMap<>();
        object.put("key", part.name());
        object.put("answer", report.shown(part.verdict().answer()).name());
        object.put("operations", part.verdict().operations());
        part.verdict().event().ifPresent(event -> object.put("event", event));
        if (!part.verdict().reason().isEmpty()) {
            object.put("reason", part.verdict().reason());
        }
        if (!part.verdict().order().isEmpty()) {
            object.put("order", invocations(part.verdict().order()));
        }
        Finding finding = part.finding();
        if (finding != null) {
            object.put("anomaly", finding.anomaly().kind().title());
            object.put("sentence", finding.anomaly().sentence());
            object.put("minimal", finding.core().minimal());
            object.put("rechecked", finding.core().rechecked());
            object.put(
                    "elements",
                    finding.core().elements().stream().map(Values::print).toList());
            object.put("since", finding.core().since());
            object.put("core", operations(finding.core().operations()));
            object.put("shown", operations(finding.related()));
            object.put("suppliers", invocations(finding.core().suppliers()));
            object.put("reasons", finding.possibleStates().reasons());
            object.put("states", states(finding.possibleStates()));
            object.put("graph", graph(finding.graph()));
        }
        return object;
    }

    private static List<Map<String, Object>> operations(List<Operation> operations) {
        return operations.stream().map(ReportData::operation).toList();
    }

    private static Map<String, Object> operation(Operation operation) {
        Map<String, Object> told = new LinkedHashMap<>();
        told.put("process", process(operation));
        told.put("operation", Labels.label(operation));
        told.put("outcome", operation.outcome().name());
        told.put("invoked", operation.invoked().event());
        Moment completed = operation.completed();
        told.put("completed", completed == null ? null : (Object) completed.event());
        return told;
    }

    /** Returns the client's number or name. */
    static Object process(Operation operation) {
        Object id = operation.clientId();
        return id instanceof Long ? id : Labels.clean(id.toString());
    }

    private static int[] invocations(List<Operation> operations) {
        return operations.stream()
                .mapToInt(operation -> operation.invoked().event())
                .toArray();
    }

    private static Map<String, Object> states(PossibleStates possibleStates) {
        Map<String, Object> states = new LinkedHashMap<>();
        states.put("earlier", possibleStates.earlier());
        states.put("complete", possibleStates.complete());
        List<Map<String, Object>> columns = new ArrayList<>();
        for (PossibleStates.Column column : possibleStates.columns()) {
            Map<String, Object> told = new LinkedHashMap<>();
            told.put("event", column.operation().deadline());
            told.put("states", column.states());
            columns.add(told);
        }
        states.put("after", columns);
        return states;
    }

    private static Map<String, Object> graph(OrderGraph graph) {
        Map<String, Object> told = new LinkedHashMap<>();
        told.put("complete", graph.complete());
        told.put("since", graph.since());
        told.put("omitted", graph.omitted());
        List<Map<String, Object>> nodes = new ArrayList<>();
        for (OrderGraph.Node node : graph.nodes()) {
            Map<String, Object> each = new LinkedHashMap<>();
            each.put("state", node.state());
            each.put("maximal", node.maximal());
            Map<String, Object> refused = new LinkedHashMap<>();
            node.refused()
                    .forEach(refusal -> refused.put(
                            String.valueOf(refusal.operation().invoked().event()), refusal.reason()));
            each.put("refused", refused);
            nodes.add(each);
        }
        told.put("nodes", nodes);
        told.put(
                "edges",
                graph.edges().stream()
                        .map(edge -> new int[] {
                            edge.from(), edge.to(), edge.operation().invoked().event()
                        })
                        .toList());
        return told;
    }

    /**
     * Returns up to {@code most} operations as columns for the page's timeline, in order of invocation. Failing objects
     * have priority.
     */
    Map<String, Object> timeline(int most) {
        List<Operation> shown = new ArrayList<>();
        Map<Integer, Integer> partOf = new LinkedHashMap<>();
        for (int part = 0; part < report.parts.size(); part++) {
            for (Operation operation : some(report.parts.get(part), most - shown.size())) {
                partOf.put(operation.invoked().event(), part);
                shown.add(operation);
            }
        }
        shown.sort(Comparator.comparingInt(operation -> operation.invoked().event()));
        Map<Integer, Integer> numbers = new LinkedHashMap<>();
        shown.forEach(operation -> numbers.put(operation.invoked().event(), numbers.size()));
        Map<String, Object> data = new TimelineColumns(
                        shown,
                        operation -> report.parts
                                .get(partOf.getOrDefault(operation.invoked().event(), 0))
                                .partition()
                                .model()
                                .readOnly(operation))
                .columns();
        data.put(
                "object",
                shown.stream()
                        .mapToInt(operation ->
                                partOf.getOrDefault(operation.invoked().event(), 0))
                        .toArray());
        data.put("omitted", report.history.operations().size() - shown.size());
        data.put(
                "objects",
                report.parts.stream().map(part -> marks(part, numbers)).toList());
        return data;
    }

    /**
     * Selects up to {@code room} of an object's operations: those in its explanation, and the last ones before the
     * verdict's event. For a linearizable object, selects the first ones.
     */
    private static List<Operation> some(Report.Part part, int room) {
        List<Operation> all = part.operations();
        if (all.size() <= room) {
            return all;
        }
        Set<Integer> explaining = new TreeSet<>();
        Finding finding = part.finding();
        if (finding != null) {
            Stream.concat(finding.core().operations().stream(), finding.related().stream())
                    .forEach(operation -> explaining.add(operation.invoked().event()));
        }
        int event = part.verdict().event().orElse(0);
        long before = all.stream()
                .filter(operation -> operation.invoked().event() <= event)
                .count();
        long end = Math.min(all.size(), Math.max(room, before + room / AFTERWARDS));
        long begin = Math.min(all.size() - 1, end - room + explaining.size());
        int first = all.get((int) begin).invoked().event();
        return all.stream()
                .filter(operation -> operation.invoked().event() >= first
                        || explaining.contains(operation.invoked().event()))
                .limit(room)
                .toList();
    }

    private Map<String, Object> marks(Report.Part part, Map<Integer, Integer> numbers) {
        Map<String, Object> marks = new LinkedHashMap<>();
        marks.put("name", part.name());
        marks.put("answer", report.shown(part.verdict().answer()).name());
        marks.put("event", part.verdict().event().orElse(-1));
        marks.put("operations", part.operations().size());
        marks.put("order", numbers(part.verdict().order(), numbers));
        Finding finding = part.finding();
        marks.put("core", finding == null ? new int[0] : numbers(finding.core().operations(), numbers));
        marks.put("shown", finding == null ? new int[0] : numbers(finding.related(), numbers));
        marks.put("failing", finding == null ? -1 : numberOf(finding.core().failing(), numbers));
        return marks;
    }

    private static int[] numbers(List<Operation> operations, Map<Integer, Integer> numbers) {
        return operations.stream()
                .mapToInt(operation -> numberOf(operation, numbers))
                .filter(number -> number >= 0)
                .toArray();
    }

    private static int numberOf(Operation operation, Map<Integer, Integer> numbers) {
        return numbers.getOrDefault(operation.invoked().event(), -1);
    }
}
