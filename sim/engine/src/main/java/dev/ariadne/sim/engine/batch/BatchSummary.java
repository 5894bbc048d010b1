package dev.ariadne.sim.engine.batch;

import dev.ariadne.sim.engine.report.CoveragePage;
import dev.ariadne.sim.engine.report.SweepSummary;
import dev.ariadne.sim.engine.run.Runner;
import dev.ariadne.sim.harness.BatchReport;
import dev.ariadne.sim.text.Quantities;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Renders the results of a batch: all of them for a file, and for the console only those that the reader can act on. */
public final class BatchSummary {
    static final String FILE = "report.txt";

    private final Runner runner;
    private final BatchResults results;

    /** Names the page or the file that has the details. */
    private final String details;

    BatchSummary(Runner runner, BatchResults results, Optional<String> coveragePage) {
        this.runner = runner;
        this.results = results;
        details = "Coverage: " + coveragePage.orElse(runner.folder.pathOf(FILE));
    }

    private String result() {
        List<Long> seeds = results.failures().stream()
                .flatMap(finding -> finding.seeds().stream())
                .sorted()
                .toList();
        return results.failures().isEmpty()
                ? results.test.passed()
                : results.failed(seeds, results.statistics().failures());
    }

    /** @param rejection the reason if the batch fails as a whole */
    CoveragePage.Verdict verdict(Optional<String> rejection) {
        return new CoveragePage.Verdict(
                rejection.isEmpty() && results.failures().isEmpty(),
                rejection.orElseGet(this::result),
                FindingLines.of(results.findings).listed());
    }

    private String headline() {
        BatchReport report = results.test.tally.report();
        return runner.folder.test() + ": " + result() + " (" + Quantities.count(report.events(), "event") + ", "
                + Quantities.count(report.nanos() / 1_000_000_000, "simulated second") + ", "
                + results.test.coverage.fileSystems() + "hash " + report.hash() + ")";
    }

    List<String> whole() {
        List<String> lines = new ArrayList<>(results.test.coverage.lines());
        lines.addAll(results.effects.lines());
        results.crashSummary().ifPresent(lines::add);
        lines.addAll(results.progressLines());
        lines.addAll(results.test.coverage.scheduleLines());
        results.races.summary().ifPresent(lines::add);

        if (results.codeCoverage != null) {
            lines.addAll(results.codeCoverage.gapLines());
        }
        lines.addAll(results.test.remarks);
        lines.addAll(results.notChecked.allLines());
        lines.addAll(findings());
        if (results.codeCoverage != null) {
            lines.add(details);
        }
        return underHeadline(lines);
    }

    List<String> ofPassedTest() {
        List<String> lines = new ArrayList<>(results.test.coverage.lines());
        lines.addAll(results.effects.lines());
        if (results.sweep == null) {
            lines.addAll(results.test.coverage.scheduleLines());
        }
        lines.addAll(results.test.summary());
        lines.addAll(coverage(/* namesHandlers= */ true));
        return underHeadline(lines);
    }

    /** Returns the lines that end the output of a failed test. Build tools print them twice, so the coverage has only one line. */
    public List<String> ending() {
        List<String> lines = findings();
        List<String> coverage = coverage(/* namesHandlers= */ false);
        if (!coverage.isEmpty()) {
            lines.add(String.join(". ", coverage));
        }
        return lines;
    }

    private List<String> underHeadline(List<String> lines) {
        List<String> all = new ArrayList<>(List.of(headline()));
        lines.forEach(line -> all.add("  " + line));
        return all;
    }

    private List<String> coverage(boolean namesHandlers) {
        List<String> lines = new ArrayList<>();
        List<String> gaps = new ArrayList<>();
        results.crashSummary().ifPresent(lines::add);
        results.obstacleLine().ifPresent(lines::add);
        SweepSummary code = results.codeCoverage;
        if (code != null) {
            code.progressLine().ifPresent(lines::add);
            Optional<String> handlers = code.fewHandlers().filter(any -> namesHandlers);
            handlers.ifPresent(lines::add);
            gaps.addAll(code.gapCounts(handlers.isEmpty()));
        }

        if (!gaps.isEmpty() && namesHandlers) {
            lines.add("Gaps: " + String.join(", ", gaps));
        }
        if (code != null || (namesHandlers && results.notChecked.isAbbreviated()) || !results.effects.isEmpty()) {
            lines.add(details);
        }
        return lines;
    }

    private List<String> findings() {
        return FindingLines.of(results.findings).lines();
    }
}
