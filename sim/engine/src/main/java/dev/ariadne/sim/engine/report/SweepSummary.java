package dev.ariadne.sim.engine.report;

import com.google.common.collect.ImmutableMap;
import com.google.common.collect.Sets;
import dev.ariadne.sim.engine.search.OmittedSteps.Omitted;
import dev.ariadne.sim.engine.search.OmittedSteps.Reason;
import dev.ariadne.sim.engine.search.Stage;
import dev.ariadne.sim.engine.search.StageCounts.StageReport;
import dev.ariadne.sim.engine.search.SweepCoverage.Report;
import dev.ariadne.sim.engine.search.SweepCoverage.StepReport;
import dev.ariadne.sim.harness.Shard;
import dev.ariadne.sim.schedule.Step;
import dev.ariadne.sim.text.Quantities;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;

/** States what a sweep has tried and what it has not, as text and as JSON. */
public final class SweepSummary {
    private static final int LISTED_MAX = 5;

    final Report report;
    private final Shard shard;
    private final List<String> randomKinds;
    private final long triedSteps;
    private final long triedFaults;
    private final long faults;

    /** @param missingKinds the requested kinds of faults that had no effect in any run */
    public SweepSummary(Report report, Shard shard, List<String> missingKinds) {
        this.shard = shard;
        randomKinds = report.randomKinds().stream()
                .filter(kind -> !missingKinds.contains(kind))
                .toList();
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

    /** Returns the lines about the sweep's progress, or no lines if no job has begun it. */
    public List<String> faultLines() {
        if (!report.hasBegun() && report.stages().isEmpty()) {
            return List.of();
        }
        String steps = report.steps().isEmpty()
                ? "found no send or file change at which a fault can begin"
                : "tried " + share(triedSteps, report.steps().size(), "step") + " and "
                        + share(triedFaults, faults, "fault") + " at those steps";
        String earlier = report.earlierRuns() == 0 ? "" : ", including " + report.earlierRuns() + " in earlier jobs,";
        List<String> lines = new ArrayList<>();
        lines.add("Sweep: " + Quantities.count(report.runs() + report.earlierRuns(), "run") + earlier + " " + steps
                + state());
        if (!shard.equals(Shard.ALL)) {
            lines.add("All figures cover only shard " + shard + "; the other shards try the other faults");
        }
        long outdated = report.steps().stream()
                .mapToLong(step -> step.onEarlierCode().size())
                .sum();
        if (outdated > 0) {
            lines.add("Only tried on earlier code: " + Quantities.count(outdated, "fault")
                    + ", because the program, the test or a setting has changed");
        }
        report.stages().stream()
                .filter(stage -> !report.isComplete() || stage.tried() < stage.trials())
                .forEach(stage -> lines.add(line(stage)));
        if (!report.isComplete()
                && report.stages().stream().mapToLong(StageReport::trials).sum() > faults) {
            lines.add(
                    "The stages count a fault again for each machine and duration, and include the faults that need no step");
        }
        lines.add("Longest outage: "
                + (report.longestOutage() == 0 ? "none" : Quantities.duration(report.longestOutage())));
        return lines;
    }

    /** Returns the first of those lines, with the state of the first stage if the sweep is incomplete. */
    public Optional<String> progressLine() {
        String first = report.stages().stream()
                .filter(stage -> stage.stage() == Stage.EFFECTS && !report.isComplete())
                .map(stage -> ". Stage 1 " + stateOf(stage))
                .collect(Collectors.joining());
        return faultLines().stream().findFirst().map(line -> line + first);
    }

    /** Returns the line with the unused error handlers, unless they are too many for the reader to act on. */
    public Optional<String> fewHandlers() {
        List<String> lines = new ArrayList<>();
        addHandlers(lines);
        return lines.stream()
                .filter(any -> report.unusedHandlers().size() <= LISTED_MAX)
                .findFirst();
    }

    private void addHandlers(List<String> lines) {
        addList(lines, "Error handlers that never ran", report.unusedHandlers(), Step::line);
    }

    /** Summarizes the {@link #gapLines} in a few phrases. */
    public List<String> gapCounts(boolean includesHandlers) {
        long omitted = report.hasBegun() ? report.omittedSteps().size() : 0;
        long outside = report.omittedSteps().stream()
                .filter(step -> step.reason() == Reason.AFTER_WINDOW || step.reason() == Reason.BEFORE_WINDOW)
                .count();
        List<String> counts = new ArrayList<>();
        addCount(counts, omitted, "omitted step", outside == 0 ? "" : " (" + outside + " outside the fault window)");
        addCount(counts, report.sparedServers().size(), "server", " without faults");
        addCount(counts, report.serversWithoutSteps().size(), "server", " without visible steps");
        addCount(counts, report.unexpiredTimeouts().size(), "timeout", " that never expired");
        addCount(counts, includesHandlers ? report.unusedHandlers().size() : 0, "error handler", " that never ran");
        addCount(counts, randomKinds.size(), "kind", " of fault only at random times");
        return counts;
    }

    private static void addCount(List<String> counts, long number, String noun, String rest) {
        if (number > 0) {
            counts.add(Quantities.count(number, noun) + rest);
        }
    }

    private String state() {
        String subject = shard.equals(Shard.ALL) ? "the sweep" : "this shard";
        if (!report.isComplete()) {
            return report.runsLeft() == 0
                    ? ""
                    : "; about " + Quantities.count(report.runsLeft(), "more seed") + " would complete " + subject
                            + ((faults > 0 && triedFaults == faults)
                                    ? ", which also tries other machines, times and durations"
                                    : "");
        } else if (triedFaults < faults) {
            return "; " + subject + " has ended its first round, but has not reached "
                    + Quantities.count(faults - triedFaults, "fault");
        }
        int omitted = report.omittedSteps().size();
        return "; " + subject + " is complete"
                + (omitted == 0 ? "" : ", but omits " + Quantities.count(omitted, "other step"));
    }

    static String describe(Reason reason) {
        return switch (reason) {
            case AFTER_WINDOW -> "after the fault window";
            case BEFORE_WINDOW -> "before the fault window";
            case SPARED_MACHINE -> "on machines that the faults spare";
            case NO_SUITABLE_FAULT -> "without a suitable fault";
            case OTHER_RUNS -> "that only some runs reach";
            case SIMILAR_QUERY -> "that are further queries of a line";
        };
    }

    /** A helper often does the I/O, so the place includes its callers. */
    private static String place(Omitted omitted) {
        List<String> lines = Step.callingLines(omitted.step().lines());
        return (lines.isEmpty() ? "a library" : lines.stream().limit(2).collect(Collectors.joining(" from "))) + " on "
                + omitted.machine();
    }

    /** Returns the steps, servers, timeouts, handlers and kinds of faults that the search has not covered. */
    public List<String> gapLines() {
        List<String> lines = new ArrayList<>();
        for (Reason reason : report.hasBegun() ? List.of(Reason.values()) : List.<Reason>of()) {
            List<String> places = report.omittedSteps().stream()
                    .filter(omitted -> omitted.reason() == reason)
                    .map(SweepSummary::place)
                    .distinct()
                    .toList();
            addList(lines, "Omitted steps " + describe(reason), places, place -> place);
        }
        addList(lines, "Servers that the faults spare", report.sparedServers(), name -> name);
        addList(lines, "Servers without visible steps", report.serversWithoutSteps(), name -> name);
        addList(
                lines,
                "Timeouts that never expired",
                report.unexpiredTimeouts(),
                timeout -> Quantities.duration(timeout.nanos()) + " at " + Step.line(timeout.line()));
        addHandlers(lines);
        addList(lines, "Injected only at random times", randomKinds, kind -> kind);
        return lines;
    }

    private static String stateOf(StageReport stage) {
        String ended = stage.tried() < stage.trials() ? "has ended" : "is complete";
        return stage.isComplete() ? ended : stage.tried() == 0 ? "has not begun" : "is incomplete";
    }

    private static String line(StageReport stage) {
        return "Stage " + stage.stage().number() + " " + stateOf(stage) + ": " + stage.stage().description + " ("
                + stage.tried()
                + " of " + stage.trials()
                + (stage.resumed() == 0 ? "" : ", including " + stage.resumed() + " in earlier jobs")
                + (stage.onEarlierCode() == 0 ? "" : "; " + stage.onEarlierCode() + " more tried on earlier code")
                + (stage.isComplete() && stage.tried() < stage.trials() ? "; no run reached the rest" : "") + ")";
    }

    /** Rounds down, so that only a complete search shows 100%. */
    private static String share(long part, long all, String noun) {
        return part + " of " + Quantities.count(all, noun) + " (" + 100 * part / all + "%)";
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
        json.put("earlierRuns", report.earlierRuns());
        json.put("complete", report.isComplete());
        json.put("runsLeft", report.runsLeft());
        json.put("stages", report.stages().stream().map(SweepSummary::json).toList());
        json.put("longestOutageMillis", report.longestOutage() / 1_000_000);
        json.put("steps", report.steps().stream().map(SweepSummary::json).toList());
        json.put(
                "unexpiredTimeouts",
                report.unexpiredTimeouts().stream()
                        .map(timeout -> ImmutableMap.of(
                                "line", Step.line(timeout.line()), "millis", timeout.nanos() / 1_000_000))
                        .toList());
        json.put(
                "unusedHandlers",
                report.unusedHandlers().stream().map(Step::line).toList());
        json.put(
                "omittedSteps",
                report.omittedSteps().stream().map(SweepSummary::json).toList());
        json.put("sparedServers", report.sparedServers());
        json.put("serversWithoutSteps", report.serversWithoutSteps());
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
        json.put("triedOnEarlierCode", stage.onEarlierCode());
        return json;
    }

    private static Map<String, Object> json(Step step) {
        Map<String, Object> json = new LinkedHashMap<>();
        json.put("id", step.id());
        json.put("kind", step.isDisk() ? "disk" : "send");
        json.put("lines", step.lines().stream().map(Step::line).toList());
        return json;
    }

    private static Map<String, Object> json(Omitted omitted) {
        Map<String, Object> json = json(omitted.step());
        json.put("machine", omitted.machine());
        json.put("reason", omitted.reason().name().toLowerCase(Locale.ROOT).replace('_', '-'));
        return json;
    }

    private static Map<String, Object> json(StepReport step) {
        Map<String, Object> json = json(step.step());
        json.put("tried", List.copyOf(Sets.difference(step.tried(), step.resumed())));
        json.put("triedInEarlierJobs", List.copyOf(step.resumed()));
        json.put("untried", List.copyOf(step.untried()));
        json.put("triedOnEarlierCode", List.copyOf(step.onEarlierCode()));
        return json;
    }
}
