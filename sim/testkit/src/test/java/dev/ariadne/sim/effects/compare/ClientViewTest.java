package dev.ariadne.sim.effects.compare;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ariadne.sim.effects.learn.Learner;
import dev.ariadne.sim.effects.rows.Operation;
import dev.ariadne.sim.effects.rows.Orders;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.ToIntFunction;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ClientViewTest {
    private static final int CREATE = 0;
    private static final int RENAME = 1;
    private static final int SHOW = 2;

    /** A service that creates, renames and shows a document. It caches the titles, and evicts them after each write. */
    private static final class Documents {
        final FakeService app;
        final Map<String, Map<String, Object>> rows = new HashMap<>();
        final Map<String, Object> cache = new HashMap<>();
        boolean evicts = true;

        Documents(FakeService app) {
            this.app = app;
            app.reads.add(SHOW);
            app.handle(id -> {
                rows.computeIfAbsent(id, any -> app.insert("document", "owner", id, "title", "old"));
                cache.remove(id);
            });
            app.handlers.add(this::rename);
            app.handlers.add(this::show);
        }

        int rename(Operation operation) {
            Map<String, Object> row = rows.get(operation.id);
            if (row == null || (row.get("title").equals("new") && !app.isHit)) {
                return row == null ? 404 : 409;
            }
            row.put("title", "new");
            cache.keySet().removeIf(id -> evicts && id.equals(operation.id));
            app.body = "{\"token\": " + app.random.nextInt() + ", \"title\": \"new\"}";
            return 200;
        }

        int show(Operation operation) {
            Map<String, Object> row = rows.get(operation.id);
            if (row == null) {
                return 404;
            }
            Object title = cache.computeIfAbsent(operation.id, any -> row.get("title"));
            app.body = "{\"title\": \"" + title + "\", \"request\": " + app.random.nextInt() + "}";
            return 200;
        }

        /** Renames a new document, whose cache then has the given title. */
        Operation renameAndCache(String title) {
            Operation operation = created();
            app.send(operation, List.of(RENAME));
            cache.put(operation.id, title);
            return operation;
        }

        Operation created() {
            Operation operation = app.newOperation();
            app.advance(operation, List.of(CREATE));
            return operation;
        }
    }

    private record Checked(EffectsCheck check, EffectsCheck.Result result) {
        List<String> failures() {
            return result.differences().stream().map(Difference::identity).toList();
        }

        void assertSilent() {
            assertThat(failures()).isEmpty();
            assertThat(result.gaps()).isEmpty();
        }
    }

    /** Learns a variant of the service, and checks the operations of a load on another instance. */
    private static Checked check(Consumer<Documents> variant, BiConsumer<Documents, List<Operation>> load) {
        Documents reference = new Documents(new FakeService(1, app -> {}));
        variant.accept(reference);
        Learned learned = Learner.learn(reference.app.settings(), reference.app);
        Documents documents = new Documents(new FakeService(2, app -> {}));
        variant.accept(documents);
        EffectsCheck check = new EffectsCheck(documents.app.settings(), documents.app, () -> learned);
        List<Operation> operations = new ArrayList<>();
        load.accept(documents, operations);
        return new Checked(check, check.finish(operations, Duration.ZERO));
    }

    private static Checked check(BiConsumer<Documents, List<Operation>> load) {
        return check(any -> {}, load);
    }

    private static void addStaleRead(Documents documents, List<Operation> load) {
        load.add(documents.renameAndCache("old"));
    }

    @Test
    void read_with_the_result_of_another_order_fails() {
        check((documents, load) -> load.add(documents.renameAndCache("new"))).assertSilent();

        assertThat(check(ClientViewTest::addStaleRead).result.differences())
                .map(each -> each.data().detail())
                .containsExactly("""
                        GET /2 contradicts the rows after a failed POST /1 (user-10007).
                        Responses: POST /1 returned 200.
                                              closest serial order   this run
                          GET /2.body/title   new                    old
                        The rows are right, but the read shows other rows for the whole recovery limit.""");
    }

    @Test
    void stale_read_may_expire_within_the_recovery_limit() {
        check((documents, load) -> {
                    addStaleRead(documents, load);
                    documents.app.after(390, documents.cache::clear);
                })
                .assertSilent();
    }

    @Test
    void read_that_no_order_has_fails() {
        Checked checked = check((documents, load) -> load.add(documents.renameAndCache("draft")));

        assertThat(checked.failures())
                .containsExactly("GET /2 returned an unusual result at the end, although the rows are right");
    }

    @Test
    void stale_read_fails_even_if_the_operations_before_all_faults_have_it_too() {
        Checked checked = check((documents, load) -> {
            addStaleRead(documents, load);
            documents.rows.keySet().forEach(id -> documents.cache.put(id, "old"));
        });

        assertThat(checked.failures())
                .containsExactly("GET /2 returned the result of another order, although the rows are right");
    }

    @Test
    void finding_about_one_member_does_not_hide_another_member_that_is_stale() {
        Checked checked = check((documents, load) -> {
            addStaleRead(documents, load);
            documents.app.handlers.set(SHOW, operation -> {
                int status = documents.show(operation);
                documents.app.body = documents.app.body.replace("}", ", \"restarted\": true}");
                return status;
            });
        });

        assertThat(checked.failures()).hasSize(2);
    }

    @Test
    void read_is_compared_although_each_operation_takes_another_shared_row() {
        Consumer<Documents> takingSeats = documents -> {
            Iterator<Map<String, Object>> seats = IntStream.range(0, 1_000)
                    .mapToObj(number -> documents.app.insert("seat", "name", "seat " + number, "balance", 0))
                    .toList()
                    .iterator();
            ToIntFunction<Operation> create = documents.app.handlers.get(CREATE);
            documents.app.handlers.set(CREATE, operation -> {
                if (!documents.rows.containsKey(operation.id)) {
                    FakeService.add(seats.next(), 1);
                }
                return create.applyAsInt(operation);
            });
        };

        assertThat(check(takingSeats, ClientViewTest::addStaleRead).failures()).hasSize(1);
    }

    @Test
    void read_that_only_raises_a_version_counts_as_a_write() {
        Checked checked = check(
                documents -> documents.app.handlers.set(SHOW, operation -> {
                    documents
                            .rows
                            .getOrDefault(operation.id, new HashMap<>())
                            .merge("version", 1, (old, one) -> (int) old + 1);
                    return documents.show(operation);
                }),
                (documents, load) -> {});

        assertThat(checked.check.racesWithReads()).isEmpty();
    }

    @Test
    void stale_read_after_a_fault_fails_even_if_it_may_show_ignored_data() {
        Checked checked = check(documents -> documents.app.ignored.add("document.id"), ClientViewTest::addStaleRead);

        assertThat(checked.failures()).hasSize(1);
    }

    @Test
    void missing_entity_after_a_lost_response_fails_unless_the_client_may_lack_a_cookie() {
        BiConsumer<Documents, List<Operation>> load = (documents, operations) -> {
            Operation operation = documents.app.newOperation();
            documents.app.send(operation, Collections.nCopies(Orders.COPIES_MAX, CREATE));
            operation.tail.forEach(attempt -> attempt.outcome = Operation.Outcome.FAILED);
            documents.rows.remove(operation.id);
            operations.add(operation);
        };
        Checked withCookie = check(documents -> documents.app.headers = "Set-Cookie: session=1", load);

        assertThat(check(load).failures()).hasSize(1);
        assertThat(withCookie.failures()).isEmpty();
        assertThat(withCookie.result.gaps()).singleElement().asString().contains("GET /2", "cookie");
    }

    @Test
    void test_can_ignore_a_read_or_one_member_of_it() {
        for (String name : List.of("GET /2", "GET /2.body/title")) {
            check(documents -> documents.app.ignored.add(name), ClientViewTest::addStaleRead)
                    .assertSilent();
        }
    }

    @Test
    void cache_that_no_write_evicts_is_listed_and_not_compared() {
        Checked checked = check(documents -> documents.evicts = false, ClientViewTest::addStaleRead);

        checked.assertSilent();
        assertThat(checked.check.racesWithReads()).isEmpty();
        assertThat(checked.result.summary().notCompared().get("GET /2")).contains("as with a cache");
    }

    @Test
    void list_of_all_entities_is_listed_and_not_compared() {
        Checked checked = check(
                documents -> documents.app.handlers.set(SHOW, any -> {
                    documents.app.body = "{\"total\": " + documents.rows.size() + "}";
                    return 200;
                }),
                ClientViewTest::addStaleRead);

        checked.assertSilent();
        assertThat(checked.result.summary().notCompared().get("GET /2")).contains("the same for all operations");
    }

    @Test
    void value_that_is_constant_in_each_run_is_hidden() {
        check(
                        documents -> {
                            int run = documents.app.random.nextInt();
                            documents.app.handlers.set(SHOW, operation -> {
                                int status = documents.show(operation);
                                documents.app.body = documents.app.body.replace("}", ", \"run\": " + run + "}");
                                return status;
                            });
                        },
                        (documents, load) -> load.add(documents.renameAndCache("new")))
                .assertSilent();
    }

    @Test
    void read_that_changes_data_races_as_a_write_and_is_not_repeated() {
        Checked checked = check(
                documents -> documents.app.handlers.set(SHOW, operation -> {
                    documents.app.insert("view", "document", operation.id);
                    return documents.show(operation);
                }),
                ClientViewTest::addStaleRead);

        checked.assertSilent();
        assertThat(checked.check.racesOfWrites()).contains(new Orders.Race(List.of(CREATE, RENAME), SHOW, SHOW));
        assertThat(checked.check.racesWithReads()).isEmpty();
        assertThat(check((documents, load) -> {}).check.racesWithReads()).hasSize(2);
    }

    private static void addTwoRenames(Documents documents, List<Operation> load) {
        Operation operation = documents.created();
        operation.isRace = true;
        documents.app.isHit = true;
        documents.app.send(operation, List.of(RENAME, RENAME));
        load.add(operation);
    }

    @Test
    void two_successes_of_a_request_whose_repetition_is_rejected_fail_unless_they_are_equal() {
        assertThat(check(ClientViewTest::addTwoRenames).failures())
                .containsExactly(
                        "Two copies of POST /1 succeeded with different responses, although a repetition is rejected");

        check((documents, load) -> {
                    addTwoRenames(documents, load);
                    load.get(0).tail.get(1).body = load.get(0).tail.get(0).body;
                })
                .assertSilent();
    }

    @ParameterizedTest
    @CsvSource({"1, 0, 0", "true, false, 0", "25, 0, 1", "1, null, 1", "1, 2, 1"})
    void racing_copy_may_report_that_it_has_changed_nothing(String usual, String ofLoser, int failures) {
        Checked checked = check(
                documents -> documents.app.handlers.set(RENAME, operation -> {
                    int status = documents.rename(operation);
                    documents.app.body = status == 200 ? "{\"changed\": " + usual + "}" : "{\"error\": 1}";
                    return 200;
                }),
                (documents, load) -> {
                    addTwoRenames(documents, load);
                    load.get(0).tail.get(1).body = "{\"changed\": " + ofLoser + "}";
                });

        assertThat(checked.failures()).hasSize(failures);
        assertThat(checked.result.gaps()).hasSize(1 - failures);
    }

    @ParameterizedTest
    @CsvSource({"true, 0", "false, 1"})
    void post_that_only_reads_may_show_a_passing_state_only_in_a_race(boolean isRace, int failures) {
        Checked checked = check(
                documents -> {
                    documents.app.reads.clear();
                    documents.app.independent.add(SHOW);
                },
                (documents, load) -> {
                    Operation operation = documents.created();
                    operation.isRace = isRace;
                    documents.app.send(operation, List.of(RENAME));
                    if (!isRace) {
                        operation.extendPrefix();
                    }
                    documents.app.send(operation, List.of(SHOW));
                    operation.tail.get(operation.tail.size() - 1).body = "{\"title\": \"half\"}";
                    load.add(operation);
                });

        assertThat(checked.failures()).hasSize(failures);
    }

    @ParameterizedTest
    @CsvSource({"FAILED, 0", "ACKNOWLEDGED, 1"})
    void client_may_read_the_entity_of_its_retry_if_it_has_missed_the_first_response(
            Operation.Outcome first, int failures) {
        Checked checked = check(
                documents -> {
                    documents.app.independent.add(SHOW);
                    documents.app.handlers.set(CREATE, operation -> {
                        documents.rows.putIfAbsent(
                                operation.id, documents.app.insert("document", "owner", operation.id, "title", "old"));
                        return 200;
                    });
                },
                (documents, load) -> {
                    Operation operation = documents.app.newOperation();
                    documents.app.send(operation, List.of(CREATE, CREATE));
                    operation.tail.get(0).outcome = first;
                    documents.cache.put(operation.id, "second");
                    load.add(operation);
                });

        assertThat(checked.failures()).hasSize(failures);
    }

    @Test
    void response_that_no_order_with_these_rows_has_fails() {
        Checked checked = check((documents, load) -> {
            load.add(documents.renameAndCache("new"));
            load.get(0).tail.get(0).body = "{\"token\": 1, \"title\": \"old\"}";
        });

        assertThat(checked.failures()).containsExactly("POST /1 had an unusual response, although the rows are right");
    }
}
