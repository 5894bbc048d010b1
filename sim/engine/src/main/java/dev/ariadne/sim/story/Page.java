package dev.ariadne.sim.story;

import com.google.common.collect.ImmutableMap;
import com.google.common.collect.Streams;
import com.google.common.html.HtmlEscapers;
import dev.ariadne.sim.engine.cause.Cause;
import dev.ariadne.sim.engine.cause.DisputedValues;
import dev.ariadne.sim.engine.cause.Section;
import dev.ariadne.sim.engine.cause.SideBySide;
import dev.ariadne.sim.engine.cause.SourceFile;
import dev.ariadne.sim.observe.Contradiction;
import dev.ariadne.sim.observe.ThreadState;
import dev.ariadne.sim.observe.WrongData;
import dev.ariadne.sim.story.TimelineEntry.EventKey;
import dev.ariadne.sim.story.TimelineEntry.OfActivity;
import dev.ariadne.sim.text.Abbreviation;
import dev.ariadne.sim.text.Quantities;
import dev.ariadne.sim.text.Secrets;
import dev.ariadne.sim.world.Activity;
import dev.ariadne.sim.world.Chronicle;
import dev.ariadne.sim.world.Event;
import dev.ariadne.sim.world.EventKind;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Base64;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import java.util.zip.GZIPOutputStream;
import org.jspecify.annotations.Nullable;

/**
 * Renders a run as a self-contained HTML file. The page has the failure, its evidence and its cause at the top, and a lane for each process or
 * client. The same run always gives the same bytes.
 */
public final class Page {
    private static final Pattern CONDITIONAL = Pattern.compile("(?m)^<!--(\\w+)-->(.*\\n)");

    private static final String OTHER_FAILED = "The run failed";

    /** Longer data is compressed. Shorter data stays readable, so that text tools can search the file. */
    private static final int PLAIN_CHARS_MAX = 500_000;

    private final String title;
    private final String promise;
    private final Chronicle run;
    private @Nullable Comparison comparison;
    private String replay = "";
    private String perfettoFile = "";
    private @Nullable Function<Activity, String> stopAt;
    private String stopAtFailure = "";
    private SourceFile.Finder sources = (className, fileName) -> Optional.empty();
    private List<StackTraceElement> failureStack = List.of();
    private String history = "";
    private String inevitability = "";
    private List<Section> evidence = List.of();
    private List<String> notes = List.of();
    private Optional<Cause> cause = Optional.empty();

    private record Comparison(String name, String nameOfOther, Chronicle other) {}

    /**
     * Creates the page of one run.
     *
     * @param title says what failed
     * @param promise a line below the title, such as the violated invariant; may be empty
     */
    public Page(String title, String promise, Chronicle run) {
        this.title = title;
        this.promise = promise;
        this.run = run;
    }

    /**
     * Shows another run below the first, on the same time axis, and marks the first event in which they differ. If a run with machines has
     * failed, the other run is collapsed at first. A later call replaces the other run.
     */
    public void beside(String name, String nameOfOther, Chronicle other) {
        comparison = new Comparison(name, nameOfOther, other);
    }

    /** Shows the command that replays the run. */
    public void withReplay(String command) {
        replay = command;
    }

    /** Shows the commands that stop a debugger at each key activity, and at the failure. */
    public void withDebugCommands(Function<Activity, String> atActivity, String atFailure) {
        stopAt = atActivity;
        stopAtFailure = atFailure;
    }

    /**
     * Shows the source text around each line that the page names.
     *
     * @param stack the frames of the failure, which supply the classes of the files that no activity mentions
     */
    public void withSources(SourceFile.Finder finder, List<StackTraceElement> stack) {
        sources = finder;
        failureStack = List.copyOf(stack);
    }

    /** Links to the run's {@link PerfettoTrace}, which is in the same folder as the page. */
    public void withPerfettoFile(String name) {
        perfettoFile = name;
    }

    /** Embeds a page about the clients' history, which a button opens. */
    public void withHistory(String html) {
        history = html;
    }

    /** Shows the run's first notes below the title. */
    public void withNotes(List<String> all) {
        notes = all.stream().limit(5).toList();
    }

    /** Shows the sections and the cause of the report. Their activities become the key events. */
    public void withFindings(List<Section> sections, Optional<Cause> confirmed) {
        evidence = List.copyOf(sections);
        cause = confirmed;
    }

    /** Shows when the failure became inevitable. */
    public void withInevitability(InevitabilityPlot plot) {
        inevitability = plot.html();
    }

    /** Returns the contents of the file. */
    public String html() {
        String header = header();
        StringBuilder out = new StringBuilder();
        out.append("<!doctype html>\n<html lang=\"en\">\n<head>\n<meta charset=\"utf-8\">\n");
        out.append("<meta name=\"viewport\" content=\"width=device-width,initial-scale=1\">\n");
        out.append("<title>").append(escape(title)).append("</title>\n<style>\n");
        out.append(resource("page.css"))
                .append(resource("logs.css"))
                .append(RowsHtml.style())
                .append("</style>\n</head>\n<body>\n");
        out.append(header).append(body()).append(data(header));
        out.append(history.isEmpty() ? "" : element("checked", JsonText.of(Secrets.maskLearned(history))));
        out.append("<script type=\"text/plain\" id=\"program\">\n'use strict';\n");
        Stream.of("axis.js", "sources.js", "logs.js", "replication.js", "page.js")
                .forEach(name -> out.append(resource(name)));
        out.append("</script>\n<script>\n").append(resource("start.js"));
        return out.append("</script>\n</body>\n</html>\n").toString();
    }

    private String header() {
        StringBuilder out = new StringBuilder("<header>\n<h1>" + escape(title) + "</h1>\n");
        out.append(promise.isEmpty() ? "" : paragraph("soft", promise));
        Optional<WrongData> wrong = DisputedValues.wrongData(run);
        wrong.ifPresent(data -> out.append(wrongData(data.parts())));
        out.append("<div id=\"top\"><div id=\"findings\">\n");
        if (wrong.isEmpty()) {
            run.violation().ifPresent(end -> out.append(broken(violation(end))));
        }
        evidence.forEach(section -> out.append(section(section)));
        cause.ifPresent(confirmed -> out.append(cause(confirmed)));
        notes.forEach(note -> out.append(paragraph("remark", note)));
        out.append("</div><section id=\"excerpts\" aria-label=\"Source\" hidden></section></div>\n");
        if (!replay.isEmpty()) {
            out.append("<div id=\"replay\" class=\"command\"><b>Replay</b><code>" + escape(replay) + "</code></div>\n");
        }
        return out.append(inevitability).append("</header>\n").toString();
    }

    private static String json(String id, Object value) {
        return element(id, JsonText.masked(value));
    }

    private static String element(String id, String text) {
        boolean isPlain = text.length() <= PLAIN_CHARS_MAX;
        return "<script type=\"application/" + (isPlain ? "json" : "gzip") + "\" id=\"" + id + "\">"
                + (isPlain ? text : compress(text)) + "</script>\n";
    }

    private static String compress(String text) {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        try (GZIPOutputStream out = new GZIPOutputStream(bytes)) {
            out.write(text.getBytes(StandardCharsets.UTF_8));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return Base64.getEncoder().encodeToString(bytes.toByteArray());
    }

    /** The indented lines of the checker's message are a chart of characters, so they must not wrap. */
    private String broken(String message) {
        return run.attachments(Contradiction.class).isEmpty()
                ? paragraph("broken", message)
                : paragraph("broken chart", message).replaceAll("(?m)^  [^<\\n]*", "<span>$0</span>");
    }

    private String violation(Event end) {
        String detail = end.failedCheck().detail().strip();
        String text = hasPrograms() ? detail : Quantities.millis(end.time()) + " ms  " + end.text();
        return String.join("\n", Abbreviation.of(text));
    }

    /** Renders differing rows. This method and {@link #table} also serve other pages, which need {@link RowsHtml#style}. */
    public static String wrongData(WrongData.Parts parts) {
        return paragraph("broken", String.join("\n", Abbreviation.of(String.join("\n", parts.introduction()))))
                + (parts.rows().isEmpty() ? "" : RowsHtml.comparison(parts.rows()))
                + (parts.remarks().isEmpty() ? "" : paragraph("detail", String.join("\n", parts.remarks())));
    }

    /** The evidence is collapsed if the page has a cause, so that the timeline stays on the first screen. */
    private String section(Section section) {
        if (section.heading().isEmpty()) {
            return paragraph("detail", String.join("\n", section.lines()));
        }
        StringBuilder out = new StringBuilder("<details class=\"evidence\"" + (cause.isEmpty() ? " open" : "") + ">");
        out.append("<summary>" + escape(section.heading().replaceFirst(":$", "")) + "</summary>\n");
        section.prose().forEach(line -> out.append(paragraph("line", line)));
        SideBySide table = section.table();
        return out.append(table == null ? "" : table(table))
                .append("</details>\n")
                .toString();
    }

    private static String cause(Cause cause) {
        StringBuilder out = new StringBuilder("<section id=\"cause\"><h2>Likely cause</h2>\n");
        out.append(paragraph("summary", cause.summary()));
        cause.details().forEach(detail -> out.append(paragraph("detail", detail)));
        SideBySide table = cause.table();
        return out.append(table == null ? "" : table(table))
                .append("</section>\n")
                .toString();
    }

    public static String table(SideBySide table) {
        StringBuilder out = new StringBuilder("<table class=\"sides\">\n<tr><th>Time</th>");
        out.append("<th>" + escape(table.left()) + "</th><th>" + escape(table.right()) + "</th></tr>\n");
        for (SideBySide.Step step : table.steps()) {
            String cell = (step.isMarked() ? "<td class=\"conflict\"><b>" + SideBySide.MARK + "</b>\n" : "<td>")
                    + escape(step.text()) + "<span class=\"source\">" + escape(step.source()) + "</span></td>";
            out.append("<tr><td>" + step.timeText() + "</td>");
            out.append(step.isLeft() ? cell + "<td></td>" : "<td></td>" + cell).append("</tr>\n");
        }
        return out.append("</table>\n").toString();
    }

    private static String paragraph(String style, String text) {
        return "<p class=\"" + style + "\">" + escape(text) + "</p>\n";
    }

    private boolean hasPrograms() {
        return !run.activities().isEmpty();
    }

    /** Returns the template without the lines that this page does not need. Such a line begins with a comment that names its condition. */
    private String body() {
        boolean hasRoles = run.events().stream().anyMatch(event -> event.is(EventKind.ROLE));
        Map<String, Boolean> conditions = ImmutableMap.of(
                "failed",
                run.violation().isPresent(),
                "passed",
                run.violation().isEmpty(),
                "raft",
                hasRoles,
                "programs",
                hasPrograms(),
                "events",
                !hasPrograms(),
                "history",
                !history.isEmpty(),
                "compared",
                comparison != null,
                "partial",
                run.activities().size() > Timeline.ENTRIES_MAX);
        return CONDITIONAL
                .matcher(resource("page.html"))
                .replaceAll(line -> conditions.getOrDefault(line.group(1), false) ? "$2" : "");
    }

    /** Returns the script elements with the data. The other run has its own element, which the page parses only when it shows that run. */
    private String data(String header) {
        DifferingEntries divergence =
                comparison == null ? DifferingEntries.NONE : DifferingEntries.of(run, comparison.other);
        Timeline all = Timeline.of(run, Section.keyActivities(evidence, cause), title, divergence.first());
        Optional<ContradictionSteps> contradiction = ContradictionSteps.of(run);
        Timeline timeline = run.violation().isPresent()
                ? contradiction.map(steps -> steps.addTo(all)).orElse(all)
                : all.withStepsOfPassingRun();
        RunData columns = new RunData(run, timeline);
        List<Timeline> timelines = new ArrayList<>(List.of(timeline));
        Map<String, Object> data = new LinkedHashMap<>();
        String otherElement = "";
        if (comparison != null) {
            Chronicle other = comparison.other;
            Timeline second = other.activities().isEmpty()
                    ? Timeline.of(other, List.of(), OTHER_FAILED, null)
                    : ProgramTimeline.around(other, divergence.second(), OTHER_FAILED);
            timelines.add(second);
            otherElement = json("other", new RunData(other, second).json(divergence.second()));
            data.put("titles", List.of(comparison.name, comparison.nameOfOther));
            data.put("isOtherPartial", other.activities().size() > ProgramTimeline.COMPARED_MAX);
        }
        data.put("run", columns.json(divergence.first()));
        data.put("debug", debugCommands(timeline, columns));
        data.put("sources", excerpts(header, timelines).json());
        data.put(
                "omittedSteps",
                run.violation().isPresent()
                        ? 0
                        : all.mainEntries().size() - timeline.steps().size());
        data.put(
                "impossible",
                columns.index(contradiction.map(ContradictionSteps::impossible).orElse(null)));
        data.put("perfetto", perfettoFile);
        return json("data", data) + otherElement;
    }

    /** Returns the commands by the positions of their entries. */
    private Map<Integer, String> debugCommands(Timeline timeline, RunData columns) {
        Map<Integer, String> commands = new LinkedHashMap<>();
        if (stopAt != null) {
            for (TimelineEntry entry : timeline.entries()) {
                if (entry instanceof OfActivity step && timeline.steps().containsKey(step.key())) {
                    commands.put(columns.index(step.key()), stopAt.apply(step.activity()));
                }
            }
            run.violation().ifPresent(end -> commands.put(columns.index(new EventKey(end.number())), stopAtFailure));
        }
        return commands;
    }

    /** The number of excerpts is limited, so the header and the key entries come first. */
    private SourceExcerpts excerpts(String header, List<Timeline> timelines) {
        SourceExcerpts excerpts = new SourceExcerpts(sources);
        Stream<Chronicle> runs = comparison == null ? Stream.of(run) : Stream.of(run, comparison.other);
        Stream<StackTraceElement> frames = runs.flatMap(one -> one.activities().stream())
                .map(Activity::origin)
                .flatMap(origin -> Streams.concat(
                        origin.frames().stream(), Stream.ofNullable(origin.library()), origin.callers().stream()));
        Stream<StackTraceElement> ofThreads =
                run.attachments(ThreadState.class).stream().flatMap(thread -> thread.stack().stream());
        Streams.concat(failureStack.stream(), ofThreads, frames).distinct().forEach(excerpts::addFrame);
        excerpts.addPlacesOf(header);
        Timeline first = timelines.get(0);
        Stream.concat(
                        first.entries().stream().filter(entry -> first.steps().containsKey(entry.key())),
                        timelines.stream().flatMap(timeline -> timeline.entries().stream()))
                .flatMap(entry -> Stream.of(entry.source(), entry.text()))
                .distinct()
                .forEach(excerpts::addPlacesOf);
        return excerpts;
    }

    /** Returns a text as HTML, without its {@link Secrets}. */
    public static String escape(String text) {
        return HtmlEscapers.htmlEscaper().escape(Secrets.mask(text));
    }

    static String resource(String name) {
        try (InputStream in = Objects.requireNonNull(Page.class.getResourceAsStream(name), name)) {
            return new String(in.readAllBytes(), StandardCharsets.UTF_8);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
