package dev.ariadne.sim.effects.compare;

import static dev.ariadne.sim.effects.compare.FakeService.add;
import static org.assertj.core.api.Assertions.assertThat;

import dev.ariadne.sim.effects.learn.Learner;
import dev.ariadne.sim.effects.rows.Disturbance;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests the roles that the check derives from behaviour. The names of the tables and columns are meaningless on purpose. */
@Tag("live")
class LearnedRolesTest {
    private static List<String> differences(Consumer<FakeService> program) {
        return FakeService.check(program).differences().stream()
                .map(Difference::identity)
                .toList();
    }

    @ParameterizedTest
    @CsvSource({"false, 0", "true, 1"})
    void counter_that_a_restart_resets_is_found(boolean resets, int found) {
        assertThat(differences(app -> {
                    int[] last = {0};
                    app.atRestart.add(() -> last[0] = resets ? 0 : last[0] + 50);
                    app.handle(id -> {
                        if (app.isHit) {
                            app.restart();
                        }
                        app.insert("a", "name", id, "b", "INV-" + ++last[0]);
                    });
                }))
                .hasSize(found);
    }

    /** A hit request rewrites a shared text. So does each later request that follows the given pause. */
    @ParameterizedTest
    @CsvSource({"60, 0", "0, 1", "100000, 1"})
    void shared_text_may_change_if_it_also_does_so_only_after_a_pause(int pauseSeconds, int found) {
        assertThat(differences(app -> {
                    var session = app.insert("b", "v", "first");
                    Duration[] last = {Duration.ZERO};
                    boolean[] wasHit = {false};
                    app.handle(id -> {
                        app.insert("a", "name", id);
                        wasHit[0] |= app.isHit;
                        if (app.isHit
                                || (wasHit[0] && app.elapsed().minus(last[0]).toSeconds() >= pauseSeconds)) {
                            session.put("v", "text " + app.random.nextInt());
                        }
                        last[0] = app.elapsed();
                    });
                }))
                .hasSize(found);
    }

    /** A hit request advances a shared number twice, and skips one key. */
    private static Consumer<FakeService> skippingKeys(boolean isSerial) {
        return app -> {
            app.serialKeys.addAll(isSerial ? List.of("a") : List.of());
            var counter = app.insert("b", "balance", 0);
            app.handle(id -> {
                add(counter, app.isHit ? 2 : 1);
                app.insert("a", "id", counter.get("balance"), "name", id);
            });
        };
    }

    @Test
    void gap_in_the_keys_from_a_table_is_no_finding() {
        EffectsCheck.Result result = FakeService.check(skippingKeys(false));

        assertThat(result.differences()).isEmpty();
        assertThat(result.gaps()).singleElement().asString().contains("b.balance", "generated keys");
    }

    @Test
    void total_that_keeps_step_with_the_keys_of_the_database_must_be_right() {
        assertThat(differences(skippingKeys(true))).containsExactly("POST /0 left wrong values in b");
    }

    @ParameterizedTest
    @ValueSource(ints = {3, 5, 50})
    void keys_may_be_allocated_in_blocks(int size) {
        assertThat(differences(app -> {
                    var counter = app.insert("b", "balance", 0);
                    int[] last = {0};
                    app.atRestart.add(() -> last[0] = (int) counter.get("balance"));
                    app.handle(id -> {
                        if (app.isHit) {
                            app.restart();
                        }
                        add(counter, last[0] == (int) counter.get("balance") ? size : 0);
                        app.insert("a", "id", ++last[0], "name", id);
                    });
                }))
                .isEmpty();
    }

    @ParameterizedTest
    @CsvSource({"1, 0", "0, 1"})
    void shared_version_may_count_a_compensation(int restocked, int found) {
        assertThat(differences(app -> {
                    var product = app.insert("a", "balance", 10_000, "v", 0);
                    app.handle(id -> {
                        app.insert("b", "name", id);
                        add(product, app.isHit ? restocked - 2 : -1);
                        product.put("v", (int) product.get("v") + (app.isHit ? 3 : 1));
                    });
                }))
                .hasSize(found);
    }

    /** The usual work on a job has two commits, each of which increments {@code v}. A hit job ends with the given values instead. */
    private static Consumer<FakeService> job(boolean hasOwner, Map<String, Object> ifHit) {
        return app -> app.handle(id -> {
            boolean isHit = app.isHit;
            app.insert("a", "name", id);
            var job = app.insert("b", "name", hasOwner ? id : "any", "s", "P", "v", 0, "left", 5, "e", "");
            app.after(1, () -> job.putAll(Map.of("s", "Q", "v", 1)));
            app.after(2, () -> {
                job.putAll(Map.of("s", "R", "v", 2));
                job.putAll(isHit ? ifHit : Map.of());
            });
        });
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void recovery_may_skip_a_version_or_count_its_attempts_but_must_finish(boolean hasOwner) {
        assertThat(differences(job(hasOwner, Map.of("v", 1)))).isEmpty();
        assertThat(differences(job(hasOwner, Map.of("v", 4, "left", 3, "e", "timed out"))))
                .isEmpty();
        assertThat(differences(job(hasOwner, Map.of("s", "Q", "v", 4, "e", "timed out"))))
                .hasSize(1);
    }

    /** A hit request fails, and its saga ends in a new status. The ledger then has the given reversal, unless that is 0. */
    private static Consumer<FakeService> saga(int reversal) {
        return app -> app.handlers.add(operation -> {
            if (app.has("a", operation.id)) {
                return 409;
            }
            var order = app.insert("a", "name", operation.id, "s", "P", "v", 0);
            app.insert("item", "p", order.get("id"), "n", 2);
            var event = app.insert("box", "p", order.get("id"), "type", "X", "tries", 0);
            app.commit();
            event.putAll(Map.of("tries", 1, "done", "yes"));
            app.insert("ledger", "p", order.get("id"), "m", -20);
            app.commit();
            order.putAll(Map.of("s", app.isHit ? "Z" : "Q", "v", 1));
            if (app.isHit) {
                app.insert("box", "p", order.get("id"), "type", "Y", "tries", 1, "done", "yes");
            }
            if (app.isHit && reversal != 0) {
                app.insert("ledger", "p", order.get("id"), "m", reversal);
            }
            return app.isHit ? 500 : 200;
        });
    }

    @ParameterizedTest
    @CsvSource({"20, false, 0", "5, false, 1", "20, true, 0", "5, true, 1", "0, true, 1"})
    void saga_keeps_its_items_and_events_but_must_reverse_its_amounts(int reversal, boolean isDeclared, int found) {
        assertThat(differences(saga(reversal).andThen(app -> app.compensated.add(isDeclared ? "Z" : "another"))))
                .hasSize(found);
    }

    @Test
    void abandoned_entry_with_the_key_of_its_order_is_wrong() {
        assertThat(differences(app -> app.handle(id -> {
                    if (!app.has("a", id)) {
                        boolean isHit = app.isHit;
                        app.insert("a", "id", id);
                        var entry = app.insert("b", "id", id, "s", "P");
                        app.after(1, () -> {
                            entry.put("s", isHit ? "Z" : "Q");
                            if (!isHit) {
                                app.insert("topic", "key", id);
                            }
                        });
                    }
                })))
                .hasSize(1);
    }

    @Test
    void differences_in_a_history_are_one_finding_that_names_its_setting() {
        Consumer<FakeService> program = app -> {
            Map<String, Map<String, Object>> rows = new HashMap<>();
            int[] hits = {0};
            app.handle(id -> {
                rows.computeIfAbsent(id, any -> app.insert("a", "name", id, "s", "P"));
                app.insert("b", "name", id, "what", "create");
            });
            app.handlers.add(operation -> {
                rows.get(operation.id).put("s", "Q");
                int entries = app.isHit ? 5 * (hits[0]++ % 2) : 1;
                IntStream.range(0, entries).forEach(i -> app.insert("b", "name", operation.id, "what", "edit"));
                return 200;
            });
        };

        List<Difference> all = FakeService.check(program).differences();

        assertThat(all)
                .singleElement()
                .satisfies(found -> assertThat(found.data().detail()).endsWith("add .ignoring(\"b\")."));
        assertThat(differences(program.andThen(app -> app.ignored.add("b")))).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({"from 1 to 2, no change, 0", "RAISED, KEPT, 1", "1, 0, 1"})
    void racing_entry_of_a_history_may_differ_only_in_its_prose(String first, String repeated, int found) {
        assertThat(differences(app -> {
                    app.races = true;
                    app.disturbance = Disturbance.NONE;
                    app.handle(id -> {
                        boolean exists = app.has("a", id);
                        app.insert("b", "name", id, "text", exists && !app.isHit ? repeated : first);
                        if (!exists) {
                            app.insert("a", "name", id);
                        }
                    });
                }))
                .hasSize(found);
    }

    @Test
    void report_of_a_lost_asynchronous_entry_names_its_setting() {
        EffectsCheck.Result result = FakeService.check(app -> app.handle(id -> {
            app.insert("a", "name", id);
            if (!app.isHit) {
                app.after(1, () -> app.insert("b", "name", id));
            }
        }));

        assertThat(result.differences().get(0).data().detail()).endsWith("add .ignoring(\"b\").");
    }

    @ParameterizedTest
    @CsvSource({"false, 0", "true, 1"})
    void column_with_the_keys_of_a_table_links_its_row_without_a_foreign_key(boolean misattributes, int found) {
        assertThat(differences(app -> {
                            int[] last = {0};
                            app.handle(id -> {
                                last[0] += app.isHit ? 3 : 1;
                                app.insert("a", "id", last[0], "name", id);
                                int parent = app.isHit && misattributes ? last[0] - 3 : last[0];
                                app.insert("b", "p", parent, "line", 1);
                                app.insert("b", "p", last[0], "line", 2);
                            });
                        })
                        .stream()
                        .filter(text -> text.contains("too few rows in b")))
                .hasSize(found);
    }

    @Test
    void small_numbers_that_resemble_the_first_keys_link_no_row() {
        FakeService service = new FakeService(1, app -> {
            int[] last = {0};
            app.handle(id -> {
                app.insert("a", "id", ++last[0], "name", id);
                List.of(1, 2).forEach(line -> app.insert("b", "line", line));
            });
        });

        assertThat(Learner.learn(service.settings(), service).references).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(strings = {"[2026,1,1,0,0,%d,5]", "17672256%02d000", "\"n%d\""})
    void repeated_put_may_differ_in_a_time_or_a_nonce(String format) {
        for (int total : List.of(20, 5)) {
            assertThat(differences(app -> app.handle(id -> {
                        for (int copy = app.isHit ? 2 : 1; copy > 0; copy--) {
                            String body = " \n{\"x\": " + format.formatted(app.random.nextInt(60)) + ", \"total\": "
                                    + (copy == 2 ? total : 20) + "}";
                            app.insert("stub", "method", "PUT", "path", "/" + id, "body", body);
                        }
                    })))
                    .hasSize(total == 20 ? 0 : 1);
        }
    }

    @Test
    void json_may_begin_with_white_space() {
        EffectsCheck.Result result = FakeService.check(app -> app.handle(id -> app.insert(
                "stub", "method", "POST", "path", "/" + id, "body", " \r\n{\"m\": " + (app.isHit ? 5 : 20) + "}")));

        assertThat(result.gaps()).isEmpty();
        assertThat(result.differences().get(0).data().detail()).contains("stub.body/m");
    }
}
