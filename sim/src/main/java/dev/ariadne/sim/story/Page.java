package dev.ariadne.sim.story;

import com.google.common.collect.ImmutableMap;
import dev.ariadne.sim.world.Chronicle;
import dev.ariadne.sim.world.Event;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Renders a run as a self-contained HTML file. The page has the failure and its likely cause at the top, and a lane for each process or
 * client. The same run always gives the same bytes.
 */
public final class Page {
    private static final Pattern CONDITIONAL = Pattern.compile("(?m)^<!--(\\w+)-->(.*\\n)");

    private final String title;
    private final String promise;
    private final List<Chronicle> runs = new ArrayList<>();
    private final List<String> titles = new ArrayList<>();
    private String history = "";
    private String inevitability = "";
    private List<String> warnings = List.of();
    private @Nullable List<Cause> knownCauses;

    /**
     * Creates the page of one run.
     *
     * @param title says what failed
     * @param promise a line below the title, such as the violated invariant; may be empty
     */
    public Page(String title, String promise, Chronicle run) {
        this.title = title;
        this.promise = promise;
        runs.add(run);
        titles.add("");
    }

    /** Adds another run below the first, and marks the first event in which they differ. */
    public void beside(String name, String nameOfOther, Chronicle other) {
        runs.add(other);
        titles.set(0, name);
        titles.add(nameOfOther);
    }

    /** Embeds a page about the clients' history, which a button opens. */
    public void withHistory(String html) {
        history = html;
    }

    /** Shows the run's warnings below the title. */
    public void withWarnings(List<String> all) {
        warnings = Warnings.ofRun(all);
    }

    /** Shows these causes instead of those that {@link Causes#of(Chronicle)} finds. */
    public void withCauses(List<Cause> found) {
        knownCauses = List.copyOf(found);
    }

    /** Shows when the failure became inevitable. */
    public void withInevitability(InevitabilityPlot plot) {
        inevitability = plot.html();
    }

    /** Returns the contents of the file. */
    public String html() {
        Chronicle run = runs.get(0);
        StringBuilder out = new StringBuilder();
        out.append("<!doctype html>\n<html lang=\"en\">\n<head>\n<meta charset=\"utf-8\">\n");
        out.append("<meta name=\"viewport\" content=\"width=device-width,initial-scale=1\">\n");
        out.append("<title>").append(escape(title)).append("</title>\n<style>\n");
        out.append(resource("page.css")).append("</style>\n</head>\n<body>\n<header>\n");
        out.append("<h1>").append(escape(title)).append("</h1>\n");
        out.append(promise.isEmpty() ? "" : paragraph("soft", promise));
        List<Cause> causes = knownCauses == null ? Causes.of(run) : knownCauses;
        out.append(causes(causes));
        run.violation().ifPresent(end -> out.append(paragraph("broken", violation(end))));
        warnings.forEach(warning -> out.append(paragraph("warning", warning)));
        out.append(inevitability).append("</header>\n").append(body());
        out.append("<script type=\"application/json\" id=\"data\">").append(PageJson.of(data(causes)));
        out.append("</script>\n");
        if (!history.isEmpty()) {
            out.append("<script type=\"application/json\" id=\"checked\">").append(PageJson.of(history));
            out.append("</script>\n");
        }
        out.append("<script>\n").append(resource("page.js")).append("</script>\n</body>\n</html>\n");
        return out.toString();
    }

    private String violation(Event end) {
        String detail = end.text().substring(end.text().indexOf(": ") + 1).strip();
        String text = hasPrograms() ? detail : Sentences.time(end.time()) + " ms  " + end.text();
        return String.join("\n", Abbreviation.of(text));
    }

    private static String causes(List<Cause> causes) {
        if (causes.isEmpty()) {
            return "";
        }
        StringBuilder out = new StringBuilder("<section id=\"cause\"><h2>Likely cause</h2>\n");
        out.append(paragraph("summary", causes.get(0).summary()));
        causes.get(0).details().forEach(detail -> out.append(paragraph("detail", detail)));
        SideBySide table = causes.get(0).table();
        out.append(table == null ? "" : table(table));
        for (Cause other : causes.subList(1, causes.size())) {
            SideBySide switches = other.kind() == Cause.Kind.RACE ? other.table() : null;
            out.append(
                    switches == null
                            ? paragraph("soft", "Also possible: " + other.summary())
                            : paragraph("detail", "Thread switches that led to it:") + table(switches));
        }
        return out.append("</section>\n").toString();
    }

    private static String table(SideBySide table) {
        StringBuilder out = new StringBuilder("<table class=\"sides\">\n<tr><th>Time</th>");
        out.append("<th>" + escape(table.left()) + "</th><th>" + escape(table.right()) + "</th></tr>\n");
        for (SideBySide.Step step : table.steps()) {
            String cell =
                    "<td>" + escape(step.text()) + "<span class=\"source\">" + escape(step.source()) + "</span></td>";
            out.append("<tr><td>" + step.timeText() + "</td>");
            out.append(step.isLeft() ? cell + "<td></td>" : "<td></td>" + cell).append("</tr>\n");
        }
        return out.append("</table>\n").toString();
    }

    private static String paragraph(String style, String text) {
        return "<p class=\"" + style + "\">" + escape(text) + "</p>\n";
    }

    private boolean hasPrograms() {
        return !runs.get(0).activities().isEmpty();
    }

    /** Returns the template without the lines that this page does not need. Such a line begins with a comment that names its condition. */
    private String body() {
        boolean hasRoles =
                runs.get(0).events().stream().anyMatch(event -> event.kind().equals("role"));
        Map<String, Boolean> conditions = ImmutableMap.of(
                "raft", hasRoles, "programs", hasPrograms(), "events", !hasPrograms(), "history", !history.isEmpty());
        return CONDITIONAL
                .matcher(resource("page.html"))
                .replaceAll(line -> conditions.getOrDefault(line.group(1), false) ? "$2" : "");
    }

    private Map<String, Object> data(List<Cause> causes) {
        int difference = runs.size() > 1
                ? firstDifference(runs.get(0).events(), runs.get(1).events())
                : 0;
        List<Object> all = new ArrayList<>();
        all.add(new RunData(runs.get(0), causes, title).json(difference));
        runs.stream().skip(1).forEach(run -> all.add(new RunData(run, List.of(), "The run failed").json(difference)));
        return ImmutableMap.of("titles", titles, "runs", all);
    }

    /** Returns the number of the first event in which two runs differ, or zero if they are the same. */
    static int firstDifference(List<Event> one, List<Event> other) {
        return Arrays.mismatch(one.toArray(), other.toArray()) + 1;
    }

    static String escape(String text) {
        return text.replace("&", "&amp;").replace("<", "&lt;").replace(">", "&gt;");
    }

    private static String resource(String name) {
        try (InputStream in = Objects.requireNonNull(Page.class.getResourceAsStream(name), name)) {
            return new String(in.readAllBytes(), StandardCharsets.UTF_8);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
