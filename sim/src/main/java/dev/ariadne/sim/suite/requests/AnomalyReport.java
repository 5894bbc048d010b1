package dev.ariadne.sim.suite.requests;

import com.google.common.base.Ascii;
import dev.ariadne.sim.engine.cause.SideBySide;
import dev.ariadne.sim.observe.WrongData;
import dev.ariadne.sim.story.Page;
import dev.ariadne.sim.suite.advice.ProjectCode;
import dev.ariadne.sim.suite.requests.Anomaly.Participant;
import dev.ariadne.sim.suite.requests.Anomaly.Statement;
import dev.ariadne.sim.text.Quantities;
import dev.ariadne.sim.text.Secrets;
import dev.ariadne.sim.text.SqlText;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Renders an anomaly: its requests, its rows, and its statements side by side. */
public final class AnomalyReport {
    private static final int REQUEST_LENGTH_MAX = 200;
    private static final int SQL_LENGTH_MAX = 130;
    private static final int FRAMES_MAX = 2;

    /** Of a request with more statements, the report shows only the commits, the failure, and the statements on the wrong tables. */
    private static final int STATEMENTS_MAX = 12;

    private final WrongData data;
    private final List<String> requests = new ArrayList<>();
    private final SideBySide table;
    private final List<String> remarks = new ArrayList<>();

    /** @param symptoms has a sentence for each further anomaly with the same probable cause */
    public AnomalyReport(Anomaly anomaly, ProjectCode code, List<String> symptoms) {
        data = anomaly.mismatch().difference().data();
        List<SideBySide.Step> steps = new ArrayList<>();
        long start = anomaly.participants().stream()
                .flatMap(participant -> participant.statements().stream())
                .mapToLong(Statement::nanos)
                .min()
                .orElse(0);
        String second = anomaly.subject().kind() == Subject.Kind.FAULT ? "B, the retry" : "B";
        int omitted = 0;
        for (Participant participant : anomaly.participants()) {
            boolean isLeft = requests.isEmpty();
            requests.add((isLeft ? "A" : second) + ": " + oneLine(participant.request()) + " "
                    + oneLine(participant.result()));
            List<Statement> shown = shownOf(participant.statements(), data);
            omitted += participant.statements().size() - shown.size();
            for (Statement statement : shown) {
                String text = SqlText.shorten(statement.sql(), SQL_LENGTH_MAX)
                        + (statement.fails() ? "\nFAILS: connection reset" : "");
                steps.add(new SideBySide.Step(statement.nanos() - start, isLeft, text, sourceOf(statement, code)));
            }
        }
        steps.sort(Comparator.comparingLong(SideBySide.Step::time));
        table = new SideBySide("A", requests.size() > 1 ? second : "no retry, because A has succeeded", steps);
        if (omitted > 0) {
            remarks.add("The table omits " + Quantities.count(omitted, "statement") + ".");
        }
        remarks.addAll(symptoms);
    }

    /** Returns the lines that follow the headline. */
    public List<String> lines() {
        return Stream.of(requests, data.detail().lines().toList(), List.of(""), table.lines(), remarks)
                .flatMap(List::stream)
                .toList();
    }

    /** Returns the same content as {@link #lines}, with all differing rows and all their values. */
    public String html() {
        return paragraphs(requests) + Page.excerpt(data.parts(), table) + paragraphs(remarks);
    }

    private static String paragraphs(List<String> lines) {
        return lines.stream().map(line -> "<p>" + Page.escape(line) + "</p>\n").collect(Collectors.joining());
    }

    private static List<Statement> shownOf(List<Statement> all, WrongData data) {
        if (all.size() <= STATEMENTS_MAX) {
            return all;
        }
        List<String> tables = data.parts().rows().stream()
                .map(row -> row.table().substring(row.table().lastIndexOf('.') + 1))
                .toList();
        List<Statement> shown = new ArrayList<>();
        for (Statement statement : all) {
            String sql = Ascii.toLowerCase(statement.sql());
            boolean isRepetition =
                    !shown.isEmpty() && shown.get(shown.size() - 1).sql().equals(statement.sql());
            if (statement.fails()
                    || (!isRepetition
                            && (statement.commits()
                                    || sql.equals("rollback")
                                    || Stream.of(sql.split("\\W+", -1)).anyMatch(tables::contains)))) {
                shown.add(statement);
            }
        }
        return shown;
    }

    private static String oneLine(String text) {
        Secrets.learn(text); // a request without a socket can leave its credentials in the rows
        return Ascii.truncate(Secrets.mask(text).replaceAll("\\s+", " "), REQUEST_LENGTH_MAX, "...");
    }

    private static String sourceOf(Statement statement, ProjectCode code) {
        return code.mainFrames(statement.stack()).stream()
                .filter(frame ->
                        frame.getLineNumber() > 0 && !frame.getClassName().startsWith("dev.ariadne."))
                .map(frame -> frame.getFileName() + ":" + frame.getLineNumber())
                .distinct()
                .limit(FRAMES_MAX)
                .collect(Collectors.joining(" < "));
    }
}
