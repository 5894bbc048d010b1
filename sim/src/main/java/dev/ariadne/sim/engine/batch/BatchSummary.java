package dev.ariadne.sim.engine.batch;

import com.google.common.base.Ascii;
import com.google.common.collect.Iterables;
import dev.ariadne.sim.check.Severity;
import dev.ariadne.sim.engine.finding.AcceptedFile;
import dev.ariadne.sim.engine.finding.Finding;
import dev.ariadne.sim.engine.report.CoveragePage;
import dev.ariadne.sim.engine.report.CoveragePage.ListedFinding;
import dev.ariadne.sim.engine.report.SweepSummary;
import dev.ariadne.sim.engine.run.FindingId;
import dev.ariadne.sim.engine.run.Runner;
import dev.ariadne.sim.harness.BatchReport;
import dev.ariadne.sim.option.SimOption;
import dev.ariadne.sim.text.Quantities;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/** Renders the results of a batch: all of them for a file, and for the console only those that the reader can act on. */
final class BatchSummary {
    private static final int FINDING_WIDTH = 150;
    private static final String FINDINGS = "Findings: ";

    /** A program with many harmless data races would otherwise fill the console. */
    private static final int QUESTIONS_ON_CONSOLE = 5;

    private final Runner runner;
    private final BatchResults results;

    /** Names the page or the file that has the details. */
    private final String details;

    BatchSummary(Runner runner, BatchResults results, Optional<String> coveragePage) {
        this.runner = runner;
        this.results = results;
        details = "Coverage: " + coveragePage.orElse(runner.folder.pathOf(SeedBatch.SUMMARY_FILE));
    }

    private String result() {
        List<Long> seeds = results.failures().stream()
                .flatMap(finding -> finding.seeds().stream())
                .sorted()
                .toList();
        return results.failures().isEmpty()
                ? results.count(results.seedsRun - results.skippedRuns()) + " passed"
                : results.failed(seeds, results.statistics().failures());
    }

    /** @param rejection the reason if the batch fails as a whole */
    CoveragePage.Verdict verdict(Optional<String> rejection) {
        return new CoveragePage.Verdict(
                rejection.isEmpty() && results.failures().isEmpty(),
                rejection.orElseGet(this::result),
                listed(List.of()));
    }

    private String headline() {
        BatchReport report = results.tally.report();
        return runner.folder.test() + ": " + result() + " (" + Quantities.count(report.events(), "event") + ", "
                + Quantities.count(report.nanos() / 1_000_000_000, "simulated second") + ", "
                + results.coverage.fileSystems() + "hash " + report.hash() + ")";
    }

    List<String> whole() {
        List<String> lines = new ArrayList<>(results.coverage.lines());
        lines.addAll(results.effects.lines());
        results.strategy().ifPresent(lines::add);
        lines.addAll(results.progressLines());
        lines.addAll(results.coverage.scheduleLines());
        lines.addAll(results.races.report());
        lines.addAll(results.tolerated.summary());
        if (results.codeCoverage != null) {
            lines.addAll(results.codeCoverage.gapLines());
        }
        lines.addAll(exceptions());
        lines.addAll(results.warnings());
        lines.addAll(results.questions());
        lines.addAll(findings(Integer.MAX_VALUE));
        if (results.codeCoverage != null) {
            lines.add(details);
        }
        return underHeadline(lines);
    }

    List<String> ofPassedTest() {
        List<String> lines = new ArrayList<>(results.coverage.lines());
        lines.addAll(results.effects.lines());
        if (results.sweep == null) {
            lines.addAll(results.coverage.scheduleLines());
        }
        lines.addAll(exceptions());
        lines.addAll(results.tolerated.unexpectedGaps());
        results.warnings().stream().findFirst().ifPresent(lines::add);
        lines.addAll(findings(QUESTIONS_ON_CONSOLE));
        lines.addAll(coverage(/* namesHandlers= */ true));
        return underHeadline(lines);
    }

    /** Returns the lines that end the output of a failed test. Build tools print them twice, so the coverage has only one line. */
    List<String> ending() {
        List<String> lines = findings(QUESTIONS_ON_CONSOLE);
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

    /** Returns the lines that only an unusual batch has. */
    private List<String> exceptions() {
        List<String> lines = new ArrayList<>();
        results.omissions.forEach(omission -> lines.add("Not run: " + omission));
        results.skipReason()
                .ifPresent(
                        reason -> lines.add("Skipped: " + results.count(results.skippedRuns()) + " (" + reason + ")"));
        BatchReport report = results.tally.report();
        // The faults come last, under their names in plans. Another line lists them under the names that the test uses.
        int faults =
                results.coverage.hasRequestedKinds() ? report.faults().never().size() : 0;
        List<String> never = report.never().subList(0, report.never().size() - faults);
        if (!never.isEmpty()) {
            lines.add("Never reached: " + String.join(", ", never));
        }
        lines.addAll(results.remarks);
        return lines;
    }

    private List<String> coverage(boolean namesHandlers) {
        List<String> lines = new ArrayList<>();
        List<String> gaps = new ArrayList<>();
        results.strategy().ifPresent(lines::add);
        results.obstacleLine().ifPresent(lines::add);
        SweepSummary code = results.codeCoverage;
        if (code != null) {
            code.progressLine().ifPresent(lines::add);
            Optional<String> handlers = code.fewHandlers().filter(any -> namesHandlers);
            handlers.ifPresent(lines::add);
            gaps.addAll(code.gapCounts(handlers.isEmpty()));
        }
        gaps.addAll(results.tolerated.counts());
        if (!gaps.isEmpty() && namesHandlers) {
            lines.add("Gaps: " + String.join(", ", gaps));
        }
        if (code != null || !gaps.isEmpty() || !results.effects.isEmpty()) {
            lines.add(details);
        }
        return lines;
    }

    private List<String> findings(int questionsMax) {
        List<String> lines = new ArrayList<>();
        List<Finding> questions = results.findings.of(Severity.QUESTION);
        List<Finding> omitted = questions.stream().skip(questionsMax).toList();
        listed(omitted).forEach(finding -> lines.add(lineOf(finding)));
        if (!questions.isEmpty()) {
            lines.add("A question does not fail the test. Read "
                    + (omitted.isEmpty() ? "the details" : "all " + questions.size() + " questions") + " in "
                    + runner.folder.pathOf(SeedBatch.SUMMARY_FILE) + ", and accept the harmless ones with "
                    + SimOption.ACCEPT + ".");
        }
        for (int i = 0; i < lines.size(); i++) {
            lines.set(i, (i == 0 ? FINDINGS : " ".repeat(FINDINGS.length())) + lines.get(i));
        }
        return lines;
    }

    private List<ListedFinding> listed(List<Finding> omitted) {
        List<ListedFinding> listed = new ArrayList<>();
        for (Finding finding : Iterables.filter(results.findings.all(), each -> !omitted.contains(each))) {
            String label = results.findings.isUnsaved(finding)
                    ? "unsaved"
                    : finding.severity.name().toLowerCase(Locale.ROOT);
            listed.add(new ListedFinding(label, finding.id, finding.first.summary(), remarksOn(finding)));
        }
        for (FindingId id : results.findings.stale()) {
            String advice = "No run has shown this finding. If it is fixed, remove it from " + AcceptedFile.NAME + ".";
            listed.add(new ListedFinding("stale", id, advice, ""));
        }
        return listed;
    }

    private static String lineOf(ListedFinding finding) {
        return String.format(Locale.ROOT, "%-8s %-11s  ", finding.label(), finding.id())
                + Ascii.truncate(finding.text(), FINDING_WIDTH, "...")
                + (finding.remarks().isEmpty() ? "" : " (" + finding.remarks() + ")");
    }

    private String remarksOn(Finding finding) {
        String runs = Quantities.count(finding.runs(), "run");
        if (finding.id.isWildcard()) {
            runs += " with any message, so this finding also covers a new bug at that check";
        }
        if (finding.severity == Severity.ACCEPTED) {
            return runs
                    + (finding.endedRuns() == 0
                            ? ""
                            : "; " + finding.endedRuns() + " ended there and omitted any later checks");
        } else if (results.findings.acceptance.hasEntryFor(finding.first) && !finding.first.followsFault()) {
            runs += "; accepted only after faults, but now occurs without any";
        }
        if (finding.lacksOwnRun()) {
            return runs + " with another failure; fix or accept that one to get a report";
        }
        return finding.severity == Severity.FAILURE ? runs : runs + "; " + finding.run.argument(runner);
    }
}
