package dev.ariadne.sim.suite.requests;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ariadne.sim.check.Evidence;
import dev.ariadne.sim.effects.compare.Difference;
import dev.ariadne.sim.effects.compare.SerialOutcomes.Mismatch;
import dev.ariadne.sim.observe.WrongData;
import dev.ariadne.sim.suite.requests.Anomaly.Participant;
import dev.ariadne.sim.suite.requests.Anomaly.Statement;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalLong;
import org.junit.jupiter.api.Test;

class AnomalyReportTest {
    private final List<Statement> a = new ArrayList<>();
    private final List<Statement> b = new ArrayList<>();

    private void add(List<Statement> request, String sql, OptionalLong changedRows) {
        request.add(new Statement(
                1_000L * (a.size() + b.size()),
                sql,
                changedRows.isPresent(),
                sql.equals("commit"),
                Anomaly.Fault.NONE,
                changedRows,
                /* error= */ "",
                /* inBackground= */ false,
                List.of(new StackTraceElement("shop.Notes", "remove", "Notes.java", request.size() + 1))));
    }

    private void read(List<Statement> request) {
        for (int cook = 0; cook < 16; cook++) {
            add(request, "select * from cook where id = " + cook, OptionalLong.empty());
        }
        add(request, "select * from note", OptionalLong.empty());
    }

    private void write(List<Statement> request, int deleted) {
        add(request, "delete from note", OptionalLong.of(deleted));
        add(request, "update fridge set notes = notes - 1", OptionalLong.of(1));
        add(request, "commit", OptionalLong.empty());
    }

    private AnomalyReport report() {
        WrongData.Parts parts = new WrongData.Parts(List.of(), List.of(), List.of());
        WrongData data = new WrongData("The rows.", List.of("fridge"), List.of(), List.of(), List.of(), 0, parts);
        Difference difference = new Difference(0, "fridge", Evidence.of(Evidence.Kind.TABLE, "fridge"), data);
        Anomaly anomaly = new Anomaly(
                Subject.race("DELETE /note", "DELETE /note"),
                new Mismatch(difference, List.of(), null),
                List.of(
                        new Participant("DELETE /note", "returns 200", a),
                        new Participant("DELETE /note", "returns 200", b)),
                List.of());

        return new AnomalyReport(anomaly, any -> true, List.of());
    }

    @Test
    void statement_that_the_database_rejects_shows_its_exception() {
        a.add(new Statement(
                0,
                "insert into note values (1)",
                /* writes= */ true,
                /* commits= */ false,
                Anomaly.Fault.NONE,
                OptionalLong.of(0),
                "SQLException: duplicate key",
                /* inBackground= */ false,
                List.of()));

        assertThat(String.join("\n", report().lines()))
                .contains("THROWS SQLException: duplicate key")
                .doesNotContain("changes 0 rows");
    }

    @Test
    void shortened_report_marks_the_conflict_on_another_table_than_the_wrong_value() {
        read(a);
        read(b);
        write(b, 1);
        write(a, 0);
        AnomalyReport report = report();

        assertThat(String.join("\n", report.lines())).isEqualTo("""
                A: DELETE /note returns 200
                B: DELETE /note returns 200
                The rows.
                Conflict on note: A writes after a query that has missed the write of B.
                  B: delete from note
                       at Notes.remove(Notes.java:18)
                  A: delete from note
                       at Notes.remove(Notes.java:18)

                           | A                                              | B
                -----------+------------------------------------------------+-----------------------------------------------
                0.000016 s | select * from note                             |
                           |   at Notes.remove(Notes.java:17)               |
                0.000033 s |                                                | select * from note
                           |                                                |   at Notes.remove(Notes.java:17)
                0.000034 s |                                                | CONFLICT
                           |                                                | delete from note
                           |                                                | changes 1 row
                           |                                                |   at Notes.remove(Notes.java:18)
                0.000035 s |                                                | update fridge set notes = notes - 1
                           |                                                | changes 1 row
                           |                                                |   at Notes.remove(Notes.java:19)
                0.000036 s |                                                | commit
                           |                                                |   at Notes.remove(Notes.java:20)
                0.000037 s | CONFLICT                                       |
                           | delete from note                               |
                           | changes 0 rows                                 |
                           |   at Notes.remove(Notes.java:18)               |
                0.000038 s | update fridge set notes = notes - 1            |
                           | changes 1 row                                  |
                           |   at Notes.remove(Notes.java:19)               |
                0.000039 s | commit                                         |
                           |   at Notes.remove(Notes.java:20)               |
                The table omits 32 statements.""");
        assertThat(report.html()).containsOnlyOnce("<div class=\"conflict\">").contains("<td class=\"conflict\">");
    }
}
