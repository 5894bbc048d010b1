package dev.ariadne.sim.suite.summary;

import com.google.common.html.HtmlEscapers;
import com.google.common.net.UrlEscapers;
import dev.ariadne.sim.engine.settings.BuildTool;
import dev.ariadne.sim.story.RowsHtml;
import dev.ariadne.sim.suite.summary.Summary.Entry;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Collectors;

/** Renders a {@link Summary} as an HTML page. */
final class SummaryPage {
    private static final String PAGE = """
            <!doctype html>
            <html lang="en">
            <meta charset="utf-8">
            <meta name="viewport" content="width=device-width, initial-scale=1">
            <title>Ariadne: summary of the tests</title>
            <style>
            :root { color-scheme: light dark; }
            body { font: 16px/1.5 system-ui, sans-serif; max-width: 60rem; margin: 0 auto; padding: 1rem; overflow-wrap: anywhere; }
            h2 { font-size: 1.1rem; margin-top: 2rem; padding-bottom: .3rem; border-bottom: 1px solid #8886; }
            li { margin-bottom: 1rem; }
            samp, code { display: block; margin-top: .3rem; font-size: .85rem; }
            code { padding: .4rem .6rem; border-radius: .3rem; background: #8882; user-select: all; }
            </style>
            <h1>Summary of the tests</h1>
            %s
            </html>
            """;

    private static final String STYLE_OF_REQUESTS = """
            :root { --bad: light-dark(#c62828, #ff7b72); --accent: light-dark(#1f5fbf, #7fb2ff); --rule: #8886; --soft: #888; }
            table { border-collapse: collapse; text-align: left; }
            table code { display: inline; padding: 0; background: none; user-select: auto; }
            pre { overflow-x: auto; font-size: .8rem; }
            """;

    private final Path folder;
    private final StringBuilder body = new StringBuilder();

    private SummaryPage(Path folder) {
        this.folder = folder;
    }

    /** @param folder the page's folder, to which its links are relative */
    static String of(Summary summary, Path folder) {
        SummaryPage page = new SummaryPage(folder);
        page.body.append("<p>" + escape(summary.counts()) + "</p>\n");
        summary.gaps().ifPresent(sentences -> page.body.append("<p>" + escape(sentences) + "</p>\n"));
        summary.ranked()
                .forEach((outcome, group) -> page.section(
                        outcome.heading, group.stream().map(page::item).toList()));
        page.section(
                Summary.STALE_HEADING,
                summary.stale.stream()
                        .map(entry -> "<b>" + escape(entry.category() + " " + entry.test()) + "</b><br>"
                                + escape(entry.reason()))
                        .toList());
        page.section(
                Summary.DIFFERENCES_HEADING,
                summary.differences().stream().map(SummaryPage::escape).toList());
        page.section(
                "Accepted in " + AcceptedTests.FILE,
                summary.accepted().stream().map(page::item).toList());
        if (summary.advice.isPresent()) {
            page.advice(summary.advice);
        }
        if (summary.requests.isPresent()) {
            page.requests(summary.requests);
        }
        return PAGE.formatted(page.body);
    }

    private void advice(AdviceSummary advice) {
        body.append("<h2>" + AdviceSummary.HEADING + "</h2>\n");
        advice.sentences(Integer.MAX_VALUE).forEach(sentence -> body.append("<p>" + escape(sentence) + "</p>\n"));
        body.append("<ol>\n");
        for (Advice.Finding finding : advice.findings) {
            body.append("<li><b>" + escape(finding.cause()) + "</b><br>" + escape(AdviceSummary.example(finding))
                    + "<samp>" + escape(finding.message()) + "</samp><code>" + escape(finding.replay())
                    + "</code></li>\n");
        }
        body.append("</ol>\n");
    }

    private void requests(RequestSummary requests) {
        body.append("<style>\n" + RowsHtml.style() + STYLE_OF_REQUESTS + "</style>\n");
        section(
                "Findings of write requests",
                requests.findings().stream()
                        .map(finding -> "<details id=\"" + finding.id() + "\"" + (finding.isQuestion() ? "" : " open")
                                + "><summary><b>" + escape(finding.headline()) + "</b></summary>\n" + finding.html()
                                + "<p>" + escape(finding.origin()) + "</p>Replay<code>" + escape(finding.replay())
                                + "</code>Verify<code>" + escape(finding.verify()) + "</code></details>")
                        .toList());
        body.append("<h2>Write endpoints</h2>\n<pre>" + escape(requests.coverage()) + "</pre>\n");
    }

    private void section(String heading, List<String> items) {
        if (!items.isEmpty()) {
            body.append("<h2>" + heading + "</h2>\n<ol>\n");
            items.forEach(item -> body.append("<li>" + item + "</li>\n"));
            body.append("</ol>\n");
        }
    }

    private String item(Entry entry) {
        TestResult result = entry.result();
        String name = "<b>" + escape(entry.title()) + "</b>";
        if (!result.page().isEmpty()) {
            String link = BuildTool.withSlashes(folder.relativize(Path.of(result.page())));
            name = "<a href=\"" + escape(UrlEscapers.urlFragmentEscaper().escape(link)) + "\">" + name + "</a>";
        }
        return name + entry.frequency() + "<br>" + escape(result.reason())
                + (result.message().isEmpty() ? "" : "<samp>" + escape(result.message()) + "</samp>")
                + (result.replay().isEmpty() ? "" : "<code>" + escape(result.replay()) + "</code>")
                + result.otherCauses().stream()
                        .map(other -> "Another cause: " + escape(other.reason()) + "<code>" + escape(other.replay())
                                + "</code>")
                        .collect(Collectors.joining());
    }

    private static String escape(String text) {
        return HtmlEscapers.htmlEscaper().escape(text);
    }
}
