package dev.ariadne.sim.suite.requests;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ariadne.sim.check.Evidence;
import dev.ariadne.sim.effects.compare.Difference;
import dev.ariadne.sim.effects.compare.SerialOutcomes.Mismatch;
import dev.ariadne.sim.observe.WrongData;
import java.util.List;
import org.junit.jupiter.api.Test;

class AnomalyTest {
    private static Anomaly anomaly(Subject subject, String table) {
        WrongData.Parts parts = new WrongData.Parts(List.of(), List.of(), List.of());
        WrongData data = new WrongData("", List.of(), List.of(), List.of(), List.of(), 0, parts);
        Difference difference = new Difference(0, table, Evidence.of(Evidence.Kind.TABLE, table), data);
        return new Anomaly(subject, new Mismatch(difference, List.of(), null), List.of());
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
        Anomaly.Statement failed =
                new Anomaly.Statement(0, sql, /* writes= */ true, /* commits= */ false, /* fails= */ true, List.of());
        return new Anomaly(
                partial.subject(),
                partial.mismatch(),
                List.of(new Anomaly.Participant(endpoint, "returns 500", List.of(failed))));
    }

    @Test
    void partial_writes_are_different_bugs_if_different_statements_fail() {
        Anomaly login = failureAt("POST /login", "insert into token");

        assertThat(login.hasCauseOf(failureAt("POST /renewal", "insert into token")))
                .isTrue();
        assertThat(login.hasCauseOf(failureAt("POST /logout", "delete from token")))
                .isFalse();
    }

    /** Users keep these IDs in their repositories. */
    @Test
    void id_depends_only_on_the_endpoints_and_the_evidence() {
        assertThat(anomaly(Subject.race("POST /a", "PUT /b"), "lesson").id())
                .isEqualTo(anomaly(Subject.race("PUT /b", "POST /a"), "lesson").id())
                .isNotEqualTo(anomaly(Subject.race("POST /a", "PUT /b"), "note").id());
    }
}
