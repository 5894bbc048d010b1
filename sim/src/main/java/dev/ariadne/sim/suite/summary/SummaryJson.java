package dev.ariadne.sim.suite.summary;

import com.google.common.base.CaseFormat;
import com.google.common.collect.ImmutableMap;
import dev.ariadne.sim.story.JsonText;
import dev.ariadne.sim.suite.summary.Summary.Entry;
import dev.ariadne.sim.suite.summary.TestResult.Status;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/** Renders a {@link Summary} as JSON. */
final class SummaryJson {
    /** Increase it only if a member is removed or changes its meaning. */
    private static final int VERSION = 2;

    private SummaryJson() {}

    static String of(Summary summary) {
        Map<String, Object> json = new LinkedHashMap<>();
        json.put("format", "ariadne-summary");
        json.put("version", VERSION);
        json.put("status", summary.findings.isEmpty() && summary.lack().isEmpty() ? "passed" : "failed");
        json.put("simulated", summary.count(Status.SIMULATED));
        json.put("findings", summary.findings.stream().map(SummaryJson::of).toList());
        json.put("accepted", summary.accepted.stream().map(SummaryJson::of).toList());
        json.put(
                "notChecked",
                summary.notChecked.entrySet().stream()
                        .map(each -> ImmutableMap.of("reason", each.getKey(), "names", List.copyOf(each.getValue())))
                        .toList());
        json.put("stale", summary.stale());
        json.put(
                "tests",
                summary.jvms.stream()
                        .flatMap(jvm -> jvm.tests().stream().map(test -> of(jvm.module(), test)))
                        .toList());
        json.put(
                "endpoints",
                summary.endpoints.entrySet().stream()
                        .map(each -> of(each.getKey().module(), each.getValue()))
                        .toList());
        return JsonText.indented(json);
    }

    private static Map<String, Object> of(Entry entry) {
        SuiteFinding finding = entry.finding();
        return ImmutableMap.of(
                "module", entry.module(),
                "test", finding.test(),
                "kind", labelOf(finding.kind()),
                "id", Objects.toString(finding.id(), ""),
                "headline", finding.headline(),
                "report", String.join("\n", finding.details()),
                "replay", finding.reproduction().replay(),
                "verify", finding.reproduction().verify(),
                "hash", finding.reproduction().hash(),
                "page", finding.reproduction().page());
    }

    private static Map<String, Object> of(String module, TestResult test) {
        return ImmutableMap.of(
                "module", module,
                "test", test.key(),
                "status", labelOf(test.status()),
                "runs", test.runs(),
                "failedRuns", test.failedRuns());
    }

    private static Map<String, Object> of(String module, Endpoint endpoint) {
        return ImmutableMap.of(
                "module", module,
                "endpoint", endpoint.name(),
                "checked", endpoint.isChecked(),
                "calls", endpoint.replayableCalls(),
                "checkedCalls", endpoint.checkedCalls(),
                "experiments", endpoint.experiments(),
                "indeterminate", endpoint.indeterminate(),
                "requests", endpoint.requests().stream().map(SummaryJson::of).toList());
    }

    private static Map<String, Object> of(Endpoint.Request request) {
        return ImmutableMap.of(
                "test", request.test(),
                "number", request.number(),
                "raced", request.isRaced(),
                "reason", request.whyNotRaced());
    }

    private static String labelOf(Enum<?> constant) {
        return CaseFormat.UPPER_UNDERSCORE.to(CaseFormat.LOWER_HYPHEN, constant.name());
    }
}
