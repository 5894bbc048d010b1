package dev.ariadne.sim.suite;

import com.google.common.html.HtmlEscapers;
import com.google.common.net.UrlEscapers;
import dev.ariadne.sim.batch.OutputFolder;
import dev.ariadne.sim.story.Sentences;
import dev.ariadne.sim.suite.Verdict.Kind;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** Ranks the verdicts of a suite, as text and as an HTML page. */
final class Summary {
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
            li { margin-bottom: .8rem; }
            </style>
            <h1>Summary of the tests</h1>
            %s
            </html>
            """;

    /** The parts of a verdict that remain after its test has been reported. */
    private record Entry(String test, Kind kind, long runs, long failedRuns, String reason, String page) {
        String frequency() {
            return kind.compareTo(Kind.FAILED) < 0
                    ? " (" + failedRuns + " of " + Sentences.count(runs, "seed") + ")"
                    : "";
        }
    }

    private final List<Entry> entries = new ArrayList<>();

    void add(Verdict verdict) {
        entries.add(new Entry(
                verdict.test(),
                verdict.kind(),
                verdict.runs(),
                verdict.failedRuns(),
                verdict.reason(),
                verdict.page()));
    }

    /** Prints the summary and writes its files, unless no test was examined. */
    void publish() {
        if (!entries.isEmpty()) {
            OutputFolder folder = new OutputFolder("");
            folder.write("summary.txt", text());
            folder.write("summary.html", html());
            System.out.println(text() + "Page: " + folder.pathOf("summary.html"));
        }
    }

    private String counts() {
        Map<Kind, Long> counts = entries.stream().collect(Collectors.groupingBy(Entry::kind, Collectors.counting()));
        long passed = counts.getOrDefault(Kind.PASSED, 0L);
        long skipped = counts.getOrDefault(Kind.SKIPPED, 0L);
        long notSimulated = counts.getOrDefault(Kind.NOT_SIMULATED, 0L);
        long simulated = entries.size() - skipped - notSimulated;
        return "Ariadne simulated " + simulated + " of " + Sentences.count(entries.size(), "test") + ": " + passed
                + " passed, and " + (simulated - passed) + " failed."
                + (notSimulated == 0 ? "" : " It could not simulate " + notSimulated + ".")
                + (skipped == 0 ? "" : " Disabled or aborted: " + skipped + ".")
                + " Runs: " + entries.stream().mapToLong(Entry::runs).sum() + ".";
    }

    /** Groups the entries that the summary lists. Within a group, the test that fails most often is first. */
    private Map<Kind, List<Entry>> ranked() {
        return entries.stream()
                .filter(entry -> !entry.kind().heading.isEmpty())
                .sorted(Comparator.comparingDouble(entry -> -(double) entry.failedRuns() / entry.runs()))
                .collect(Collectors.groupingBy(Entry::kind, TreeMap::new, Collectors.toList()));
    }

    private String text() {
        StringBuilder text = new StringBuilder(counts() + "\n");
        ranked().forEach((kind, group) -> {
            text.append(kind.heading + "\n");
            group.forEach(
                    entry -> text.append("  " + entry.test() + entry.frequency() + "\n    " + entry.reason() + "\n"));
        });
        return text.toString();
    }

    private String html() {
        StringBuilder body = new StringBuilder("<p>" + counts() + "</p>\n");
        ranked().forEach((kind, group) -> {
            body.append("<h2>" + kind.heading + "</h2>\n<ol>\n");
            for (Entry entry : group) {
                String name = "<b>" + escape(entry.test()) + "</b>";
                String link = UrlEscapers.urlPathSegmentEscaper().escape(entry.test()) + "/" + entry.page();
                body.append(
                        "<li>" + (entry.page().isEmpty() ? name : "<a href=\"" + escape(link) + "\">" + name + "</a>")
                                + entry.frequency() + "<br>" + escape(entry.reason()) + "</li>\n");
            }
            body.append("</ol>\n");
        });
        return PAGE.formatted(body);
    }

    private static String escape(String text) {
        return HtmlEscapers.htmlEscaper().escape(text);
    }
}
