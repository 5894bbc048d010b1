package dev.ariadne.sim.engine.batch;

import dev.ariadne.sim.engine.finding.AcceptedFile;
import dev.ariadne.sim.engine.finding.Finding;
import dev.ariadne.sim.engine.finding.Findings;
import dev.ariadne.sim.engine.report.CoveragePage.ListedFinding;
import dev.ariadne.sim.engine.run.FindingId;
import dev.ariadne.sim.option.SimOption;
import dev.ariadne.sim.text.Abbreviation;
import dev.ariadne.sim.text.Quantities;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;

/**
 * The list of a test's findings, with one line for each.
 *
 * @param advice the lines below the list
 */
public record FindingLines(List<ListedFinding> listed, List<String> advice) {
    private static final int WIDTH = 150;
    private static final String HEADING = "Findings: ";

    /** Lists the findings of a whole test, followed by the accepted findings that no run has shown. */
    public static FindingLines of(Findings findings) {
        List<ListedFinding> listed = new ArrayList<>(ofOneRun(findings).listed);
        for (FindingId id : findings.stale()) {
            String advice = "No run has shown this finding. If it is fixed, remove it from " + AcceptedFile.NAME + ".";
            boolean mayHaveMoved =
                    findings.hasOldEntry(id) && !findings.failing().isEmpty();
            String remark = "an earlier version wrote it, so it may stand for a failure above; give " + SimOption.ACCEPT
                    + " that failure's ID to accept only that failure";
            listed.add(new ListedFinding("stale", id, advice, mayHaveMoved ? remark : ""));
        }
        return new FindingLines(listed, findings.migrationAdvice());
    }

    public static FindingLines ofOneRun(Findings findings) {
        List<ListedFinding> listed = new ArrayList<>();
        for (Finding finding : findings.all()) {
            String label = findings.isUnsaved(finding) ? "unsaved" : finding.isAccepted ? "accepted" : "failure";
            listed.add(new ListedFinding(label, finding.id, finding.first.summary(), remarksOn(finding, findings)));
        }
        return new FindingLines(listed, findings.migrationAdvice());
    }

    /** Returns a line for each finding that fails although the accepted file names it, and the command of a migration that is due. */
    public static List<String> objections(Findings findings) {
        Stream<String> notes = findings.failing().stream()
                .map(finding -> findings.acceptance.objectionTo(finding.first))
                .filter(objection -> !objection.isEmpty())
                .map(objection -> "note: " + objection);
        return Stream.concat(notes, findings.migrationAdvice().stream()).toList();
    }

    private static String remarksOn(Finding finding, Findings findings) {
        String runs = Quantities.count(finding.runs(), "run");
        if (finding.id.isWildcard()) {
            runs += " with any message, so this finding also covers a new bug at that check";
        }
        if (finding.isAccepted) {
            return runs
                    + (finding.endedRuns() == 0
                            ? ""
                            : "; " + finding.endedRuns() + " ended there and omitted any later checks");
        }
        String objection = findings.acceptance.objectionTo(finding.first);
        runs += objection.isEmpty() ? "" : "; " + objection;
        boolean hasOtherFailure = findings.failing().stream().anyMatch(each -> !each.lacksOwnRun());
        if (finding.lacksOwnRun()) {
            return hasOtherFailure ? runs + " with another failure; fix or accept that one to get a report" : objection;
        }
        return runs;
    }

    public List<String> lines() {
        List<String> lines = new ArrayList<>();
        for (ListedFinding finding : listed) {
            lines.add((lines.isEmpty() ? HEADING : " ".repeat(HEADING.length()))
                    + String.format(Locale.ROOT, "%-8s %-11s  ", finding.label(), finding.id())
                    + Abbreviation.start(finding.text(), WIDTH)
                    + (finding.remarks().isEmpty() ? "" : " (" + finding.remarks() + ")"));
        }
        lines.addAll(advice);
        return lines;
    }
}
