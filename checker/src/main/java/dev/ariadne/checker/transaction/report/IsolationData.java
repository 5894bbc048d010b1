package dev.ariadne.checker.transaction.report;

import dev.ariadne.checker.edn.JsonWriter;
import dev.ariadne.checker.transaction.history.ObjectKind;
import dev.ariadne.checker.transaction.history.TransactionHistory;
import dev.ariadne.checker.transaction.model.ConsistencyModel;
import dev.ariadne.checker.transaction.model.Decision;
import dev.ariadne.checker.transaction.model.Occurrence;
import dev.ariadne.checker.transaction.model.Reason;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Renders a report as JSON, with transactions in Jepsen's notation. */
final class IsolationData {
    private final IsolationReport report;
    private final TransactionHistory history;

    IsolationData(IsolationReport report) {
        this.report = report;
        this.history = report.verdict.history();
    }

    String json() {
        Map<String, @Nullable Object> data = new LinkedHashMap<>();
        data.put("model", history.kind().title());
        data.put("level", report.verdict.level().title());
        data.put("valid", valid(report.verdict.decision()));
        data.put("strongest", titles(report.verdict.strongest()));
        data.put("undecided", titles(report.verdict.undecided()));
        data.put("transactions", history.size());
        data.put("outcomes", report.verdict.outcomes().json());
        data.put("remarks", report.verdict.history().remarks());
        data.put("anomalies", report.shown.stream().map(this::anomaly).toList());
        return JsonWriter.print(data) + "\n";
    }

    /** Returns the value of the JSON member {@code valid}. */
    static Object valid(Decision decision) {
        return decision == Decision.UNKNOWN ? "unknown" : decision == Decision.HOLDS;
    }

    private static List<String> titles(Collection<ConsistencyModel> models) {
        return models.stream().map(ConsistencyModel::title).toList();
    }

    private Map<String, @Nullable Object> anomaly(IsolationReport.Summary shown) {
        Occurrence occurrence = shown.occurrence();
        Map<String, @Nullable Object> anomaly = new LinkedHashMap<>();
        anomaly.put("type", shown.phenomenon().title());
        anomaly.put("meaning", shown.phenomenon().meaning());
        anomaly.put("count", shown.count());
        List<Object> transactions = new ArrayList<>();
        for (int i = 0; i < occurrence.transactions().size(); i++) {
            transactions.add(transaction(
                    TransactionText.name(i), occurrence.transactions().get(i)));
        }
        anomaly.put("transactions", transactions);
        List<Object> edges = new ArrayList<>();
        for (int i = 0; i < occurrence.reasons().size(); i++) {
            edges.add(edge(
                    TransactionText.name(i),
                    TransactionText.name((i + 1) % occurrence.reasons().size()),
                    occurrence.reasons().get(i)));
        }
        anomaly.put("edges", edges);
        anomaly.put("words", report.text.reasons(occurrence));
        return anomaly;
    }

    private Map<String, @Nullable Object> transaction(String name, int transaction) {
        Map<String, @Nullable Object> data = new LinkedHashMap<>();
        data.put("name", name);
        data.put("process", history.processName(transaction));
        data.put("invoked", history.invoked(transaction));
        data.put(
                "ended",
                history.ended(transaction) == TransactionHistory.NEVER ? null : (Integer) history.ended(transaction));
        data.put(
                "type",
                switch (history.outcome(transaction)) {
                    case OK -> "ok";
                    case FAIL -> "fail";
                    case UNKNOWN -> "info";
                });
        List<Object> steps = new ArrayList<>();
        for (int step = history.firstStep(transaction); step < history.stepsEnd(transaction); step++) {
            String write = history.kind() == ObjectKind.LIST_APPEND ? "append" : "w";
            String function = history.isRead(step) ? "r" : write;
            steps.add(Arrays.asList(function, history.keyName(history.key(step)), history.argument(step)));
        }
        data.put("value", steps);
        return data;
    }

    private static Map<String, @Nullable Object> edge(String from, String to, Reason reason) {
        Map<String, @Nullable Object> data = new LinkedHashMap<>();
        data.put("from", from);
        data.put("to", to);
        data.put("type", reason.kind().title());
        if (reason.firstStep() >= 0) {
            data.put("key", reason.key());
            data.put("value", reason.value());
            data.put("next", reason.next());
            data.put("from-step", reason.firstStep());
            data.put("to-step", reason.secondStep());
        }
        data.put("why", reason.words(from, to));
        return data;
    }
}
