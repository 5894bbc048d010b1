package dev.ariadne.sim.engine.batch;

import com.google.common.collect.ImmutableMap;
import dev.ariadne.sim.engine.cause.Cause;
import dev.ariadne.sim.engine.cause.ListedFault;
import dev.ariadne.sim.engine.cause.Section;
import dev.ariadne.sim.engine.finding.Finding;
import dev.ariadne.sim.engine.report.Diagnosis;
import dev.ariadne.sim.engine.report.PageFiles;
import dev.ariadne.sim.engine.report.TracedRun;
import dev.ariadne.sim.engine.run.OutputFolder;
import dev.ariadne.sim.engine.run.RunResult;
import dev.ariadne.sim.engine.run.RunResult.Hung;
import dev.ariadne.sim.engine.settings.ReplayLine;
import dev.ariadne.sim.nemesis.PlanText;
import dev.ariadne.sim.text.Abbreviation;
import java.nio.file.Files;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Describes a finding that fails its test, for a {@link ResultsFile}. It keeps only texts and numbers, so the traced run can be garbage-collected. */
final class FailureJson {
    private static final int SEEDS_MAX = 1_000;

    private final Map<String, @Nullable Object> json = new LinkedHashMap<>();

    /** @param replay the command that replays the finding's first run */
    FailureJson(Finding finding, String replay) {
        RunResult first = finding.failedRun();
        json.put("id", finding.id.toString());
        json.put("title", first.headline());
        json.put("check", first.violation().check());
        json.put("message", String.join("\n", Abbreviation.of(first.violation().detail())));
        json.put("seed", first.seed());
        json.put("foundBy", finding.origins);
        json.put("runs", finding.runs());
        json.put("seeds", finding.seeds().stream().limit(SEEDS_MAX).toList());
        json.put("replay", replay);
        json.put("diagnosis", null);
    }

    Map<String, @Nullable Object> json() {
        return json;
    }

    /** @param report the text of the diagnosis */
    void add(Diagnosis diagnosis, String report, OutputFolder folder) {
        Map<String, @Nullable Object> described = new LinkedHashMap<>();
        TracedRun shown = diagnosis.failed() instanceof Hung ? null : diagnosis.shown();
        ReplayLine replay = diagnosis.replay();
        Optional<TracedRun> failing = diagnosis.reproduced();
        described.put("report", report);
        described.put("replay", replay == null ? null : replay.text());
        described.put("hash", shown == null ? null : shown.result().trace().hashText());
        described.put("faults", failing.map(FailureJson::faults).orElse(List.of()));
        described.put(
                "causes",
                failing.stream()
                        .flatMap(run -> diagnosis.conclusion().cause().stream().map(cause -> cause(cause, run)))
                        .toList());
        described.put("experiments", diagnosis.conclusion().experiments());
        described.put(
                "evidence",
                diagnosis.evidence().stream().map(FailureJson::section).toList());
        described.put("files", files(diagnosis.stem(), shown, folder));
        json.put("diagnosis", described);
    }

    private static List<Map<String, @Nullable Object>> faults(TracedRun run) {
        return ListedFault.allOf(run.result().faultsBeforeFailure(), run.chronicle()).stream()
                .map(FailureJson::fault)
                .toList();
    }

    private static Map<String, @Nullable Object> fault(ListedFault fault) {
        Map<String, @Nullable Object> json = new LinkedHashMap<>();
        json.put("timeNanos", fault.time());
        json.put("description", fault.description());
        json.put(
                "plan",
                fault.planned() == null ? null : PlanText.write(fault.planned().fault()));
        return json;
    }

    private static Map<String, Object> section(Section section) {
        return ImmutableMap.of(
                "kind",
                section.kind().name().toLowerCase(Locale.ROOT),
                "heading",
                section.heading(),
                "lines",
                section.lines());
    }

    private static Map<String, Object> cause(Cause cause, TracedRun run) {
        Map<String, Object> described = new LinkedHashMap<>();
        described.put("kind", cause.kind().name().toLowerCase(Locale.ROOT).replace('_', '-'));
        described.put("summary", cause.summary());
        described.put("details", cause.details());
        described.put("machine", run.chronicle().nameOf(cause.machine()));
        described.put("timeNanos", cause.time());
        described.put(
                "sourceLines",
                cause.activities().stream()
                        .map(activity -> activity.origin().line())
                        .filter(line -> !line.isEmpty())
                        .distinct()
                        .toList());
        return described;
    }

    private static Map<String, Object> files(String stem, @Nullable TracedRun shown, OutputFolder folder) {
        Map<String, String> suffixes = new LinkedHashMap<>(Map.of("report", ".txt"));
        if (shown != null) {
            suffixes.put("page", ".html");
            suffixes.put("plan", ".plan");
            suffixes.put("trace", ".trace");
            suffixes.put("perfetto", PageFiles.PERFETTO_SUFFIX);
        }
        Map<String, Object> files = new LinkedHashMap<>();
        suffixes.forEach((role, suffix) -> {
            if (Files.exists(folder.folder().resolve(stem + suffix))) {
                files.put(role, folder.pathOf(stem + suffix));
            }
        });
        files.put("logs", folder.pathsOf(stem + ".", ".log"));
        return files;
    }
}
