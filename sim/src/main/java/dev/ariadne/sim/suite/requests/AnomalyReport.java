package dev.ariadne.sim.suite.requests;

import dev.ariadne.sim.engine.cause.SideBySide;
import dev.ariadne.sim.observe.WrongData;
import dev.ariadne.sim.story.Page;
import dev.ariadne.sim.suite.requests.Anomaly.Participant;
import dev.ariadne.sim.suite.requests.Anomaly.Statement;
import dev.ariadne.sim.text.Abbreviation;
import dev.ariadne.sim.text.Quantities;
import dev.ariadne.sim.text.Secrets;
import dev.ariadne.sim.text.SqlTables;
import dev.ariadne.sim.text.SqlText;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Renders an anomaly: its requests, its rows, its two conflicting statements, and all statements side by side. */
public final class AnomalyReport {
    private static final int REQUEST_LENGTH_MAX = 200;
    private static final int SQL_LENGTH_MAX = 130;

    /** The conflicting statements have this many of the service's methods, and the table has the innermost one. */
    private static final int FRAMES_MAX = 3;

    /** The table of a request with more statements omits those that cannot have caused the wrong rows, and then other statements. */
    private static final int STATEMENTS_MAX = 12;

    private final Anomaly anomaly;
    private final Optional<Conflict> conflict;
    private final Predicate<StackTraceElement> isOfProject;
    private final WrongData data;
    private final List<String> requests = new ArrayList<>();
    private final SideBySide table;
    private final List<String> remarks = new ArrayList<>();

    /**
     * @param isOfProject returns whether a frame belongs to the project's main code
     * @param symptoms has a sentence for each further anomaly with the same probable cause
     */
    public AnomalyReport(Anomaly anomaly, Predicate<StackTraceElement> isOfProject, List<String> symptoms) {
        this.anomaly = anomaly;
        this.isOfProject = isOfProject;
        conflict = anomaly.conflict();
        data = anomaly.mismatch().difference().data();
        List<SideBySide.Step> steps = new ArrayList<>();
        long start = allStatements().mapToLong(Statement::nanos).min().orElse(0);
        String second = anomaly.subject().isRace() ? "B" : "B, the retry";
        for (Participant participant : anomaly.participants()) {
            boolean isLeft = requests.isEmpty();
            requests.add((isLeft ? "A" : second) + ": " + oneLine(participant.request()) + " "
                    + oneLine(participant.result()));
            for (Statement statement : shownOf(participant.statements())) {
                steps.add(new SideBySide.Step(
                        statement.nanos() - start,
                        isLeft,
                        cellOf(statement),
                        methodsOf(statement).findFirst().orElse(""),
                        isInConflict(statement)));
            }
        }
        steps.sort(Comparator.comparingLong(SideBySide.Step::time));
        table = new SideBySide("A", requests.size() > 1 ? second : "no retry, because A has succeeded", steps);
        long omitted = allStatements().count() - steps.size();
        if (omitted > 0) {
            remarks.add("The table omits " + Quantities.count(omitted, "statement") + ".");
        }
        remarks.addAll(anomaly.remarks());
        remarks.addAll(symptoms);
    }

    /** Returns the lines that follow the headline. */
    public List<String> lines() {
        return Stream.of(
                        requests,
                        data.detail().lines().toList(),
                        conflict.map(this::linesOf).orElse(List.of()),
                        List.of(""),
                        table.lines(),
                        remarks)
                .flatMap(List::stream)
                .toList();
    }

    /** Returns the same content as {@link #lines}, with all differing rows and all their values. */
    public String html() {
        return paragraphs(requests)
                + Page.wrongData(data.parts())
                + conflict.map(this::htmlOf).orElse("")
                + Page.table(table)
                + paragraphs(remarks);
    }

    private static String paragraphs(List<String> lines) {
        return lines.stream().map(line -> "<p>" + Page.escape(line) + "</p>\n").collect(Collectors.joining());
    }

    private List<String> linesOf(Conflict shown) {
        List<String> lines = new ArrayList<>(List.of(summaryOf(shown)));
        for (Statement statement : List.of(shown.first(), shown.second())) {
            lines.add("  " + ownerOf(statement) + ": " + sqlOf(statement));
            methodsOf(statement).forEach(method -> lines.add("       at " + method));
        }
        return lines;
    }

    private String htmlOf(Conflict shown) {
        return Stream.of(shown.first(), shown.second())
                .map(statement -> "<p><b>" + ownerOf(statement) + ":</b> <samp>" + Page.escape(sqlOf(statement))
                        + "</samp><span class=\"source\">"
                        + Page.escape(methodsOf(statement).collect(Collectors.joining("\n"))) + "</span></p>\n")
                .collect(Collectors.joining(
                        "", "<div class=\"conflict\">\n" + paragraphs(List.of(summaryOf(shown))), "</div>\n"));
    }

    private String summaryOf(Conflict shown) {
        String first = ownerOf(shown.first());
        String second = ownerOf(shown.second());
        return "Conflict on " + shown.table() + ": "
                + switch (shown.kind()) {
                    case STALE_WRITE -> second + " writes after a query that has missed the write of " + first + ".";
                    case STALE_READ -> "the query of " + first + " misses the write of " + second + ".";
                };
    }

    private String ownerOf(Statement statement) {
        return anomaly.participants().get(0).statements().contains(statement) ? "A" : "B";
    }

    private boolean isInConflict(Statement statement) {
        return conflict.filter(
                        each -> each.first().equals(statement) || each.second().equals(statement))
                .isPresent();
    }

    private Stream<Statement> allStatements() {
        return anomaly.participants().stream().flatMap(participant -> participant.statements().stream());
    }

    private static String sqlOf(Statement statement) {
        return SqlText.shorten(statement.sql(), SQL_LENGTH_MAX);
    }

    private static String cellOf(Statement statement) {
        List<String> lines = new ArrayList<>(List.of(sqlOf(statement)));
        if (!statement.error().isEmpty()) {
            lines.add("THROWS " + oneLine(statement.error()));
        } else if (statement.fault() != Anomaly.Fault.RESET) {
            statement.changedRows().ifPresent(rows -> lines.add("changes " + Quantities.count(rows, "row")));
        }
        if (statement.inBackground()) {
            lines.add("on another thread");
        }
        if (statement.fails()) {
            lines.add(statement.fault().label);
        }
        return String.join("\n", lines);
    }

    private Set<Statement> shownOf(List<Statement> all) {
        if (all.size() <= STATEMENTS_MAX) {
            return new LinkedHashSet<>(all);
        }
        Set<String> written = allStatements()
                .flatMap(statement -> SqlTables.writtenBy(statement.sql()).stream())
                .collect(Collectors.toSet());
        Set<Statement> shown = new LinkedHashSet<>();
        List<Statement> further = new ArrayList<>();
        String previous = "";
        for (Statement statement : all) {
            boolean isRepetition = statement.sql().equals(previous);
            if (statement.fails() || isInConflict(statement) || (!isRepetition && isSuspect(statement))) {
                shown.add(statement);
                previous = statement.sql();
            } else if (!isRepetition && (statement.writes() || mentionsAny(statement, written))) {
                further.add(statement);
                previous = statement.sql();
            }
        }
        further.stream()
                .sorted(Comparator.comparing(statement -> !statement.writes()))
                .limit(Math.max(0, STATEMENTS_MAX - shown.size()))
                .forEach(shown::add);
        return shown;
    }

    /** A write that finds no row has often lost a race, even if the wrong value is in another table. */
    private boolean isSuspect(Statement statement) {
        return statement.commits()
                || statement.sql().equals("rollback")
                || !statement.error().isEmpty()
                || (statement.writes() && !statement.hasEffect())
                || mentionsAny(statement, anomaly.tables());
    }

    private static boolean mentionsAny(Statement statement, Collection<String> tables) {
        return tables.stream().anyMatch(table -> SqlTables.mentions(statement.sql(), table));
    }

    private static String oneLine(String text) {
        Secrets.learn(text); // a request without a socket can leave its credentials in the rows
        return Abbreviation.start(Abbreviation.oneLine(text), REQUEST_LENGTH_MAX);
    }

    private Stream<String> methodsOf(Statement statement) {
        return ServiceFrames.of(
                        statement.stack(),
                        isOfProject.and(frame -> !frame.getClassName().startsWith("dev.ariadne.")))
                .stream()
                .map(ServiceFrames::describe)
                .distinct()
                .limit(FRAMES_MAX);
    }
}
