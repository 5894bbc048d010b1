package dev.ariadne.checker.transaction.report;

import com.google.common.html.HtmlEscapers;
import com.google.common.io.Resources;
import dev.ariadne.checker.transaction.model.ConsistencyModel;
import dev.ariadne.checker.transaction.model.Decision;
import dev.ariadne.checker.transaction.model.Occurrence;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URL;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Renders a report as a self-contained HTML page, with the verdict, the models that hold, and the shortest cycle of
 * each anomaly.
 */
final class IsolationPage {
    private final IsolationReport report;
    private final String source;
    private final StringBuilder out = new StringBuilder();

    IsolationPage(IsolationReport report, String source) {
        this.report = report;
        this.source = source;
    }

    /** Returns the start of a page, up to and including its first paragraph, {@code lead}. */
    static String beginning(String source, String facts, String title, String lead) {
        return "<!doctype html>\n<html lang=\"en\">\n<head>\n<meta charset=\"utf-8\">\n"
                + "<meta name=\"viewport\" content=\"width=device-width,initial-scale=1\">\n"
                + "<meta name=\"color-scheme\" content=\"light dark\">\n<title>" + escape(title + " · " + source)
                + "</title>\n<style>\n" + style() + "</style>\n</head>\n<body>\n<header><b>Ariadne</b><span>"
                + escape(source) + "</span><span>" + escape(facts) + "</span></header>\n<h1>" + escape(capital(title))
                + "</h1>\n<p class=\"lead\">" + escape(capital(lead)) + ".</p>\n";
    }

    String html() {
        String facts = report.verdict.history().kind().title() + ", "
                + report.verdict.history().size() + " transactions";
        out.append(beginning(source, facts, title(), report.strongest()));
        remarks(List.of(report.verdict.outcomes().text("transaction")), out);
        remarks(report.verdict.history().remarks(), out);
        models();
        report.shown.forEach(this::anomaly);
        if (report.shown.isEmpty() && report.verdict.decision() == Decision.BROKEN) {
            out.append("<section>").append(escape(report.text().strip())).append("</section>\n");
        }
        return out.append("</body>\n</html>\n").toString();
    }

    /** Appends the remarks on how the history was read. */
    static void remarks(List<String> remarks, StringBuilder out) {
        remarks.forEach(
                remark -> out.append("<p>").append(escape(capital(remark))).append(".</p>\n"));
    }

    private String title() {
        String level = report.verdict.level().title();
        return switch (report.verdict.decision()) {
            case HOLDS -> level;
            case BROKEN -> "not " + level;
            case UNKNOWN -> "unknown whether " + level;
        };
    }

    private static String capital(String text) {
        return Character.toUpperCase(text.charAt(0)) + text.substring(1);
    }

    private void models() {
        out.append("<ul class=\"models\">");
        for (ConsistencyModel model : ConsistencyModel.DECIDED) {
            boolean holds = report.verdict.strongest().stream().anyMatch(strongest -> strongest.implies(model));
            Decision decision = report.verdict.undecided().contains(model) ? Decision.UNKNOWN : Decision.of(holds);
            out.append("<li class=\"")
                    .append(decision)
                    .append(model == report.verdict.level() ? " asked" : "")
                    .append("\">")
                    .append(
                            switch (decision) {
                                case HOLDS -> "✓ ";
                                case BROKEN -> "✗ ";
                                case UNKNOWN -> "? ";
                            })
                    .append(model.title())
                    .append("</li>");
        }
        out.append("</ul>\n");
    }

    private void anomaly(IsolationReport.Summary shown) {
        Occurrence occurrence = shown.occurrence();
        out.append("<section>\n<h2>")
                .append(shown.phenomenon().title())
                .append(" <small>")
                .append(escape(shown.phenomenon().meaning()))
                .append("</small></h2>\n");
        boolean cycle = !occurrence.reasons().isEmpty();
        if (cycle) {
            out.append("<div class=\"cycle\">")
                    .append(CycleDrawing.svg(occurrence.reasons()))
                    .append("<div>");
        }
        Set<@Nullable Object> keys = TransactionText.keys(occurrence);
        out.append("<ul class=\"transactions\">");
        List<Integer> transactions = occurrence.transactions();
        for (int i = 0; i < transactions.size(); i++) {
            out.append("<li><b>")
                    .append(TransactionText.name(i))
                    .append("</b> <small>")
                    .append(escape(report.text.place(transactions.get(i))))
                    .append("</small><code>")
                    .append(escape(String.join("\n", report.text.steps(transactions.get(i), keys)))
                            .replace("\n", "<br>"))
                    .append("</code></li>");
        }
        out.append("</ul>");
        out.append("<ol class=\"reasons\">");
        for (TransactionText.Sentence reason : report.text.sentences(occurrence)) {
            out.append("<li>");
            if (!reason.order().isEmpty()) {
                out.append("<b>").append(escape(reason.order())).append("</b>: ");
            }
            out.append(escape(capital(reason.text()))).append(".</li>");
        }
        out.append(cycle ? "</ol></div></div>\n" : "</ol>\n");
        if (shown.count() > 1) {
            out.append("<p class=\"more\">").append(shown.count() - 1).append(" more of this kind</p>\n");
        }
        out.append("</section>\n");
    }

    static String escape(String text) {
        return HtmlEscapers.htmlEscaper().escape(text);
    }

    private static String style() {
        try {
            URL sheet = Resources.getResource(IsolationPage.class, "isolation.css");
            return Resources.toString(sheet, StandardCharsets.UTF_8);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
