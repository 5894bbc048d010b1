package dev.ariadne.sim.story;

import static dev.ariadne.sim.story.Page.escape;

import dev.ariadne.sim.observe.RowChange;
import dev.ariadne.sim.text.Abbreviation;
import dev.ariadne.sim.text.Quantities;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/** Renders rows of data for the failure page and the coverage page. The reader can unfold the further cells of a wide row, and a long value. */
public final class RowsHtml {
    private static final int CELLS_SHOWN = 4;

    /** A longer value is folded. A UUID is shorter. */
    private static final int VALUE_LENGTH_MAX = 40;

    private RowsHtml() {}

    /** Returns the style sheet that the other methods need. */
    public static String style() {
        return Page.resource("rows.css");
    }

    /** Returns a table of the expected and the actual data. It folds no value that differs, because the difference can be anywhere in that value. */
    static String comparison(List<RowChange> rows) {
        StringBuilder html = new StringBuilder("<table class=\"rows\">\n<thead><tr><th>Data</th>");
        html.append("<th>Expected (closest serial order)</th><th>Actual (this run)</th></tr></thead>\n");
        for (RowChange row : rows) {
            html.append("<tr><td><b>" + escape(row.label()) + "</b> " + cells(row.cells()) + "</td>");
            html.append(side("expected", row.before()) + side("actual", row.after()) + "</tr>\n");
        }
        return html.append("</table>\n").toString();
    }

    private static String side(String name, String value) {
        String style = value.length() > VALUE_LENGTH_MAX ? " class=\"long\"" : "";
        return "<td data-side=\"" + name + "\"><code" + style + ">" + escape(value) + "</code></td>";
    }

    /** Returns the first cells of a row, followed by the other cells in a fold. */
    public static String cells(Map<String, String> cells) {
        List<String> all = cells.entrySet().stream()
                .map(cell ->
                        "<div class=\"cell\"><i>" + escape(cell.getKey()) + "=</i>" + value(cell.getValue()) + "</div>")
                .toList();
        return folded(all, CELLS_SHOWN, "more value");
    }

    /** Joins pieces of HTML, and folds those beyond the given number. A single further piece is shown, because a fold would need as much space. */
    public static String folded(List<String> pieces, int shown, String noun) {
        return pieces.size() <= shown + 1
                ? String.join(" ", pieces)
                : String.join(" ", pieces.subList(0, shown))
                        + pieces.stream()
                                .skip(shown)
                                .collect(Collectors.joining(
                                        " ",
                                        " <details class=\"fold\"><summary>"
                                                + Quantities.count(pieces.size() - shown, noun) + "</summary>",
                                        "</details>"));
    }

    public static String value(String text) {
        String whole = "<code>" + escape(text) + "</code>";
        return text.length() <= VALUE_LENGTH_MAX
                ? whole
                : "<details class=\"fold\"><summary><code>" + escape(Abbreviation.start(text, VALUE_LENGTH_MAX, "…"))
                        + "</code></summary>" + whole + "</details>";
    }
}
