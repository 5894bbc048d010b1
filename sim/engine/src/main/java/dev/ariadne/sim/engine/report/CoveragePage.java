package dev.ariadne.sim.engine.report;

import static dev.ariadne.sim.story.Page.escape;

import dev.ariadne.sim.engine.cause.SourceFile;
import dev.ariadne.sim.engine.run.FindingId;
import dev.ariadne.sim.engine.search.OmittedSteps.Omitted;
import dev.ariadne.sim.engine.search.SweepCoverage.Report;
import dev.ariadne.sim.engine.search.SweepCoverage.StepReport;
import dev.ariadne.sim.story.RowsHtml;
import dev.ariadne.sim.text.Quantities;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * Renders the verdict of a test, the effects of its requests, and the user's source. It marks the faults that each line has met, and the timeouts and
 * error handlers that were never used.
 */
public final class CoveragePage {
    private static final String PAGE = """
            <!doctype html>
            <html lang="en">
            <meta charset="utf-8">
            <meta name="viewport" content="width=device-width, initial-scale=1">
            <title>Fault coverage of %1$s</title>
            <style>
            :root { color-scheme: light dark; }
            body { font: 16px/1.5 system-ui, sans-serif; max-width: 70rem; margin: 0 auto; padding: 1rem; overflow-wrap: anywhere; }
            h1 { font-size: 1.4rem; }
            h2 { font-size: 1rem; margin-top: 2rem; padding-bottom: .3rem; border-bottom: 1px solid #8886; }
            ul { padding-left: 1.2rem; }
            table { border-collapse: collapse; width: 100%%; font: .8rem/1.5 ui-monospace, monospace; }
            th { width: 2.5em; padding-right: .8em; font-weight: normal; color: #888; text-align: right; vertical-align: top; white-space: nowrap; }
            td { white-space: pre-wrap; }
            tr.marked { background: #8882; }
            td div { padding: .1rem 0 .3rem; white-space: normal; }
            span { display: inline-block; margin: .1rem .3rem .1rem 0; padding: 0 .5em; border-radius: .3em; font: .75rem/1.6 system-ui, sans-serif; }
            .all { background: #2a94; } .some { background: #eb05; } .none { background: #e444; }
            h3 { margin: 0; font: 600 .95rem/1.5 ui-monospace, monospace; }
            #verdict { padding: .1rem 1rem; border-left: .4rem solid #2a9; background: #2a92; }
            #verdict.failed { border-color: #e44; background: #e442; }
            .request { margin: .8rem 0; padding: .5rem .8rem; border: 1px solid #8886; border-radius: .4rem; }
            .request p { margin: .3rem 0 .1rem; }
            .change { padding-left: .6rem; margin: .2rem 0 .2rem .3rem; border-left: 2px solid #8886; font-size: .9rem; }
            .fact { display: inline-block; max-width: 100%%; margin-right: .8em; vertical-align: top; }
            %3$s</style>
            %2$s
            </html>
            """;

    private static final String LEGEND =
            "<p>A step is a send or a file change with its callers. Each label counts the steps of a line at which a fault"
                    + " has begun at least once: <span class=all>all</span><span class=some>some</span><span class=none>none</span></p>\n";

    /** The lines that have labels, by the package and name of their file. */
    private final Map<FileName, Map<Integer, Line>> files =
            new TreeMap<>(Comparator.comparing(file -> file.packageName() + "/" + file.name()));

    /** One class of each of those files. */
    private final Map<FileName, String> classes = new LinkedHashMap<>();

    private final Line ofLibraries = new Line();
    private final StringBuilder body = new StringBuilder();

    /**
     * The result of a test.
     *
     * @param reason says how many runs have passed or failed, or why the test fails as a whole
     */
    public record Verdict(boolean isPassed, String reason, List<ListedFinding> findings) {}

    /** @param label "failure", or the state of the finding in the file of accepted findings */
    public record ListedFinding(String label, FindingId id, String text, String remarks) {}

    private record FileName(String packageName, String name) {}

    private static final class Line {
        /** The numbers of tried steps and of all steps, by the name of the fault. */
        final Map<String, int[]> faults = new TreeMap<>();

        final Set<String> gaps = new LinkedHashSet<>();

        void add(StepReport step) {
            step.tried().forEach(fault -> count(fault, 1));
            step.untried().forEach(fault -> count(fault, 0));
            step.onEarlierCode().forEach(fault -> gaps.add(fault + " tried on earlier code"));
        }

        private void count(String fault, int tried) {
            int[] counts = faults.computeIfAbsent(fault, any -> new int[2]);
            counts[0] += tried;
            counts[1]++;
        }

        String labels() {
            StringBuilder html = new StringBuilder();
            faults.forEach((fault, counts) -> html.append("<span class=")
                    .append(counts[0] == counts[1] ? "all" : counts[0] == 0 ? "none" : "some")
                    .append(">" + escape(fault) + " " + counts[0] + "/" + counts[1] + "</span>"));
            gaps.forEach(gap -> html.append("<span class=none>" + escape(gap) + "</span>"));
            return html.toString();
        }
    }

    private CoveragePage(Report report) {
        for (StepReport step : report.steps()) {
            step.step().lines().stream().map(this::lineOf).distinct().forEach(line -> line.add(step));
            if (step.step().lines().isEmpty()) {
                ofLibraries.add(step);
            }
        }
        for (Omitted omitted : report.omittedSteps()) {
            String gap = "omitted steps " + SweepSummary.describe(omitted.reason());
            omitted.step().lines().forEach(frame -> lineOf(frame).gaps.add(gap));
        }
        report.unexpiredTimeouts()
                .forEach(timeout -> lineOf(timeout.line())
                        .gaps
                        .add("the timeout of " + Quantities.duration(timeout.nanos()) + " never expired"));
        report.unusedHandlers().forEach(handler -> lineOf(handler).gaps.add("this error handler never ran"));
    }

    private Line lineOf(StackTraceElement frame) {
        String name = frame.getClassName();
        FileName file = new FileName(
                name.substring(0, Math.max(0, name.lastIndexOf('.'))), String.valueOf(frame.getFileName()));
        classes.putIfAbsent(file, name);
        return files.computeIfAbsent(file, any -> new TreeMap<>())
                .computeIfAbsent(frame.getLineNumber(), any -> new Line());
    }

    /** @param progress says how far the sweep has come */
    public static String html(
            String test,
            Verdict verdict,
            SweepSummary summary,
            List<String> progress,
            List<String> notChecked,
            EffectsReport effects,
            SourceFile.Finder sources) {
        Report report = summary.report;
        CoveragePage page = new CoveragePage(report);
        page.body.append(effects.html());
        page.body.append(list(
                "<h2>Sweep</h2>\n",
                progress.isEmpty()
                        ? List.of("The test requests no faults from sim.run, so it has no sweep.")
                        : progress));
        page.body.append(list("<h2>Not checked</h2>\n", notChecked));
        page.body.append(list("<h2>Not covered</h2>\n", summary.gapLines()));
        page.body.append(report.steps().isEmpty() ? "" : LEGEND);
        page.files.forEach((file, lines) -> page.addFile(
                sources.find(Objects.requireNonNull(page.classes.get(file)), file.name())
                        .orElse(new SourceFile(file.name() + " (no source matches its class)", List.of())),
                lines));
        if (!page.ofLibraries.faults.isEmpty()) {
            page.body.append(
                    "<h2>Steps without a caller in your code</h2>\n<p>" + page.ofLibraries.labels() + "</p>\n");
        }
        return render(test, verdict, page.body.toString());
    }

    /** Returns the page of a batch without a sweep. */
    public static String html(String test, Verdict verdict, EffectsReport effects) {
        return render(test, verdict, effects.html());
    }

    private static String render(String test, Verdict verdict, String body) {
        String result = verdict.isPassed ? "passed" : "failed";
        String findings = verdict.findings.stream()
                .map(finding -> "<li><b>" + escape(finding.label) + "</b> <code>" + escape(finding.id.toString())
                        + "</code> " + escape(finding.text)
                        + (finding.remarks.isEmpty() ? "" : " (" + escape(finding.remarks) + ")") + "</li>\n")
                .collect(Collectors.joining());
        String header = "<header id=verdict class=" + result + ">\n<h1>" + escape(test) + " " + result + "</h1>\n<p>"
                + escape(verdict.reason) + "</p>\n" + (findings.isEmpty() ? "" : "<ul>\n" + findings + "</ul>\n")
                + "</header>\n";
        return PAGE.formatted(escape(test), header + body, RowsHtml.style());
    }

    /** Returns a heading, which is HTML, and a list of texts, or an empty string if there are no texts. */
    public static String list(String heading, List<String> items) {
        return items.isEmpty()
                ? ""
                : items.stream()
                        .map(item -> "<li>" + escape(item) + "</li>\n")
                        .collect(Collectors.joining("", heading + "<ul>\n", "</ul>\n"));
    }

    private void addFile(SourceFile source, Map<Integer, Line> marked) {
        body.append("<h2>" + escape(source.path()) + "</h2>\n<table>\n");
        Map<Integer, String> texts = new TreeMap<>();
        marked.keySet().forEach(number -> texts.put(number, ""));
        boolean isHeader = true;
        for (int i = 0; i < source.lines().size(); i++) {
            String text = source.lines().get(i);
            isHeader &= text.isBlank() || text.startsWith("import ") || text.startsWith("package ");
            if (!isHeader) {
                texts.put(i + 1, text);
            }
        }
        texts.forEach((number, text) -> {
            Line line = marked.get(number);
            body.append(line == null ? "<tr>" : "<tr class=marked>")
                    .append("<th>" + number + "<td>" + escape(text))
                    .append(line == null ? "" : "<div>" + line.labels() + "</div>")
                    .append("</tr>\n");
        });
        body.append("</table>\n");
    }
}
