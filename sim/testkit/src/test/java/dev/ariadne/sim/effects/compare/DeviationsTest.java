package dev.ariadne.sim.effects.compare;

import static dev.ariadne.sim.effects.compare.FakeService.add;
import static org.assertj.core.api.Assertions.assertThat;

import dev.ariadne.sim.check.Evidence;
import dev.ariadne.sim.effects.rows.Disturbance;
import dev.ariadne.sim.effects.rows.Operation;
import dev.ariadne.sim.observe.RowChange;
import java.time.Duration;
import java.time.LocalDate;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.IntUnaryOperator;
import java.util.function.ToIntFunction;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests which differences of rows are failures, and which are only listed as not compared. */
@Tag("live")
class DeviationsTest {
    enum Verdict {
        PASS,
        NOT_COMPARED,
        FAILURE
    }

    private static Verdict verdictOf(Disturbance disturbance, Consumer<FakeService> program) {
        EffectsCheck.Result result = FakeService.check(program.andThen(app -> app.disturbance = disturbance));
        return !result.differences().isEmpty()
                ? Verdict.FAILURE
                : result.gaps().isEmpty() ? Verdict.PASS : Verdict.NOT_COMPARED;
    }

    /** Returns the evidence of the differences that a read of the whole row makes visible. */
    private static List<Evidence> evidenceOf(String table, Consumer<FakeService> program) {
        List<Difference> differences =
                FakeService.check(showing(table, program)).differences();
        assertThat(differences).isNotEmpty();
        return differences.stream().map(Difference::evidence).toList();
    }

    /** Precedes the requests of a program with a read, which returns the operation's first row of a table. */
    private static Consumer<FakeService> showing(String table, Consumer<FakeService> program) {
        return app -> {
            app.reads.add(0);
            app.handle(id -> app.body = app.jsonOf(table, id));
            program.accept(app);
        };
    }

    /** The first request creates a row with the given value. The second one changes it once, and differently if it is hit. */
    private static Consumer<FakeService> updating(String column, Object first, Object usual, Object ifHit) {
        return app -> {
            Map<String, Map<String, Object>> rows = new HashMap<>();
            app.handle(id -> rows.computeIfAbsent(id, any -> app.insert("account", "name", id, column, first)));
            app.handle(id -> {
                if (rows.get(id).put("done", true) == null) {
                    rows.get(id).put(column, app.isHit ? ifHit : usual);
                }
            });
        };
    }

    @Test
    void addition_that_no_response_shows_is_listed_as_not_compared() {
        EffectsCheck.Result result = FakeService.check(updating("versuche", 0, 1, 2));

        assertThat(result.differences()).isEmpty();
        assertThat(result.gaps())
                .containsExactly(
                        "the data in account.versuche, because it differs from the serial orders, but no response, stub or topic shows the difference");
        assertThat(result.summary().notCompared()).containsKey("account.versuche");
    }

    @ParameterizedTest
    @ValueSource(strings = {"points", "attempts"})
    void addition_that_a_read_shows_is_one_failure_and_its_setting_removes_it(String column) {
        Consumer<FakeService> program = showing("account", updating(column, 0, 1, 2));
        EffectsCheck.Result result = FakeService.check(program);

        assertThat(result.differences())
                .singleElement()
                .extracting(each -> each.data().detail())
                .asString()
                .startsWith("After a fault, account." + column + " is 2 instead of 1 (user-")
                .endsWith("""
                        A response differs too: GET /0.body/# is 2 instead of 1.
                        If that is correct, add .ignoring("account.#", "GET /0.body/#").""".replace("#", column));
        assertThat(result.gaps()).isEmpty();
        List<String> names = List.of("account." + column, "GET /0.body/" + column);
        assertThat(verdictOf(Disturbance.FAULTS, program.andThen(app -> app.ignored.addAll(names))))
                .isEqualTo(Verdict.PASS);
    }

    @Test
    void addition_that_only_the_response_of_its_write_shows_fails() {
        assertThat(verdictOf(
                        Disturbance.FAULTS,
                        app -> app.handle(id -> {
                            if (!app.has("member", id)) {
                                app.insert("member", "name", id, "points", app.isHit ? 20 : 10);
                            }
                            app.body = app.jsonOf("member", id);
                        })))
                .isEqualTo(Verdict.FAILURE);
    }

    @Test
    void remedy_names_each_response_that_shows_an_addition() {
        EffectsCheck.Result result = FakeService.check(showing(
                "member",
                app -> app.handle(id -> {
                    if (!app.has("member", id)) {
                        app.insert("member", "name", id, "points", app.isHit ? 20 : 10);
                    }
                    app.body = app.jsonOf("member", id);
                })));

        assertThat(result.differences().get(0).data().detail())
                .endsWith(".ignoring(\"member.points\", \"GET /0.body/points\", \"POST /1.body/points\").");
    }

    @Test
    void read_of_another_table_does_not_show_an_addition() {
        assertThat(verdictOf(
                        Disturbance.FAULTS,
                        showing(
                                "orders",
                                app -> app.handle(id -> {
                                    app.insert("orders", "name", id);
                                    app.insert("outbox", "name", id, "versuche", app.isHit ? 2 : 1);
                                }))))
                .isEqualTo(Verdict.NOT_COMPARED);
    }

    @ParameterizedTest
    @CsvSource({"job, true, NOT_COMPARED", "provider, true, FAILURE", "topic, true, FAILURE", "provider, false, FAILURE"
    })
    void higher_number_is_wrong_in_a_call_or_a_message(String table, boolean hasOwner, Verdict verdict) {
        assertThat(verdictOf(
                        Disturbance.FAULTS,
                        app -> app.handle(id ->
                                app.insert(table, "name", hasOwner ? id : "any", "duration", app.isHit ? 120 : 60))))
                .isEqualTo(verdict);
    }

    @Test
    void date_that_no_request_moves_is_wrong_if_a_read_returns_it() {
        assertThat(verdictOf(
                        Disturbance.FAULTS,
                        showing("account", updating("due", "2026-01-01", "2026-01-01", "2026-01-15"))))
                .isEqualTo(Verdict.FAILURE);
    }

    @Test
    void read_may_show_that_a_failed_request_was_undone() {
        EffectsCheck.Result result = FakeService.check(showing("rental", abandoning(9, true, 1)));

        assertThat(result.differences()).isEmpty();
        assertThat(result.gaps())
                .containsExactly(
                        "the data in rental.status, because it has a new value after a failed request that the service has undone");
    }

    /** The service acknowledges each request with the status 202, even if it then abandons the request. */
    private static Consumer<FakeService> deferring(Consumer<FakeService> program) {
        return program.andThen(app -> {
            int last = app.handlers.size() - 1;
            ToIntFunction<Operation> handler = app.handlers.get(last);
            app.handlers.set(last, operation -> handler.applyAsInt(operation) == 409 ? 409 : 202);
        });
    }

    @Test
    void acknowledged_request_that_a_read_shows_as_abandoned_fails_unless_the_test_declares_its_status() {
        Consumer<FakeService> program = showing("rental", deferring(abandoning("STORNIERT", true, 1)));

        assertThat(FakeService.check(program).differences())
                .singleElement()
                .extracting(each -> each.data().detail())
                .asString()
                .endsWith("add .compensatingWith(\"STORNIERT\").");
        assertThat(verdictOf(Disturbance.FAULTS, program.andThen(app -> app.compensated.add("STORNIERT"))))
                .isEqualTo(Verdict.PASS);
    }

    @ParameterizedTest
    @ValueSource(strings = {"topic", "provider"})
    void abandoned_request_fails_if_it_has_sent_something_that_undoes_no_call(String table) {
        assertThat(FakeService.check(abandoning("STORNIERT", true, 0).andThen(app -> {
                            ToIntFunction<Operation> rent = app.handlers.get(0);
                            app.handlers.set(0, operation -> {
                                if (app.isHit) {
                                    app.insert(table, "path", "/apologies", "body", operation.id);
                                }
                                return rent.applyAsInt(operation);
                            });
                        }))
                        .differences())
                .singleElement()
                .extracting(Difference::identity)
                .asString()
                .startsWith("The service abandoned");
    }

    @ParameterizedTest
    @CsvSource({
        "0, 1, 1, FAULTS, PASS",
        "0, 10, 20, FAULTS, NOT_COMPARED",
        "0, 10, 20, NONE, FAILURE",
        "0, 1, 2, NONE, NOT_COMPARED",
        "0, 0, 1, NONE, NOT_COMPARED",
        "1, 1, 2, NONE, FAILURE",
        "0, 1, 0, FAULTS, FAILURE",
        "0, 2, 1, FAULTS, FAILURE",
        "100, 90, 80, FAULTS, FAILURE",
        "3, 3, 2, FAULTS, FAILURE",
        ", , timeout, FAULTS, NOT_COMPARED",
        ", , timeout, NONE, NOT_COMPARED",
        ", seen, , FAULTS, FAILURE"
    })
    void only_an_addition_softens_a_wrong_value_whatever_the_name_of_its_column(
            String first, String usual, String ifHit, Disturbance disturbance, Verdict verdict) {
        for (String column : List.of("points", "version", "last_error", "retries")) {
            assertThat(verdictOf(disturbance, updating(column, first, usual, ifHit)))
                    .as(column)
                    .isEqualTo(verdict);
        }
    }

    @ParameterizedTest
    @CsvSource({
        "failures, 1, PASS",
        "failures, 2, FAILURE",
        "failures, 0, FAILURE",
        "next_val, 2, FAILURE",
        "next_val, 0, FAILURE",
        "total, 2, FAILURE"
    })
    void shared_number_is_compared_regardless_of_its_name(String column, int ifHit, Verdict verdict) {
        assertThat(verdictOf(Disturbance.FAULTS, app -> {
                    var counter = app.insert("counter", column, 0);
                    app.handle(id -> {
                        app.insert("login", "name", id);
                        counter.put(column, (int) counter.get(column) + (app.isHit ? ifHit : 1));
                    });
                }))
                .isEqualTo(verdict);
    }

    @Test
    void summary_shows_the_changes_of_a_counter() {
        EffectsSummary summary =
                FakeService.check(updating("failed_attempts", 0, 1, 1)).summary();

        assertThat(summary.requests().get(1).changes().owned())
                .map(RowChange::label)
                .contains("account.failed_attempts");
    }

    @Test
    void shared_number_that_cannot_be_learned_is_listed() {
        EffectsCheck.Result result = FakeService.check(app -> {
            var statistics = app.insert("statistics", "duration", 0);
            app.handle(id -> {
                app.insert("login", "name", id);
                statistics.put("duration", (int) statistics.get("duration") + app.random.nextInt(9));
            });
        });

        assertThat(result.differences()).isEmpty();
        assertThat(result.gaps()).isEmpty();
        assertThat(result.summary().notCompared())
                .containsOnlyKeys("statistics.duration (shared rows and rows without an owner)");
    }

    @ParameterizedTest
    @CsvSource({
        "protokoll, true, NOT_COMPARED",
        "protokoll, false, NOT_COMPARED",
        "charge, true, FAILURE",
        "provider, true, FAILURE",
        "provider, false, FAILURE"
    })
    void fault_may_add_an_unusual_row_but_no_duplicate_and_no_call(String table, boolean hasOwner, Verdict verdict) {
        assertThat(verdictOf(
                        Disturbance.FAULTS,
                        app -> app.handle(id -> {
                            app.insert("charge", "name", id);
                            if (app.isHit) {
                                app.insert(table, "name", hasOwner ? id : "timeout");
                            }
                        })))
                .isEqualTo(verdict);
    }

    @Test
    void logged_error_does_not_soften_a_half_applied_request() {
        assertThat(verdictOf(
                        Disturbance.FAULTS,
                        app -> app.handlers.add(operation -> {
                            if (app.has("member", operation.id)) {
                                return 409;
                            }
                            app.insert("member", "name", operation.id);
                            app.insert(app.isHit ? "protokoll" : "role", "name", operation.id);
                            return app.isHit ? 500 : 201;
                        })))
                .isEqualTo(Verdict.FAILURE);
    }

    @Test
    void addition_does_not_hide_a_wrong_reference() {
        assertThat(verdictOf(
                        Disturbance.FAULTS,
                        app -> app.handle(id -> {
                            var payer = app.insert("account", "name", id, "role", "payer");
                            var payee = app.insert("account", "name", id, "role", "payee");
                            app.insert(
                                    "credit",
                                    "account",
                                    (app.isHit ? payer : payee).get("id"),
                                    "versuche",
                                    app.isHit ? 2 : 1);
                        })))
                .isEqualTo(Verdict.FAILURE);
    }

    @ParameterizedTest
    @CsvSource({"LAEUFT, FAILURE", "AUFGEGEBEN, NOT_COMPARED"})
    void background_work_may_end_in_a_new_state_but_not_in_a_passing_one(String status, Verdict verdict) {
        assertThat(verdictOf(
                        Disturbance.FAULTS,
                        app -> app.handle(id -> {
                            boolean isHit = app.isHit;
                            var job = app.insert("job", "name", id, "status", "NEU");
                            app.after(
                                    1,
                                    () -> job.putAll(
                                            Map.of("status", "LAEUFT", "holder", "worker-" + app.random.nextInt())));
                            app.after(2, () -> {
                                job.put("status", isHit ? status : "FERTIG");
                                job.compute("holder", (name, holder) -> job.containsValue("LAEUFT") ? holder : null);
                            });
                        })))
                .isEqualTo(verdict);
    }

    private static Consumer<FakeService> abandoning(Object status, boolean restocks, int charges) {
        return app -> {
            var stock = app.insert("stock", "balance", 10_000);
            app.handlers.add(operation -> {
                if (app.has("rental", operation.id)) {
                    return 409;
                }
                app.insert("rental", "name", operation.id, "status", app.isHit ? status : 1);
                add(stock, app.isHit && restocks ? 0 : -1);
                IntStream.range(0, app.isHit ? charges : 1)
                        .forEach(i -> app.insert("provider", "path", "/charges", "body", operation.id));
                IntStream.range(0, app.isHit ? charges : 0)
                        .forEach(i -> app.insert("provider", "path", "/refunds", "body", operation.id));
                return app.isHit ? 500 : 200;
            });
        };
    }

    @Test
    void request_with_a_new_numeric_status_must_restore_the_shared_numbers() {
        assertThat(verdictOf(Disturbance.FAULTS, abandoning(9, true, 1))).isEqualTo(Verdict.NOT_COMPARED);
        assertThat(verdictOf(Disturbance.FAULTS, abandoning(9, false, 1))).isEqualTo(Verdict.FAILURE);
        assertThat(verdictOf(Disturbance.NONE, abandoning(9, true, 1))).isEqualTo(Verdict.FAILURE);
    }

    @Test
    void identity_has_the_column_the_state_and_the_calls_but_no_count() {
        assertThat(evidenceOf("account", updating("versuche", 0, 1, 2)))
                .isEqualTo(evidenceOf("account", updating("versuche", 0, 1, 7)))
                .isNotEqualTo(evidenceOf("account", updating("points", 0, 1, 2)));
        assertThat(evidenceOf("rental", deferring(abandoning(9, true, 1))))
                .isEqualTo(evidenceOf("rental", deferring(abandoning(9, true, 2))))
                .isNotEqualTo(evidenceOf("rental", deferring(abandoning(8, true, 1))))
                .isNotEqualTo(evidenceOf("rental", deferring(abandoning(9, true, 0))));
    }

    @ParameterizedTest
    @CsvSource({
        "%d, 1, FAILURE",
        "INV-2026-%04d, 1, FAILURE",
        "%d/2026, 1, FAILURE",
        "2026%06d, 1, FAILURE",
        "1767225%03d, 1, PASS",
        "%d, 10, PASS"
    })
    void only_consecutive_numbers_must_stay_unique(String format, int distance, Verdict verdict) {
        assertThat(verdictOf(Disturbance.FAULTS, numbering(format, distance, last -> last)))
                .isEqualTo(verdict);
        assertThat(verdictOf(Disturbance.FAULTS, numbering(format, distance, last -> last + 5)))
                .isEqualTo(Verdict.PASS);
    }

    @Test
    void numbers_must_not_begin_again_after_a_fault() {
        assertThat(verdictOf(Disturbance.FAULTS, numbering("M-%d", 1, last -> 1)))
                .isEqualTo(Verdict.FAILURE);
        assertThat(verdictOf(Disturbance.NONE, numbering("M-%d", 1, last -> 1))).isEqualTo(Verdict.FAILURE);
    }

    @Test
    void racing_copies_must_get_different_numbers() {
        assertThat(verdictOf(Disturbance.NONE, racing(numbering("%d", 1, last -> last))))
                .isEqualTo(Verdict.FAILURE);
        assertThat(verdictOf(Disturbance.NONE, racing(numbering("%d", 1, last -> last + 1))))
                .isEqualTo(Verdict.PASS);
    }

    @Test
    void items_of_one_operation_may_share_their_number() {
        assertThat(verdictOf(Disturbance.NONE, racing(app -> {
                    int[] last = {0};
                    app.handle(id -> {
                        app.insert("item", "name", id, "invoice", ++last[0]);
                        app.insert("item", "name", id, "invoice", last[0]);
                    });
                })))
                .isEqualTo(Verdict.PASS);
    }

    @Test
    void numbers_must_not_begin_again_on_another_day() {
        assertThat(verdictOf(Disturbance.FAULTS_OF_CLOCKS, numbering("%d", 1, last -> 1)))
                .isEqualTo(Verdict.FAILURE);
        assertThat(verdictOf(Disturbance.FAULTS, app -> {
                    int[] last = {0};
                    app.handle(id -> {
                        app.insert("ticket", "name", id, "number", ++last[0]);
                        if (app.isHit) {
                            app.idle(Duration.ofDays(1));
                            last[0] = 0;
                        }
                    });
                }))
                .isEqualTo(Verdict.FAILURE);
    }

    @ParameterizedTest
    @ValueSource(strings = {"invoice", "shipment"})
    void abandoned_request_explains_no_duplicate_number(String table) {
        assertThat(verdictOf(Disturbance.FAULTS, app -> {
                    int[] last = {0};
                    app.compensated.add("STORNIERT");
                    app.handle(id -> {
                        if (!app.has("invoice", id)) {
                            app.insert("invoice", "name", id, "number", ++last[0]);
                        }
                    });
                    app.handlers.add(operation -> {
                        if (app.has(table, "for " + operation.id)) {
                            return 409;
                        }
                        app.insert(table, "note", "for " + operation.id, "status", app.isHit ? "STORNIERT" : "OK");
                        last[0] -= app.isHit ? 2 : 0;
                        return app.isHit ? 500 : 200;
                    });
                }))
                .isEqualTo(Verdict.FAILURE);
    }

    @Test
    void lost_increment_fails() {
        assertThat(verdictOf(Disturbance.NONE, racing(countingAttempts("seen"))))
                .isEqualTo(Verdict.FAILURE);
        assertThat(verdictOf(Disturbance.FAULTS, countingAttempts("new"))).isEqualTo(Verdict.FAILURE);
        assertThat(verdictOf(Disturbance.FAULTS, countingAttempts("seen"))).isEqualTo(Verdict.FAILURE);
    }

    @Test
    void lost_increment_fails_even_in_a_column_named_version() {
        assertThat(verdictOf(Disturbance.NONE, racing(counting("version", "seen"))))
                .isEqualTo(Verdict.FAILURE);
        assertThat(verdictOf(Disturbance.FAULTS, counting("version", "new"))).isEqualTo(Verdict.FAILURE);
    }

    private static Consumer<FakeService> countingAttempts(String status) {
        return counting("attempts", status);
    }

    /** The second request sets a status and increments a counter, but it loses the increment if it is hit. */
    private static Consumer<FakeService> counting(String column, String status) {
        return app -> {
            Map<String, Map<String, Object>> rows = new HashMap<>();
            app.handle(
                    id -> rows.computeIfAbsent(id, any -> app.insert("login", "name", id, "status", "new", column, 0)));
            app.handle(id -> {
                int count = (int) rows.get(id).get(column);
                rows.get(id).putAll(Map.of("status", status, column, app.isHit ? count : count + 1));
            });
        };
    }

    @Test
    void race_fails_only_for_a_date_that_requests_move() {
        assertThat(verdictOf(Disturbance.NONE, racing(postponing(0)))).isEqualTo(Verdict.NOT_COMPARED);
        assertThat(verdictOf(Disturbance.NONE, racing(postponing(30)))).isEqualTo(Verdict.FAILURE);
    }

    @Test
    void date_that_an_undisturbed_operation_shifts_too_is_not_compared() {
        EffectsCheck.Result result = FakeService.check(app -> {
            LocalDate[] free = {LocalDate.of(2026, 1, 2)};
            Map<String, Map<String, Object>> rows = new HashMap<>();
            app.handle(id -> rows.computeIfAbsent(id, any -> app.insert("parcel", "name", id, "due", free[0])));
            app.handle(id -> {
                rows.get(id).put("due", free[0].plusWeeks(1));
                free[0] = free[0].plusDays(app.isHit ? 1 : 0);
            });
        });

        assertThat(result.differences()).isEmpty();
        assertThat(result.summary().notCompared().get("parcel.due")).startsWith("its date differs");
    }

    private static Consumer<FakeService> postponing(int usualDays) {
        return app -> {
            LocalDate start = LocalDate.of(2026, 1, 2);
            Map<String, Map<String, Object>> rows = new HashMap<>();
            app.handle(id -> rows.computeIfAbsent(id, any -> app.insert("parcel", "name", id, "due", start)));
            app.handle(id -> rows.get(id).put("due", start.plusDays(app.isHit ? 60 : usualDays)));
        };
    }

    private static Consumer<FakeService> racing(Consumer<FakeService> program) {
        return program.andThen(app -> app.races = true);
    }

    @ParameterizedTest
    @CsvSource({"payment, 200, FAILURE", "payment, 500, FAILURE", "attempt_log, 200, NOT_COMPARED"})
    void row_that_differs_only_in_its_ordinal_is_a_duplicate(String table, int status, Verdict verdict) {
        assertThat(verdictOf(
                        Disturbance.FAULTS,
                        app -> app.handlers.add(operation -> {
                            if (!app.has("payment", operation.id)) {
                                app.insert("payment", "name", operation.id, "amount", 20, "line", 1);
                            }
                            if (app.isHit) {
                                app.insert(table, "name", operation.id, "amount", 20, "line", 2);
                            }
                            return app.isHit ? status : 200;
                        })))
                .isEqualTo(verdict);
    }

    private static Consumer<FakeService> numbering(String format, int distance, IntUnaryOperator ifHit) {
        return app -> {
            int[] last = {0};
            app.handle(id -> {
                last[0] = app.isHit ? ifHit.applyAsInt(last[0]) : last[0] + distance;
                app.insert("invoice", "name", id, "number", String.format(format, last[0]));
            });
        };
    }

    @ParameterizedTest
    @CsvSource({
        "2026-01-01 00:00:07+00, 2026-01-31 00:00:07+00, 2026-03-02 00:00:07+00, FAULTS, FAILURE",
        "2026-01-01 00:00:07+00, 2026-01-31 00:00:07+00, 2026-03-02 00:00:07+00, FAULTS_OF_CLOCKS, PASS",
        "2026-01-01T00:00:07Z, 2026-01-02T00:00:07Z, 2026-01-01T23:58:00Z, FAULTS, PASS",
        "2026-01-01, 2026-01-02, 2026-01-01, FAULTS, FAILURE",
        "1767225600000, 1767312000000, 1767398400000, FAULTS, FAILURE",
        "2026-01-01, 2026-01-01, 2026-01-02, FAULTS, NOT_COMPARED"
    })
    void dates_are_compared_by_whole_days(
            String first, String usual, String ifHit, Disturbance disturbance, Verdict verdict) {
        assertThat(verdictOf(disturbance, updating("paid_until", first, usual, ifHit)))
                .isEqualTo(verdict);
    }

    @Test
    void request_may_move_a_date_and_a_version_more_often_than_in_any_trial() {
        assertThat(verdictOf(Disturbance.FAULTS, app -> {
                    Map<String, Map<String, Object>> loans = new HashMap<>();
                    app.handlers.add(operation -> {
                        var loan =
                                loans.computeIfAbsent(operation.id, id -> app.insert("loan", "name", id, "version", 0));
                        if (app.isHit) {
                            operation.tail.add(new Operation.Attempt(0, 0));
                        }
                        int renewals = (int) loan.get("version") + (app.isHit ? 2 : 1);
                        loan.putAll(Map.of(
                                "version",
                                renewals,
                                "due",
                                LocalDate.of(2026, 1, 1).plusWeeks(renewals)));
                        return app.isHit ? 500 : 200;
                    });
                }))
                .isEqualTo(Verdict.PASS);
    }

    @Test
    void number_from_background_work_must_be_unique() {
        assertThat(verdictOf(Disturbance.FAULTS, app -> {
                    int[] batch = {0};
                    app.handle(id -> {
                        int number = app.isHit ? batch[0] : ++batch[0];
                        app.after(1, () -> app.insert("export", "name", id, "batch", number));
                    });
                }))
                .isEqualTo(Verdict.FAILURE);
    }

    @Test
    void date_that_differs_between_equal_operations_is_not_compared() {
        assertThat(verdictOf(
                        Disturbance.FAULTS,
                        app -> app.handle(id -> app.insert(
                                "parcel",
                                "name",
                                id,
                                "due",
                                LocalDate.of(2026, 1, 1).plusDays(app.random.nextInt(9))))))
                .isEqualTo(Verdict.PASS);
    }
}
