package dev.ariadne.sim.engine.batch;

import com.google.common.collect.ImmutableMap;
import dev.ariadne.sim.engine.finding.Finding;
import dev.ariadne.sim.engine.report.Diagnosis;
import dev.ariadne.sim.engine.report.SimFailure;
import dev.ariadne.sim.engine.run.FindingId;
import dev.ariadne.sim.engine.run.OutputFolder;
import dev.ariadne.sim.engine.run.Runner;
import dev.ariadne.sim.engine.run.Statistics;
import dev.ariadne.sim.harness.Shard;
import dev.ariadne.sim.story.JsonText;
import dev.ariadne.sim.text.Console;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** The results of a batch as JSON. {@code docs/results.schema.json} defines the format. The file is rewritten whenever more is known. */
final class ResultsFile {
    /** Increase it only if a member is removed or changes its meaning. */
    private static final int VERSION = 2;

    private final Runner runner;
    private final BatchResults results;
    private final List<Path> files;
    private final Map<String, @Nullable Object> json = new LinkedHashMap<>();
    private final Map<FindingId, FailureJson> failures = new LinkedHashMap<>();

    /** @param copy the path of a second copy, or null */
    ResultsFile(Runner runner, SeedSelection seeds, Shard shard, BatchResults results, @Nullable Path copy) {
        this.runner = runner;
        this.results = results;
        files = new ArrayList<>(List.of(runner.folder.folder().resolve("results.json")));
        if (copy != null) {
            files.add(copy);
        }
        Statistics totals = results.statistics();
        long passed = totals.runs() - totals.failures() - results.skippedRuns();
        json.put("format", "ariadne-results");
        json.put("version", VERSION);
        json.put("test", runner.folder.test());
        json.put("status", totals.failures() > 0 ? "failed" : passed > 0 ? "passed" : "skipped");
        json.put("error", null);
        json.put("seeds", seeds(seeds, shard));
        json.put("runs", runs(totals, passed));
        json.put("seconds", Math.round(results.seconds() * 1_000) / 1_000.0);
        json.put("hash", ShardResult.combine(results.hashes));
        json.put("counters", totals.totals(Statistics.COUNT, 0));
        json.put("situations", totals.totals(Statistics.SITUATION, 0));
        json.put("effectiveFaults", totals.totals(Statistics.EFFECT, Statistics.FELT));
        json.put("coverage", results.sweep == null ? null : results.sweep.json());
        json.put("sweepNotBegun", results.sweepObstacle);
        json.put("notRun", results.omissions);
        json.put("notChecked", results.notChecked.entries());
        json.put(
                "findings",
                results.findings.all().stream().map(ResultsFile::finding).toList());
        json.put(
                "stale",
                results.findings.stale().stream().map(FindingId::toString).toList());
        Path plans = copy == null ? null : copy.toAbsolutePath().getParent();
        for (Finding finding : results.findings.failing()) {
            if (!finding.lacksOwnRun()) {
                failures.put(finding.id, new FailureJson(finding, runner.command(finding.failedRun(), plans)));
            }
        }
    }

    private static Map<String, Object> finding(Finding finding) {
        return ImmutableMap.of(
                "id", finding.id.toString(),
                "severity", finding.isAccepted ? "accepted" : "failure",
                "summary", finding.first.summary(),
                "runs", finding.runs(),
                "foundBy", finding.origins);
    }

    private static Map<String, Object> seeds(SeedSelection selection, Shard shard) {
        return ImmutableMap.of(
                "from", selection.from(),
                "count", selection.count(),
                "shard", shard.index(),
                "shards", shard.count(),
                "inShard", selection.seeds().size());
    }

    private Map<String, Object> runs(Statistics totals, long passed) {
        return ImmutableMap.of(
                "total", totals.runs(),
                "passed", passed,
                "failed", totals.failures(),
                "skipped", results.skippedRuns());
    }

    /** Records that the batch fails although none of its runs did. */
    synchronized void reject(String reason) {
        json.put("status", "failed");
        json.put("error", reason);
        write();
    }

    synchronized void add(Finding finding, Diagnosis diagnosis, SimFailure report) {
        Objects.requireNonNull(failures.get(finding.id))
                .add(diagnosis, String.valueOf(report.getMessage()), runner.folder);
        write();
    }

    /** Replaces the files atomically. A folder that cannot be written must not hide the batch's result, so it causes only a warning. */
    synchronized void write() {
        json.put("failures", failures.values().stream().map(FailureJson::json).toList());
        String text = JsonText.indented(json);
        for (Path file : List.copyOf(files)) {
            try {
                OutputFolder.writeAtomically(file, text);
            } catch (IOException e) {
                Console.printError("warning: cannot write " + file + ": " + e);
                files.remove(file);
            }
        }
    }
}
