package dev.ariadne.sim.effects.compare;

import static dev.ariadne.sim.effects.compare.SerialOutcomes.A_ALONE;
import static dev.ariadne.sim.effects.compare.SerialOutcomes.A_THEN_B;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.base.Splitter;
import com.google.common.collect.ImmutableMap;
import dev.ariadne.sim.agent.install.Agent;
import dev.ariadne.sim.effects.Table;
import dev.ariadne.sim.effects.compare.Circumstances.Event;
import dev.ariadne.sim.effects.compare.Circumstances.Statements;
import dev.ariadne.sim.effects.compare.SerialOutcomes.Mismatch;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A state has the rows of the tables x and y, separated by a bar. Each row is a list of values, of which the first is its key. */
class HarmlessDifferencesTest {
    private static final List<String> COLUMNS = List.of("id", "a", "b", "last_error");
    private static final Statements UPDATE_AND_INSERT =
            new Statements(List.of("update x set a = ?", "insert into y values (?)"), List.of());
    private static final Statements OUTBOX = new Statements(
            List.of("insert into x values (?)"), List.of("insert into y values (?)", "update x set a = ?"));

    @BeforeAll
    static void installAgent() {
        Agent.install();
    }

    private static List<Table> state(String text) {
        List<Table> tables = new ArrayList<>();
        for (String table : Splitter.on('|').split(text)) {
            List<Map<String, String>> rows = new ArrayList<>();
            for (String row : Splitter.on(' ').omitEmptyStrings().split(table)) {
                List<String> values = Splitter.on(',').splitToList(row);
                ImmutableMap.Builder<String, String> cells = ImmutableMap.builder();
                for (int index = 0; index < values.size(); index++) {
                    cells.put(COLUMNS.get(index), values.get(index));
                }
                rows.add(cells.buildOrThrow());
            }
            tables.add(Table.of(tables.isEmpty() ? "x" : "y", rows).withKey("id"));
        }
        return tables;
    }

    /** @param serial the states after no request, and after one, two and perhaps three requests */
    private record Service(Statements statements, List<String> serial) {
        Service(Statements statements, String... serial) {
            this(statements, List.of(serial));
        }

        Mismatch after(Event event, String actual) {
            SerialOutcomes outcomes = new SerialOutcomes(state(serial.get(0)), /* isOnH2= */ false);
            outcomes.learn(A_ALONE, state(serial.get(1)));
            outcomes.learn(A_THEN_B, state(serial.get(2)));
            serial.stream().skip(3).forEach(third -> outcomes.learnRepetition(state(third)));
            List<String> permitted = event.hasFailure() ? List.of(A_ALONE, A_THEN_B) : List.of(A_THEN_B);
            return outcomes.compare(
                            state(actual), permitted, new Circumstances(event, statements, List.of(), List.of()))
                    .orElseThrow();
        }

        boolean excuses(Event event, String actual) {
            return after(event, actual).excuse() != null;
        }
    }

    @Test
    void gap_in_allocated_numbers_is_excused_but_a_duplicate_is_wrong() {
        Service invoices = new Service(UPDATE_AND_INSERT, "1,10|", "1,11|k,11", "1,12|k,11 l,12");

        assertThat(invoices.excuses(Event.FAILURE, "1,12|k,12")).isTrue();
        assertThat(invoices.excuses(Event.RACE_OF_COPIES, "1,11|k,11 l,11")).isFalse();
    }

    @Test
    void running_balance_is_not_an_allocator() {
        Service deposits = new Service(UPDATE_AND_INSERT, "1,10|", "1,15|k,15", "1,20|k,15 l,20");

        assertThat(deposits.excuses(Event.FAILURE, "1,20|k,20")).isFalse();
    }

    @Test
    void higher_version_is_excused_but_a_lost_increment_is_wrong() {
        Service edits = new Service(UPDATE_AND_INSERT, "1,old,0|", "1,new,1|", "1,new,2|", "1,new,3|");

        assertThat(edits.excuses(Event.FAILURE, "1,new,3|")).isTrue();
        assertThat(edits.excuses(Event.RACE_OF_IDEMPOTENT_COPIES, "1,new,1|")).isTrue();
        assertThat(edits.excuses(Event.RACE_OF_COPIES, "1,new,1|")).isFalse();
    }

    @Test
    void copies_that_only_set_values_may_count_once_but_not_those_that_take_the_last_items() {
        assertThat(new Service(UPDATE_AND_INSERT, "1,ada|", "1,EVE|", "1,eve|", "1,eve|")
                        .excuses(Event.RACE_OF_COPIES, "1,EVE|"))
                .isTrue();
        assertThat(new Service(UPDATE_AND_INSERT, "1,2|", "1,1|", "1,0|", "1,0|")
                        .excuses(Event.RACE_OF_IDEMPOTENT_COPIES, "1,1|"))
                .isFalse();
    }

    @Test
    void extra_row_is_excused_in_a_log_but_not_in_a_ledger() {
        Service log = new Service(UPDATE_AND_INSERT, "1,open|", "1,paid|k,payment", "1,paid|k,payment");
        Service ledger = new Service(UPDATE_AND_INSERT, "1,open|", "1,paid|k,25", "1,paid|k,25");

        assertThat(log.excuses(Event.RACE_OF_IDEMPOTENT_COPIES, "1,paid|k,payment l,payment"))
                .isTrue();
        assertThat(log.excuses(Event.FAILURE, "1,paid|")).isFalse();
        assertThat(log.excuses(Event.IGNORED_FAILURE, "1,paid|")).isTrue();
        assertThat(ledger.excuses(Event.RACE_OF_IDEMPOTENT_COPIES, "1,paid|k,25 l,25"))
                .isFalse();
    }

    @Test
    void second_row_of_two_copies_is_wrong_if_a_repetition_adds_none() {
        Service shipments = new Service(UPDATE_AND_INSERT, "1,open|", "1,sent|k,parcel", "1,sent|k,parcel");

        assertThat(shipments.excuses(Event.RACE_OF_COPIES, "1,sent|k,parcel l,parcel"))
                .isFalse();
    }

    @Test
    void second_grant_of_the_last_item_is_wrong_even_if_each_attempt_is_recorded() {
        Service claims = new Service(
                UPDATE_AND_INSERT,
                "1,1|",
                "1,0|k,granted",
                "1,0|k,granted l,denied",
                "1,0|k,granted l,denied m,denied");

        assertThat(claims.excuses(Event.RACE_OF_COPIES, "1,0|k,granted l,granted"))
                .isFalse();
    }

    @Test
    void second_booking_of_the_last_seat_is_not_an_entry_of_a_log() {
        Service seats = new Service(UPDATE_AND_INSERT, "1,1|", "1,0|k,ada", "1,0|k,ada");

        assertThat(seats.excuses(Event.RACE, "1,0|k,ada l,eve")).isTrue();
        assertThat(seats.excuses(Event.RACE_OF_RIVALS, "1,0|k,ada l,eve")).isFalse();
        assertThat(seats.excuses(Event.RACE_OF_COPIES, "1,0|k,ada l,ada")).isFalse();
    }

    @Test
    void entity_of_a_failed_attempt_is_not_a_log_but_a_later_entry_may_describe_the_failure() {
        Statements entityFirst = new Statements(List.of("insert into y values (?)", "update x set a = ?"), List.of());
        String[] serial = {"1,0|", "1,5|k,ok", "1,10|k,ok l,ok"};

        assertThat(new Service(entityFirst, serial).excuses(Event.FAILURE, "1,5|k,ok l,ok"))
                .isFalse();
        assertThat(new Service(UPDATE_AND_INSERT, serial).excuses(Event.FAILURE, "1,10|k,failed l,ok"))
                .isTrue();
    }

    @ParameterizedTest
    @ValueSource(strings = {"select count(*) from y", "update y set a = ?"})
    void table_that_the_request_reads_or_updates_is_not_a_log(String sql) {
        Statements statements = new Statements(List.of("insert into y values (?)", sql), List.of());

        assertThat(new Service(statements, "1,open|", "1,paid|k,gold", "1,paid|k,gold")
                        .excuses(Event.RACE_OF_IDEMPOTENT_COPIES, "1,paid|k,gold l,gold"))
                .isFalse();
    }

    @Test
    void abandoned_entry_of_a_queue_is_wrong_unless_its_work_is_done() {
        Service outbox = new Service(OUTBOX, "|", "k,sent|k,20", "k,sent l,sent|k,20 l,20");

        assertThat(outbox.excuses(Event.RETRY_WITH_WORK, "k,new l,sent|l,20")).isFalse();
        assertThat(outbox.excuses(Event.FAILURE_AFTER_WORK, "k,failed|k,20")).isTrue();
        assertThat(outbox.excuses(Event.FAILURE, "k,sent,timeout|k,20")).isTrue();
        assertThat(outbox.excuses(Event.FAILURE_AFTER_WORK, "k,sent|k,20 l,20 m,20"))
                .isFalse();
    }

    @Test
    void work_may_follow_a_later_request_but_must_not_vanish_in_an_ordinary_race() {
        Service outbox = new Service(OUTBOX, "|", "k,sent|k,20", "k,sent l,sent|k,20 l,30");

        assertThat(outbox.excuses(Event.RACE, "k,sent l,sent|k,30 l,30")).isTrue();
        assertThat(outbox.excuses(Event.RACE_WITH_DELETION, "k,failed l,sent|l,30"))
                .isTrue();
        assertThat(outbox.excuses(Event.RACE, "k,failed l,sent|l,30")).isFalse();
    }

    @Test
    void report_names_the_key_of_a_changed_row() {
        Service points = new Service(UPDATE_AND_INSERT, "7,0 8,0|", "7,0 8,1|", "7,0 8,2|");

        assertThat(points.after(Event.RACE_OF_COPIES, "7,0 8,1|")
                        .difference()
                        .data()
                        .detail())
                .containsPattern("x.a \\(id=8\\) +2 +1");
    }
}
