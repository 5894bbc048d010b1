package dev.ariadne.sim.effects.compare;

import static dev.ariadne.sim.effects.compare.FakeService.add;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;

import dev.ariadne.sim.effects.Table;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.function.BiConsumer;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

@Tag("live")
class EffectsRulesTest {
    private static List<String> differences(Consumer<FakeService> program) {
        return FakeService.check(program).differences().stream()
                .map(Difference::identity)
                .toList();
    }

    /** Checks a program with and without its bug. The supplier says whether the bug strikes the current request. */
    private static void assertFinds(String difference, BiConsumer<FakeService, BooleanSupplier> program) {
        assertThat(differences(app -> program.accept(app, () -> false))).isEmpty();
        assertThat(differences(app -> program.accept(app, () -> app.isHit))).containsExactly(difference);
    }

    @Test
    void report_shows_the_request_its_responses_and_the_rows() {
        EffectsCheck.Result result = FakeService.check(app -> app.handlers.add(operation -> {
            if (!app.has("orders", operation.id)) {
                app.insert("charge", "note", operation.id, "amount", 20);
                if (app.isHit) {
                    return 500;
                }
                app.insert("orders", "name", operation.id);
            }
            return 201;
        }));

        assertThat(result.differences()).map(each -> each.data().detail()).containsExactly("""
                POST /0 left extra rows in charge (user-10007, and 1 more operation).
                Responses: POST /0 returned 500; a retry returned 201.
                                                           closest serial order   this run
                  charge: note={id}, amount=20, id=<key>   1 row                  2 rows""");
    }

    @Test
    void random_value_after_a_prefix_may_begin_with_a_slash() {
        assertThat(differences(app -> app.handle(id -> app.insert(
                        "account", "name", id, "secret", "aes:" + (app.isHit ? "/" : "") + app.random.nextInt()))))
                .isEmpty();
    }

    @Test
    void credit_to_the_wrong_one_of_two_equal_shared_accounts_is_found() {
        assertFinds("POST /0 left wrong values in account", (app, strikes) -> {
            var right = app.insert("account", "balance", 0);
            var wrong = app.insert("account", "balance", 0);
            app.handle(id -> add(strikes.getAsBoolean() ? wrong : right, 5));
        });
    }

    @Test
    void reference_to_the_wrong_shared_row_is_found_although_its_key_differs_in_each_run() {
        assertFinds("POST /0 left wrong values in credit", (app, strikes) -> {
            var right = app.insert("account", "name", "payee");
            var wrong = app.insert("account", "name", "payer");
            app.handle(id -> app.insert(
                    "credit", "note", id, "version_owner", (strikes.getAsBoolean() ? wrong : right).get("id")));
        });
    }

    @Test
    void reference_to_the_wrong_one_of_two_equal_own_accounts_is_found() {
        assertFinds("POST /1 left wrong values in credit", (app, strikes) -> {
            app.handlers.add(operation -> {
                List.of("payer", "payee")
                        .forEach(name -> operation.saved.putIfAbsent(
                                name,
                                ""
                                        + app.insert("account", "owner", operation.id)
                                                .get("id")));
                return 201;
            });
            app.handlers.add(operation -> {
                app.insert("credit", "account", operation.saved.get(strikes.getAsBoolean() ? "payer" : "payee"));
                return 201;
            });
        });
    }

    @Test
    void wrong_operation_hides_neither_shared_numbers_nor_rows_without_an_owner() {
        assertThat(differences(app -> {
                    var account = app.insert("account", "balance", 0);
                    app.handle(id -> {
                        app.insert("orders", "name", id, "state", app.isHit ? "NEW" : "PAID");
                        add(account, app.isHit ? 100 : 1);
                        IntStream.range(0, app.isHit ? 5 : 1).forEach(i -> app.insert("payment", "amount", 1));
                    });
                }))
                .containsExactly(
                        "POST /0 left wrong values in orders",
                        "POST /0 left extra rows in payment",
                        "POST /0 left wrong values in account");
    }

    @Test
    void success_with_an_unknown_status_fails() {
        EffectsCheck.Result result = FakeService.check(app -> app.handlers.add(operation -> {
            app.insert("orders", "name", operation.id);
            return app.isHit ? 200 : 201;
        }));

        assertThat(result.differences())
                .map(Difference::identity)
                .containsExactly("POST /0 returned 200, but without faults and races it always returned 201");
    }

    @Test
    void unknown_rejection_that_the_script_accepts_is_excused() {
        EffectsCheck.Result result = FakeService.check(app -> {
            app.accepted.add(409);
            app.handlers.add(operation -> {
                app.insert("orders", "name", operation.id);
                return app.isHit ? 409 : 201;
            });
        });

        assertThat(result.differences()).isEmpty();
        assertThat(result.summary().excuses().keySet())
                .singleElement()
                .asString()
                .startsWith("POST /0 returned 409");
    }

    @ParameterizedTest
    @CsvSource({
        "CANCELLED, 500, refund restock, true",
        "STORNIERT, 500, refund restock, true",
        "ANNULLIERT, 500, refund restock, true",
        "ANNULLIERT, 500, refund, false",
        "CANCELLED, 202, refund restock, true",
        "CANCELLED, 200, refund restock, false",
        "EXECUTING, 500, refund restock, false",
        "CANCELLED, 500, restock, false",
        "CANCELLED, 500, refund, false"
    })
    void abandoned_request_passes_only_if_it_is_undone(String status, int response, String undone, boolean isRight) {
        EffectsCheck.Result result = FakeService.check(app -> {
            var stock = app.insert("stock", "balance", 10_000);
            app.compensated.add("STORNIERT");
            app.handlers.add(operation -> {
                if (app.has("trip", operation.id)) {
                    return 409;
                }
                var trip = app.insert("trip", "name", operation.id, "status", "EXECUTING");
                app.commit();
                trip.put("status", app.isHit ? status : "BOOKED");
                app.insert("provider", "path", "/charges", "body", operation.id);
                add(stock, app.isHit && undone.contains("restock") ? 0 : -1);
                if (app.isHit && undone.contains("refund")) {
                    app.insert("provider", "path", "/refunds", "body", operation.id);
                }
                return app.isHit || response == 202 ? response : 200;
            });
        });

        assertThat(result.differences()).hasSize(isRight ? 0 : 1);
        String claim = "The service abandoned POST /0: trip.status is " + status;
        if (status.equals("STORNIERT")) {
            assertThat(result.gaps()).isEmpty();
            assertThat(result.summary().excuses()).containsEntry(claim, List.of("user-10007", "user-10012"));
        } else if (isRight) {
            assertThat(result.gaps()).singleElement().asString().contains("trip.status");
        }
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "{\"order\": \"%s\", \"nonce\": %d, \"total\": %d}",
                "order=%s&nonce=%d&total=%d",
                "%s (ticket %d) costs %d"
            })
    void varying_field_does_not_hide_the_rest_of_a_message(String format) {
        assertFinds(
                "POST /0 left wrong values in topic",
                (app, strikes) -> app.handle(id -> {
                    String message = format.formatted(id, app.random.nextInt(), strikes.getAsBoolean() ? 0 : 20);
                    IntStream.range(0, app.isHit ? 2 : 1).forEach(copy -> app.insert("topic", "value", message));
                }));
    }

    @Test
    void shared_number_may_change_minutes_after_its_request() {
        assertFinds("POST /0 left wrong values in account", (app, strikes) -> {
            var account = app.insert("account", "balance", 0);
            app.handle(id -> {
                int amount = strikes.getAsBoolean() ? 0 : 5;
                app.after(30 + app.random.nextInt(90), () -> add(account, amount));
            });
        });
    }

    @Test
    void duplicate_that_appears_after_the_data_was_right_is_found() {
        assertFinds(
                "POST /0 left extra rows in invoice",
                (app, strikes) -> app.handle(id -> {
                    app.insert("invoice", "name", id);
                    if (strikes.getAsBoolean()) {
                        app.after(120, () -> app.insert("invoice", "name", id));
                    }
                }));
    }

    @Test
    void result_may_depend_on_whether_a_request_overtakes_background_work() {
        assertThat(differences(app -> {
                    app.handle(id -> app.after(5, () -> app.insert("label", "name", id)));
                    app.handle(id -> {
                        app.idle(Duration.ofSeconds(app.isHit ? 10 : 0));
                        app.insert("refund", "name", id, "total", app.has("label", id) ? 20 : 25);
                    });
                }))
                .isEmpty();
    }

    @ParameterizedTest
    @CsvSource({"1, 1, 20, 0", "1, 0, 20, 1", "2, 1, 20, 1", "1, 2, 20, 1", "0, 1, 20, 1", "1, 1, 2000, 1"})
    void each_charge_of_an_abandoned_request_needs_one_equal_refund(int charges, int refunds, int amount, int found) {
        assertThat(differences(app -> {
                    app.compensated.add("FAILED");
                    app.handlers.add(operation -> {
                        if (app.has("trip", operation.id)) {
                            return 409;
                        }
                        app.insert("trip", "name", operation.id, "status", app.isHit ? "FAILED" : "BOOKED");
                        app.insert("topic", "key", operation.id, "type", app.isHit ? "TripFailed" : "TripBooked");
                        IntStream.range(0, app.isHit ? charges : 1)
                                .forEach(i ->
                                        app.insert("provider", "path", "/charges", "trip", operation.id, "amount", 20));
                        IntStream.range(0, app.isHit ? refunds : 0)
                                .forEach(i -> app.insert(
                                        "provider", "path", "/refunds", "trip", operation.id, "amount", amount));
                        return app.isHit ? 500 : 200;
                    });
                }))
                .hasSize(found);
    }

    @Test
    void outbox_that_abandons_an_event_is_not_a_compensation() {
        assertFinds(
                "POST /0 left too few rows in topic and wrong values in outbox",
                (app, strikes) -> app.handle(id -> {
                    boolean fails = strikes.getAsBoolean();
                    app.insert("orders", "name", id);
                    var row = app.insert("outbox", "name", id, "status", "NEW");
                    app.after(1, () -> {
                        row.put("status", fails ? "FAILED" : "SENT");
                        if (!fails) {
                            app.insert("topic", "key", id);
                        }
                    });
                }));
    }

    @Test
    void text_that_resembles_an_id_has_no_owner() {
        assertFinds(
                "POST /0 left extra rows in payment",
                (app, strikes) -> app.handle(id -> {
                    app.insert(
                            "provider",
                            "path",
                            "/user/" + app.insert("account", "name", id).get("id"));
                    IntStream.range(0, strikes.getAsBoolean() ? 2 : 1)
                            .forEach(i -> app.insert("payment", "customer", "USER-00007"));
                }));
    }

    @Test
    void rare_loss_without_faults_does_not_become_the_specification() {
        assertFinds(
                "POST /0 left too few rows in topic",
                (app, strikes) -> app.handle(id -> {
                    app.insert("orders", "name", id);
                    if (!id.equals("user-10016") && !strikes.getAsBoolean()) {
                        app.insert("topic", "key", id);
                    }
                }));
    }

    @Test
    void shared_seat_that_is_sold_twice_is_found_despite_gaps_in_a_sequence() {
        assertFinds("POST /0 left too few rows in seat", (app, strikes) -> {
            var seats = IntStream.range(0, 700)
                    .mapToObj(i -> app.insert("seat", "id", i))
                    .toList();
            var sequence = app.insert("keys", "balance", 0);
            int[] sold = {0};
            app.handle(id -> {
                add(sequence, app.isHit ? 2 : 1);
                app.insert("ticket", "id", sequence.get("balance"), "name", id);
                seats.get(strikes.getAsBoolean() ? sold[0] : ++sold[0]).put("holder", id);
            });
        });
    }

    @ParameterizedTest
    @CsvSource({"status, offline", "credit, 0"})
    void restart_must_not_change_a_row(String column, String value) {
        assertThat(differences(app -> app.handle(id -> {
                    var device = app.insert("device", "name", id, "credit", 5);
                    app.atRestart.add(() -> device.put(column, value));
                    if (app.isHit) {
                        app.restart();
                    }
                })))
                .hasSize(1);
    }

    @ParameterizedTest
    @CsvSource({"raw_events", "outbox_events", "charge"})
    void row_of_a_failed_attempt_is_wrong_whatever_the_name_of_its_table(String table) {
        assertThat(differences(app -> app.handlers.add(operation -> {
                    app.insert(table, "name", operation.id);
                    if (app.isHit) {
                        return 500;
                    }
                    app.insert("run", "name", operation.id);
                    return 201;
                })))
                .hasSize(1);
    }

    @Test
    void restart_that_resets_paid_orders_fails_unless_the_test_ignores_their_status() {
        Consumer<FakeService> program = app -> app.handle(id -> {
            var order = app.insert("orders", "name", id, "status", "PAID");
            app.atRestart.add(() -> order.put("status", "NEW"));
        });

        assertThat(differences(program)).containsExactly("A restart changes orders.status in existing rows");
        assertThat(differences(program.andThen(app -> app.ignored.add("orders.status"))))
                .isEmpty();
    }

    @Test
    void update_time_may_have_any_value() {
        EffectsCheck.Result result = FakeService.check(
                app -> app.handle(id -> app.insert("page", "name", id, "lastupdatetime", app.random.nextInt())));

        assertThat(result.differences()).isEmpty();
        assertThat(result.gaps()).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({"updated_at, 2026-01-01,", "auto_update_on, true, false", "password_updated_at, 2026-01-01,"})
    void column_that_is_named_like_a_time_is_compared(String column, String right, String wrong) {
        assertFinds(
                "POST /0 left wrong values in account",
                (app, strikes) -> app.handle(
                        id -> app.insert("account", "name", id, column, strikes.getAsBoolean() ? wrong : right)));
    }

    @ParameterizedTest
    @CsvSource({
        "audit_*, event topic",
        "event.payload/trace, audit_a audit_b topic",
        "event.payload/total, audit_a audit_b event topic",
        "kafka:*, audit_a audit_b event",
        "kaf*, audit_a audit_b event topic"
    })
    void ignoring_hides_only_the_named_data(String name, String wrongTables) {
        EffectsCheck.Result result = FakeService.check(app -> {
            app.ignored.add(name);
            app.handle(id -> List.of("audit_a", "audit_b", "event", "topic")
                    .forEach(table -> app.insert(
                            table, "name", id, "payload", "{\"total\": 5, \"trace\": {\"slow\": " + app.isHit + "}}")));
        });

        assertThat(result.differences())
                .flatMap(each -> each.data().surplus())
                .containsExactlyInAnyOrder(wrongTables.split(" "));
    }

    @Test
    void columns_of_an_unordered_map_have_the_same_order_in_every_jvm() {
        Table table = Table.of("job", List.of(Map.of("state", 1, "id", 2, "name", 3, "count", 4, "worker", 5)));

        assertThat(table.rows().get(0).keySet()).containsExactly("count", "id", "name", "state", "worker");
    }

    @Test
    void everything_that_is_not_compared_is_listed() {
        EffectsCheck.Result result = FakeService.check(app -> {
            String installation = "site-" + app.random.nextInt();
            app.ignored.add("job.note");
            app.handle(id -> {
                app.insert(
                        "job",
                        "name",
                        id,
                        "worker",
                        app.process,
                        "site",
                        installation,
                        "attempts",
                        app.isHit ? 2 : 1,
                        "note",
                        app.isHit,
                        "day",
                        "2026-01-01");
                if (app.isHit) {
                    app.insert("error_log", "text", id);
                    app.restart();
                }
            });
        });

        assertThat(result.differences()).isEmpty();
        assertThat(result.summary().notCompared())
                .containsOnlyKeys("job.worker", "job.site", "job.note", "job.day", "job.attempts", "error_log");
    }

    @ParameterizedTest
    @CsvSource({
        "nothing, change no data",
        "random rows, .ignoring(\"line\")",
        "interest, by different amounts",
        "limit, is not the sum",
        "broken, a request returned 500 without faults"
    })
    void effects_that_cannot_be_learned_fail_with_a_remedy(String behaviour, String message) {
        assertThatIllegalStateException()
                .isThrownBy(() -> FakeService.check(app -> {
                    var account = app.insert("account", "balance", 1_000);
                    app.handlers.add(operation -> {
                        int balance = (int) account.get("balance");
                        switch (behaviour) {
                            case "random rows" ->
                                IntStream.range(0, app.random.nextInt(3))
                                        .forEach(i -> app.insert("line", "name", operation.id));
                            case "interest" -> add(account, balance / 50);
                            case "limit" -> add(account, balance < 1_300 ? 1 : 0);
                            default -> {}
                        }
                        return behaviour.equals("broken") ? 500 : 200;
                    });
                }))
                .withMessageContaining(message);
    }
}
