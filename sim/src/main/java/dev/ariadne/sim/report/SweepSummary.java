package dev.ariadne.sim.report;

import dev.ariadne.sim.schedule.Step;
import dev.ariadne.sim.search.StageCounts.StageReport;
import dev.ariadne.sim.search.SweepCoverage.Report;
import dev.ariadne.sim.search.SweepCoverage.StepReport;
import dev.ariadne.sim.story.Sentences;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** States what a sweep has tried and what it has not, as text and as JSON. */
public final class SweepSummary {
    private static final int LISTED_MAX = 5;

    private final Report report;
    private final long triedSteps;
    private final long triedFaults;
    private final long faults;

    public SweepSummary(Report report) {
        this.report = report;
        triedSteps =
                report.steps().stream().filter(step -> !step.tried().isEmpty()).count();
        triedFaults =
                report.steps().stream().mapToLong(step -> step.tried().size()).sum();
        faults = triedFaults
                + report.steps().stream()
                        .mapToLong(step -> step.untried().size())
                        .sum();
    }

    public List<String> lines() {
        return Stream.concat(faultLines().stream(), gapLines().stream()).toList();
    }

    /** Returns the lines about the sweep's progress, or no lines if the test requests no faults. */
    public List<String> faultLines() {
        if (report.runs() == 0) {
            return List.of();
        }
        String steps = report.steps().isEmpty()
                ? "found no send or file change at which a fault can begin"
                : "tried " + share(triedSteps, report.steps().size(), "step") + " and "
                        + share(triedFaults, faults, "fault") + " at those steps";
        String rest = report.isComplete()
                ? "the sweep is complete"
                : report.runsLeft() == 0
                        ? "the sweep needs more seeds"
                        : "about " + Sentences.count(report.runsLeft(), "more seed") + " would complete the sweep";
        List<String> lines = new ArrayList<>();
        lines.add("Sweep: " + Sentences.count(report.runs(), "run") + " " + steps + "; " + rest);
        if (!report.isComplete()) {
            report.stages().forEach(stage -> lines.add(line(stage)));
        }
        lines.add("Longest outage: "
                + (report.longestOutage() == 0 ? "none" : Sentences.duration(report.longestOutage())));
        return lines;
    }

    /** Returns the timeouts, handlers and kinds of faults that the search has not covered. */
    public List<String> gapLines() {
        List<String> lines = new ArrayList<>();
        addList(
                lines,
                "Timeouts that never expired",
                report.unexpiredTimeouts(),
                timeout -> Sentences.duration(timeout.nanos()) + " at " + Step.line(timeout.line()));
        addList(lines, "Error handlers that never ran", report.unusedHandlers(), Step::line);
        addList(lines, "Injected only at random times", report.randomKinds(), kind -> kind);
        return lines;
    }

    private static String line(StageReport stage) {
        String state = stage.isComplete() ? "is complete" : stage.tried() == 0 ? "has not begun" : "is incomplete";
        return "Stage " + stage.stage().number() + " " + state + ": " + stage.stage().description + " (" + stage.tried()
                + " of " + stage.trials()
                + (stage.resumed() == 0 ? "" : ", including " + stage.resumed() + " in earlier jobs")
                + (stage.isComplete() && stage.tried() < stage.trials() ? "; no run reached the rest" : "") + ")";
    }

    /** Rounds down, so that only a complete search shows 100%. */
    private static String share(long part, long all, String noun) {
        return part + " of " + Sentences.count(all, noun) + " (" + 100 * part / all + "%)";
    }

    private static <T> void addList(List<String> lines, String label, List<T> items, Function<T, String> text) {
        if (!items.isEmpty()) {
            lines.add(label + ": " + items.stream().limit(LISTED_MAX).map(text).collect(Collectors.joining(", "))
                    + (items.size() > LISTED_MAX ? ", and " + (items.size() - LISTED_MAX) + " more" : ""));
        }
    }

    /** Returns the member {@code coverage} of the results file. */
    public Map<String, Object> json() {
        Map<String, Object> json = new LinkedHashMap<>();
        json.put("runs", report.runs());
        json.put("complete", report.isComplete());
        json.put("runsLeft", report.runsLeft());
        json.put("stages", report.stages().stream().map(SweepSummary::json).toList());
        json.put("longestOutageMillis", report.longestOutage() / 1_000_000);
        json.put("steps", report.steps().stream().map(SweepSummary::json).toList());
        json.put(
                "unexpiredTimeouts",
                report.unexpiredTimeouts().stream()
                        .map(timeout -> {
                            Map<String, Object> entry = new LinkedHashMap<>();
                            entry.put("line", Step.line(timeout.line()));
                            entry.put("millis", timeout.nanos() / 1_000_000);
                            return entry;
                        })
                        .toList());
        json.put(
                "unusedHandlers",
                report.unusedHandlers().stream().map(Step::line).toList());
        json.put("randomKinds", report.randomKinds());
        return json;
    }

    private static Map<String, Object> json(StageReport stage) {
        Map<String, Object> json = new LinkedHashMap<>();
        json.put("stage", stage.stage().number());
        json.put("complete", stage.isComplete());
        json.put("faults", stage.trials());
        json.put("tried", stage.tried());
        json.put("resumed", stage.resumed());
        return json;
    }

    private static Map<String, Object> json(StepReport step) {
        Map<String, Object> json = new LinkedHashMap<>();
        json.put("id", step.step().id());
        json.put("kind", step.step().isDisk() ? "disk" : "send");
        json.put("lines", step.step().lines().stream().map(Step::line).toList());
        json.put("tried", List.copyOf(step.tried()));
        json.put("untried", List.copyOf(step.untried()));
        return json;
    }
}
