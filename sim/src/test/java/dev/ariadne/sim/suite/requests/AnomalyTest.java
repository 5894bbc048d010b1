package dev.ariadne.sim.suite.requests;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ariadne.sim.check.Evidence;
import dev.ariadne.sim.effects.compare.Difference;
import dev.ariadne.sim.effects.compare.SerialOutcomes.Mismatch;
import dev.ariadne.sim.observe.WrongData;
import dev.ariadne.sim.text.SqlTables;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalLong;
import org.junit.jupiter.api.Test;

class AnomalyTest {
    private static Anomaly anomaly(Subject subject, String table) {
        WrongData.Parts parts = new WrongData.Parts(List.of(), List.of(), List.of());
        WrongData data = new WrongData("", List.of(table), List.of(), List.of(), List.of(), 0, parts);
        Difference difference = new Difference(0, table, Evidence.of(Evidence.Kind.TABLE, table), data);
        return new Anomaly(subject, new Mismatch(difference, List.of(), null), List.of(), List.of());
    }

    @Test
    void orphans_of_one_endpoint_are_one_bug_but_its_duplicate_is_another() {
        Anomaly orphan = anomaly(Subject.race("POST /lessons", "DELETE /courses"), "lesson");

        assertThat(orphan.hasCauseOf(anomaly(Subject.race("POST /lessons", "DELETE /schools"), "room")))
                .isTrue();
        assertThat(orphan.hasCauseOf(anomaly(Subject.race("POST /lessons", "POST /lessons"), "lesson")))
                .isFalse();
        assertThat(orphan.hasCauseOf(anomaly(Subject.race("POST /notes", "DELETE /courses"), "note")))
                .isFalse();
    }

    @Test
    void partial_writes_are_one_bug_if_they_lack_the_same_rows() {
        Anomaly partial = anomaly(Subject.fault("POST /items"), "history");

        assertThat(partial.hasCauseOf(anomaly(Subject.fault("PUT /items"), "history")))
                .isTrue();
        assertThat(partial.hasCauseOf(anomaly(Subject.fault("PUT /items"), "stock")))
                .isFalse();
    }

    private static Anomaly failureAt(String endpoint, String sql) {
        Anomaly partial = anomaly(Subject.fault(endpoint), "token");
        Anomaly.Statement failed = new Anomaly.Statement(
                0,
                sql,
                /* writes= */ true,
                /* commits= */ false,
                Anomaly.Fault.RESET,
                OptionalLong.empty(),
                /* error= */ "",
                /* inBackground= */ false,
                List.of());
        return new Anomaly(
                partial.subject(),
                partial.mismatch(),
                List.of(new Anomaly.Participant(endpoint, "returns 500", List.of(failed))),
                List.of());
    }

    @Test
    void partial_writes_are_different_bugs_if_different_statements_fail() {
        Anomaly login = failureAt("POST /login", "insert into token");

        assertThat(login.hasCauseOf(failureAt("POST /renewal", "insert into token")))
                .isTrue();
        assertThat(login.hasCauseOf(failureAt("POST /logout", "delete from token")))
                .isFalse();
    }

    /** Each step begins with the letter of its request. */
    private static Anomaly race(String other, String wrongTable, String... steps) {
        List<Anomaly.Statement> a = new ArrayList<>();
        List<Anomaly.Statement> b = new ArrayList<>();
        for (String step : steps) {
            String sql = step.substring(2);
            boolean commits = sql.equals("commit");
            boolean writes = SqlTables.writtenBy(sql).isPresent();
            (step.startsWith("A") ? a : b)
                    .add(new Anomaly.Statement(
                            a.size() + b.size(),
                            sql,
                            writes,
                            commits,
                            Anomaly.Fault.NONE,
                            OptionalLong.empty(),
                            /* error= */ "",
                            /* inBackground= */ false,
                            List.of()));
        }
        Anomaly plain = anomaly(Subject.race("DELETE /draft", other), wrongTable);
        return new Anomaly(
                plain.subject(),
                plain.mismatch(),
                List.of(new Anomaly.Participant("A", "", a), new Anomaly.Participant("B", "", b)),
                List.of());
    }

    private static Anomaly overwrite(String other, String lost, String overwriting) {
        return race(other, "recipe", "A select * from recipe", "B " + lost, "B commit", "A " + overwriting, "A commit");
    }

    @Test
    void races_are_one_bug_if_the_same_statement_overwrites_the_other_request() {
        Anomaly title = overwrite("PUT /title", "update recipe set title = ?", "update recipe set everything = ?");

        assertThat(title.conflict().orElseThrow().first().sql()).isEqualTo("update recipe set title = ?");
        assertThat(title.hasCauseOf(
                        overwrite("PUT /size", "update recipe set size = ?", "update recipe set everything = ?")))
                .isTrue();
        assertThat(title.hasCauseOf(
                        overwrite("PUT /size", "update recipe set everything = ?", "update recipe set size = ?")))
                .isFalse();
    }

    @Test
    void conflict_of_an_orphan_is_on_the_table_of_its_parent() {
        Conflict conflict = race(
                        "POST /lessons",
                        "lesson",
                        "B select * from app.\"COURSE\"",
                        "A delete from course",
                        "A commit",
                        "B insert into lesson values (1)",
                        "B commit")
                .conflict()
                .orElseThrow();

        assertThat(conflict.kind()).isEqualTo(Conflict.Kind.STALE_READ);
        assertThat(conflict.second().sql()).isEqualTo("delete from course");
    }

    @Test
    void conflict_of_two_updates_precedes_that_of_two_inserts() {
        String revoke = "update token set revoked = true";
        String issue = "insert into token values (?)";
        Anomaly twice = race(
                "POST /refresh",
                "token",
                "A select * from token",
                "B " + issue,
                "B " + revoke,
                "B commit",
                "A " + issue,
                "A " + revoke,
                "A commit");

        assertThat(twice.conflict())
                .get()
                .matches(found -> found.first().sql().equals(revoke)
                        && found.second().sql().equals(revoke));
    }

    @Test
    void query_after_the_wrong_write_is_not_a_conflict() {
        assertThat(race(
                                "POST /b",
                                "topic",
                                "A insert into topic values (1)",
                                "A select * from member",
                                "B update member set a = 1",
                                "B commit",
                                "A insert into log values (1)",
                                "A commit")
                        .conflict())
                .isEmpty();
    }

    @Test
    void conflict_is_absent_if_two_tables_could_have_it_or_if_the_write_is_rolled_back() {
        assertThat(race(
                                "POST /b",
                                "z",
                                "A select * from x, y",
                                "B delete from x",
                                "B delete from y",
                                "B commit",
                                "A delete from z",
                                "A commit")
                        .conflict())
                .isEmpty();
        assertThat(race(
                                "POST /b",
                                "x",
                                "A select * from x",
                                "B delete from x",
                                "B rollback",
                                "A delete from x",
                                "A commit")
                        .conflict())
                .isEmpty();
    }

    /** Users keep these IDs in their repositories. */
    @Test
    void id_depends_only_on_the_endpoints_and_the_evidence() {
        assertThat(anomaly(Subject.race("POST /a", "PUT /b"), "lesson").id())
                .isEqualTo(anomaly(Subject.race("PUT /b", "POST /a"), "lesson").id())
                .isNotEqualTo(anomaly(Subject.race("POST /a", "PUT /b"), "note").id());
    }
}
