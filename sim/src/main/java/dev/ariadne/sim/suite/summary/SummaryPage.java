package dev.ariadne.sim.suite.summary;

import static dev.ariadne.sim.story.Page.escape;

import com.google.common.net.UrlEscapers;
import dev.ariadne.sim.engine.finding.AcceptedFile;
import dev.ariadne.sim.engine.report.CoveragePage;
import dev.ariadne.sim.engine.settings.BuildTool;
import dev.ariadne.sim.story.RowsHtml;
import dev.ariadne.sim.suite.summary.Summary.Entry;
import dev.ariadne.sim.text.Quantities;
import java.nio.file.Path;
import java.util.List;

/** Renders a {@link Summary} as an HTML page. */
final class SummaryPage {
    private static final String PAGE = """
            <!doctype html>
            <html lang="en">
            <meta charset="utf-8">
            <meta name="viewport" content="width=device-width, initial-scale=1">
            <title>Ariadne: %s</title>
            <style>
            :root { color-scheme: light dark; --bad: light-dark(#c62828, #ff7b72); --accent: light-dark(#1f5fbf, #7fb2ff); --rule: #8886; --soft: #888; }
            body { font: 16px/1.5 system-ui, sans-serif; max-width: 60rem; margin: 0 auto; padding: 1rem; overflow-wrap: anywhere; }
            h2 { font-size: 1.1rem; margin-top: 2rem; padding-bottom: .3rem; border-bottom: 1px solid #8886; }
            li { margin-bottom: .5rem; }
            details { margin-bottom: 1.5rem; }
            code { display: block; margin-top: .3rem; font-size: .85rem; padding: .4rem .6rem; border-radius: .3rem; background: #8882; user-select: all; }
            %s
            table { border-collapse: collapse; text-align: left; }
            table code { display: inline; padding: 0; background: none; user-select: auto; }
            </style>
            <h1>%s</h1>
            %s
            </html>
            """;

    private final Summary summary;
    private final Path folder;
    private final StringBuilder body = new StringBuilder();

    private SummaryPage(Summary summary, Path folder) {
        this.summary = summary;
        this.folder = folder;
    }

    /** @param folder the page's folder, to which its links are relative */
    static String of(Summary summary, Path folder) {
        SummaryPage page = new SummaryPage(summary, folder);
        summary.totals().forEach(page::addParagraph);
        page.addContents();
        page.addFindings("Findings", summary.findings);
        page.addList("Checked", summary.checkedEndpoints());
        page.addList("Not checked", summary.notCheckedItems(Integer.MAX_VALUE));
        page.addRequests();
        page.addList(Summary.STALE_HEADING, summary.stale());
        page.addFindings("Accepted in " + AcceptedFile.NAME, summary.accepted);
        return PAGE.formatted(page.title(), RowsHtml.style(), page.title(), page.body);
    }

    private String title() {
        if (!summary.findings.isEmpty()) {
            return Quantities.count(summary.findings.size(), "finding");
        }
        return summary.lack().isEmpty() ? "No findings" : "No findings, because nothing was checked";
    }

    /** Lists the headlines, so that the first screen shows all findings. */
    private void addContents() {
        if (summary.findings.size() > 1) {
            body.append("<ol>\n");
            summary.findings.forEach(entry -> body.append(
                    "<li><a href=\"#" + anchorOf(entry) + "\">" + escape(summary.headlineOf(entry)) + "</a></li>\n"));
            body.append("</ol>\n");
        }
    }

    private String anchorOf(Entry entry) {
        return summary.findings.contains(entry)
                ? "finding-" + (summary.findings.indexOf(entry) + 1)
                : "accepted-" + (summary.accepted.indexOf(entry) + 1);
    }

    private void addRequests() {
        List<String> items = summary.requestItems();
        if (!items.isEmpty()) {
            String heading = "<summary>Each write request of the tests (" + items.size() + ")</summary>\n";
            body.append("<details>" + CoveragePage.list(heading, items) + "</details>\n");
        }
    }

    private void addParagraph(String text) {
        body.append("<p>" + escape(text) + "</p>\n");
    }

    private void addList(String heading, List<String> items) {
        body.append(CoveragePage.list("<h2>" + heading + "</h2>\n", items));
    }

    private void addFindings(String heading, List<Entry> entries) {
        if (!entries.isEmpty()) {
            body.append("<h2>" + heading + "</h2>\n");
            entries.forEach(this::addFinding);
        }
    }

    private void addFinding(Entry entry) {
        SuiteFinding finding = entry.finding();
        body.append("<details open id=\"" + anchorOf(entry) + "\"><summary><b>" + escape(summary.headlineOf(entry))
                + "</b></summary>\n" + finding.html());
        if (finding.html().isEmpty()) {
            finding.details().forEach(this::addParagraph);
        }
        addParagraph(finding.origin());
        String page = finding.reproduction().page();
        if (!page.isEmpty()) {
            String link = BuildTool.withSlashes(folder.relativize(Path.of(page)));
            body.append("<p><a href=\""
                    + escape(UrlEscapers.urlFragmentEscaper().escape(link)) + "\">The failing run</a></p>\n");
        }
        finding.commands().forEach((label, command) -> body.append(label + "<code>" + escape(command) + "</code>\n"));
        body.append("</details>\n");
    }
}
