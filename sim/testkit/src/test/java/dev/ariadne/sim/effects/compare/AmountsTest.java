package dev.ariadne.sim.effects.compare;

import static dev.ariadne.sim.effects.compare.FakeService.add;
import static org.assertj.core.api.Assertions.assertThat;

import dev.ariadne.sim.effects.rows.Disturbance;
import java.util.List;
import java.util.function.Consumer;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests that an amount is mistaken neither for a time nor for a version, and that a count of changed rows is not mistaken for an amount. */
class AmountsTest {
    private static final long START_SECONDS = 1_767_225_600;

    private static List<Difference> differences(Consumer<FakeService> program) {
        return FakeService.check(program).differences();
    }

    @ParameterizedTest
    @CsvSource({"-10, 0", "0, 1"})
    void lost_debit_of_a_shared_balance_that_resembles_a_time_is_found(int ifHit, int found) {
        assertThat(differences(app -> {
                    var account = app.insert("a", "balance", 1_800_000_000);
                    app.handle(id -> {
                        app.insert("b", "name", id);
                        add(account, app.isHit ? ifHit : -10);
                    });
                }))
                .hasSize(found);
    }

    @ParameterizedTest
    @CsvSource({"-10, 0", "-20, 1"})
    void double_debit_of_an_owned_balance_that_resembles_a_time_is_found(int ifHit, int found) {
        assertThat(differences(app -> app.handle(
                        id -> app.insert("a", "name", id, "balance", 1_800_000_000 + (app.isHit ? ifHit : -10)))))
                .hasSize(found);
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 60, 3_600})
    void number_that_follows_the_clock_is_a_time(int resolutionSeconds) {
        assertThat(differences(app -> {
                    var shared = app.insert("a", "t", START_SECONDS);
                    app.handle(id -> {
                        long seconds = START_SECONDS + app.elapsed().toSeconds() + (app.isHit ? 7_200 : 0);
                        long time = seconds - seconds % resolutionSeconds;
                        shared.put("t", time);
                        app.insert("b", "name", id, "t", time * 1_000);
                    });
                }))
                .isEmpty();
    }

    @ParameterizedTest
    @CsvSource({"1, 1, 0", "1, 3, 0", "2, 2, 1"})
    void only_one_counter_of_a_shared_row_can_be_its_version(int first, int second, int found) {
        assertThat(differences(app -> {
                    var totals = app.insert("a", "balance", 0, "v", 0);
                    app.handle(id -> {
                        app.insert("b", "name", id);
                        add(totals, app.isHit ? first : 1);
                        totals.put("v", (int) totals.get("v") + (app.isHit ? second : 1));
                    });
                }))
                .hasSize(found);
    }

    @ParameterizedTest
    @CsvSource({"0, 0", "2, 1"})
    void loser_of_a_race_may_report_that_it_has_changed_no_row(int ifHit, int found) {
        assertThat(differences(app -> {
                    app.races = true;
                    app.disturbance = Disturbance.NONE;
                    app.handle(id -> {
                        if (app.has("a", id)) {
                            app.body = app.isHit ? "{\"rc\":200,\"n\":" + ifHit + "}" : "{\"rc\":500}";
                        } else {
                            app.insert("a", "name", id);
                            app.body = "{\"rc\":200,\"n\":1}";
                        }
                    });
                }))
                .hasSize(found);
    }
}
