package dev.ariadne.sim.effects;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ariadne.sim.agent.install.Agent;
import dev.ariadne.sim.effects.SerialOutcomes.Mismatch;
import dev.ariadne.sim.effects.SerialOutcomes.Schema;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

class SerialOutcomesTest {
    private static final Table.ForeignKey OWNER = new Table.ForeignKey(List.of("owner"), "person", List.of("id"));

    @BeforeAll
    static void installAgent() {
        Agent.install();
    }

    /** Returns a person, or none, and a badge of that person for each key. */
    private static List<Table> rows(String table, boolean hasOwner, int... keys) {
        List<Map<String, Object>> badges = IntStream.of(keys)
                .mapToObj(key -> Map.<String, Object>of(
                        "id", key, "owner", 7, "name", "gold", "colour", "red", "given", "2026-01-01 10:00:0" + key))
                .toList();
        return List.of(
                Table.of("person", hasOwner ? List.of(Map.of("id", 7)) : List.<Map<String, Integer>>of()),
                Table.of(table, badges).withForeignKeys(List.of(OWNER)));
    }

    private static Optional<Mismatch> compare(String table, Schema schema, List<Table> actual) {
        SerialOutcomes outcomes = new SerialOutcomes(rows(table, true), schema);
        outcomes.learn("A", rows(table, true, 1));
        outcomes.learn("A", rows(table, true, 2));
        return outcomes.compare(
                actual,
                List.of("A"),
                new SerialOutcomes.Circumstances(
                        List.of("select b.colour from badge b where b.owner = ? and b.name = ?")));
    }

    @Test
    void generated_keys_and_times_are_not_compared() {
        assertThat(compare("badge", new Schema(false, false), rows("badge", true, 3)))
                .isEmpty();
    }

    @Test
    void duplicate_is_wrong_data() {
        Mismatch mismatch = compare("badge", new Schema(true, false), rows("badge", true, 3, 4))
                .orElseThrow();

        assertThat(mismatch.isQuestion()).isFalse();
        assertThat(mismatch.difference().data().detail()).containsPattern("badge: .* 1 row +2 rows");
    }

    @Test
    void duplicate_in_a_generated_schema_is_a_question_that_names_the_constraint() {
        Mismatch mismatch = compare("badge", new Schema(true, true), rows("badge", true, 3, 4))
                .orElseThrow();

        assertThat(mismatch.isQuestion()).isTrue();
        assertThat(mismatch.difference().data().detail()).contains("UNIQUE badge (name, owner)");
    }

    @Test
    void extra_row_of_a_log_is_a_question_but_a_missing_one_is_wrong() {
        Schema schema = new Schema(false, false);

        assertThat(compare("audit", schema, rows("audit", true, 3, 4))).get().matches(Mismatch::isQuestion);
        assertThat(compare("audit", schema, rows("audit", true))).get().matches(found -> !found.isQuestion());
    }

    @Test
    void table_that_the_request_updates_is_not_a_log() {
        SerialOutcomes outcomes = new SerialOutcomes(rows("action", true), new Schema(false, false));
        outcomes.learn("A", rows("action", true, 1));
        outcomes.learn("A", rows("action", true, 2));
        List<Table> twice = rows("action", true, 3, 4);

        assertThat(outcomes.compare(
                        twice,
                        List.of("A"),
                        new SerialOutcomes.Circumstances(List.of("update action_count set n = 1"))))
                .get()
                .matches(Mismatch::isQuestion);
        assertThat(outcomes.compare(
                        twice,
                        List.of("A"),
                        new SerialOutcomes.Circumstances(List.of("UPDATE app.\"action\" SET active = false"))))
                .get()
                .matches(found -> !found.isQuestion());
    }

    @Test
    void violation_of_a_declared_foreign_key_is_discarded_only_on_h2() {
        assertThat(compare("badge", new Schema(true, false), rows("badge", false, 3)))
                .isEmpty();
        assertThat(compare("badge", new Schema(false, false), rows("badge", false, 3)))
                .isPresent();
    }

    @Test
    void orphan_that_a_serial_order_also_leaves_does_not_hide_a_mismatch_on_h2() {
        SerialOutcomes outcomes = new SerialOutcomes(rows("badge", false), new Schema(true, false));
        outcomes.learn("A", rows("badge", false, 1, 2));
        outcomes.learn("A", rows("badge", false, 3, 4));

        assertThat(outcomes.compare(rows("badge", false, 5), List.of("A"), new SerialOutcomes.Circumstances(List.of())))
                .isPresent();
    }

    @Test
    void table_that_differs_between_equal_serial_runs_is_named_and_not_compared() {
        SerialOutcomes outcomes = new SerialOutcomes(rows("badge", true), new Schema(false, false));
        outcomes.learn("A", rows("badge", true, 1));
        outcomes.learn("A", rows("badge", true));

        assertThat(outcomes.unstableTables()).containsExactly("badge");
        assertThat(outcomes.compare(
                        rows("badge", true, 2, 3), List.of("A"), new SerialOutcomes.Circumstances(List.of())))
                .isEmpty();
    }
}
