package dev.ariadne.sim.effects.compare;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.base.Splitter;
import dev.ariadne.sim.agent.install.Agent;
import dev.ariadne.sim.effects.Table;
import dev.ariadne.sim.effects.compare.SerialOutcomes.Mismatch;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SerialOutcomesTest {
    private static final Table.ForeignKey OWNER = new Table.ForeignKey(List.of("owner"), "person", List.of("id"));

    private static final Circumstances RACE = new Circumstances(
            Circumstances.Event.RACE,
            new Circumstances.Statements(List.of("select colour from badge"), List.of()),
            List.of(),
            List.of());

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

    private static Optional<Mismatch> compare(String table, boolean isOnH2, List<Table> actual) {
        SerialOutcomes outcomes = new SerialOutcomes(rows(table, true), isOnH2);
        outcomes.learn("A", rows(table, true, 1));
        outcomes.learn("A", rows(table, true, 2));
        return outcomes.compare(actual, List.of("A"), RACE);
    }

    @Test
    void generated_keys_and_times_are_not_compared() {
        assertThat(compare("badge", false, rows("badge", true, 3))).isEmpty();
    }

    @Test
    void duplicate_is_wrong_data() {
        Mismatch mismatch = compare("badge", true, rows("badge", true, 3, 4)).orElseThrow();

        assertThat(mismatch.excuse()).isNull();
        assertThat(mismatch.difference().data().detail()).containsPattern("badge: .* 1 row +2 rows");
    }

    @Test
    void violation_of_a_declared_foreign_key_is_discarded_only_on_h2() {
        assertThat(compare("badge", true, rows("badge", false, 3))).isEmpty();
        assertThat(compare("badge", false, rows("badge", false, 3))).isPresent();
    }

    @Test
    void discarded_violation_of_a_foreign_key_is_noted() {
        SerialOutcomes outcomes = new SerialOutcomes(rows("badge", true), true);
        outcomes.learn("A", rows("badge", true, 1));
        outcomes.learn("A", rows("badge", true, 2));

        outcomes.compare(rows("badge", true, 3), List.of("A"), RACE);
        assertThat(outcomes.hasIgnoredOrphans()).isFalse();
        outcomes.compare(rows("badge", false, 3), List.of("A"), RACE);
        assertThat(outcomes.hasIgnoredOrphans()).isTrue();
    }

    @Test
    void orphan_that_a_serial_order_also_leaves_does_not_hide_a_mismatch_on_h2() {
        SerialOutcomes outcomes = new SerialOutcomes(rows("badge", false), true);
        outcomes.learn("A", rows("badge", false, 1, 2));
        outcomes.learn("A", rows("badge", false, 3, 4));

        assertThat(outcomes.compare(rows("badge", false, 5), List.of("A"), RACE))
                .isPresent();
    }

    /** Returns a table with one row for each of the values, which are separated by spaces. */
    private static List<Table> tickets(String values) {
        return List.of(Table.of(
                "ticket",
                Splitter.on(' ')
                        .omitEmptyStrings()
                        .splitToStream(values)
                        .map(value -> Map.of("code", value))
                        .toList()));
    }

    private static SerialOutcomes learned(String start, String first, String second) {
        SerialOutcomes outcomes = new SerialOutcomes(tickets(start), false);
        outcomes.learn("A", tickets(first));
        outcomes.learn("A", tickets(second));
        return outcomes;
    }

    private static Optional<Mismatch> compareTickets(SerialOutcomes outcomes, String actual) {
        return outcomes.compare(tickets(actual), List.of("A"), RACE);
    }

    @ParameterizedTest
    @CsvSource({"1 2, 1 1", "1 1, 2 3"})
    void mismatch_names_the_column_with_wrong_values(String expected, String actual) {
        assertThat(compareTickets(learned("", expected, expected), actual)
                        .orElseThrow()
                        .columns())
                .containsExactly(new ColumnMask("ticket.code", ColumnMask.EXACT));
    }

    @ParameterizedTest(name = "{0}")
    @CsvSource({
        "sequence, '', 8 9, 10 11, 13 12, false",
        "sequence with a prefix, '', T-27-8 T-27-9, T-27-10 T-27-11, T-27-12 T-27-13, false",
        "duplicate in a race, '', 1 2, 3 4, 5 5, true",
        "running balance, '', 1 5, 3 9, 10 11, true",
        "amount after a varying word, '', a-1 a-2, b-3 b-4, c-5 c-6, true",
        "counter in a new row, '', 3, 7, 6, true",
        "overwritten counters, 0 0, 1 2, 3 4, 5 6, true"
    })
    void mask_is_lossy_unless_its_column_has_generated_keys(
            String name, String start, String first, String second, String race, boolean isLossy) {
        SerialOutcomes outcomes = learned(start, first, second);

        assertThat(compareTickets(outcomes, race)).as(name).isEmpty();
        assertThat(outcomes.lossyMasks()).as(name).hasSize(isLossy ? 1 : 0);
    }

    @Test
    void mask_of_uuids_is_not_lossy() {
        String pair = "9b2f0c1e-0000-4000-8000-00000000000# 1c7d44aa-0000-4000-8000-00000000000#";
        SerialOutcomes outcomes = learned("", pair.replace('#', 'a'), pair.replace('#', 'b'));

        assertThat(compareTickets(outcomes, pair.replace('#', 'c'))).isEmpty();
        assertThat(outcomes.lossyMasks()).isEmpty();
    }

    @Test
    void values_that_vary_only_after_three_requests_are_still_compared() {
        SerialOutcomes outcomes = learned("0", "2", "2");
        outcomes.learnRepetition(tickets("3"));
        outcomes.learnRepetition(tickets("4"));

        assertThat(compareTickets(outcomes, "1")).get().matches(found -> found.excuse() == null);
    }

    @Test
    void table_that_differs_between_equal_serial_runs_is_named_and_not_compared() {
        SerialOutcomes outcomes = new SerialOutcomes(rows("badge", true), false);
        outcomes.learn("A", rows("badge", true, 1));
        outcomes.learn("A", rows("badge", true));

        assertThat(outcomes.unstableTables()).containsExactly("badge");
        assertThat(outcomes.compare(rows("badge", true, 2, 3), List.of("A"), RACE))
                .isEmpty();
    }
}
