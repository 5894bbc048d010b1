package dev.ariadne.sim.effects.compare;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.collect.Iterables;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BiConsumer;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Tests how the check of effects compares repeated requests, refunds, floating-point sums and further databases. */
class ToleranceTest {
    private static List<String> differences(Consumer<FakeService> program) {
        return FakeService.check(program).differences().stream()
                .map(Difference::identity)
                .toList();
    }

    private static void assertFinds(String difference, BiConsumer<FakeService, BooleanSupplier> program) {
        assertThat(differences(app -> program.accept(app, () -> false))).isEmpty();
        assertThat(differences(app -> program.accept(app, () -> app.isHit))).containsExactly(difference);
    }

    private static List<String> differencesOfRequests(String usual, String requests) {
        return differences(app -> app.handle(id -> {
            for (String request : (app.isHit ? requests : usual).split(", ", -1)) {
                String[] parts = request.split(" ", -1);
                app.insert(
                        "stub",
                        "method",
                        parts[0],
                        "path",
                        "/" + id + parts[1],
                        "body",
                        "v=" + parts[2],
                        "response",
                        app.random.nextInt());
            }
        }));
    }

    @Test
    void repeated_put_or_delete_counts_once() {
        assertThat(differencesOfRequests(
                        "PUT /a x, PUT /a y, DELETE /b x",
                        "PUT /a x, PUT /a y, DELETE /b x, PUT /a x, PUT /a y, DELETE /b x"))
                .isEmpty();
    }

    @Test
    void other_path_or_body_and_late_repetition_and_repeated_post_all_count() {
        assertThat(differencesOfRequests("PUT /a x", "PUT /a x, PUT /b x")).hasSize(1);
        assertThat(differencesOfRequests("PUT /a x", "PUT /a y, PUT /a x")).hasSize(1);
        assertThat(differencesOfRequests("PUT /a x, DELETE /a x", "PUT /a x, DELETE /a x, PUT /a x"))
                .hasSize(1);
        assertThat(differencesOfRequests("POST /a x", "POST /a x, POST /a x")).hasSize(1);
    }

    @Test
    void put_without_an_owner_may_be_repeated() {
        assertThat(differences(app -> app.handle(id -> {
                    String path = "/products/" + app.random.nextInt(40);
                    for (int copy = app.isHit ? 2 : 1; copy > 0; copy--) {
                        app.insert("stub", "method", "PUT", "path", path);
                    }
                })))
                .isEmpty();
    }

    private static List<Difference> differencesOfRefunds(int... amounts) {
        return FakeService.check(app -> {
                    List<String> refunded = new ArrayList<>();
                    app.handlers.add(operation -> {
                        if (!app.has("orders", operation.id)) {
                            app.insert("stub", "path", "/charges", "body", "order=" + operation.id + "&amount=20");
                            for (int amount : app.isHit ? amounts : new int[0]) {
                                app.insert(
                                        "stub",
                                        "path",
                                        "/refunds",
                                        "body",
                                        "order=" + operation.id + "&amount=" + amount);
                                refunded.add(operation.id);
                            }
                            app.insert("orders", "name", operation.id, "status", app.isHit ? "REFUNDED" : "PAID");
                        }
                        return app.isHit ? 500 : refunded.contains(operation.id) ? 409 : 200;
                    });
                })
                .differences();
    }

    @Test
    void short_doubled_and_repeated_refunds_have_different_evidence() {
        List<Difference> found = Stream.of(new int[] {5}, new int[] {40}, new int[] {20, 20})
                .map(amounts -> Iterables.getOnlyElement(differencesOfRefunds(amounts)))
                .toList();

        assertThat(found).map(Difference::evidence).doesNotHaveDuplicates();
        assertThat(differencesOfRefunds(7))
                .map(Difference::evidence)
                .containsExactly(found.get(0).evidence());
        assertThat(differencesOfRefunds(20, 20, 20))
                .map(Difference::evidence)
                .containsExactly(found.get(2).evidence());
    }

    @Test
    void refunds_in_a_form_must_add_up_to_the_charge() {
        assertThat(differencesOfRefunds(20)).isEmpty();
        assertThat(differencesOfRefunds(15, 5)).isEmpty();
        assertThat(differencesOfRefunds(5)).hasSize(1);
        assertThat(differencesOfRefunds(20, 20)).hasSize(1);
    }

    @Test
    void floating_point_sums_are_learned_and_a_repeated_addition_is_found() {
        assertFinds("POST /0 left wrong values in till", (app, strikes) -> {
            var till = app.insert("till", "total", 0f);
            app.handle(id -> till.put("total", (float) till.get("total") + (strikes.getAsBoolean() ? 2 : 1) * 19.99f));
        });
        assertFinds("POST /0 left wrong values in till", (app, strikes) -> {
            var till = app.insert("till", "total", 1e6);
            app.handle(id ->
                    till.put("total", (double) till.get("total") - 1.0 / 3 - (strikes.getAsBoolean() ? 0.01 : 0)));
        });
    }

    @Test
    void duplicate_in_a_further_database_is_wrong() {
        Consumer<FakeService> program = app -> app.handle(id -> {
            app.insert("orders", "name", id);
            for (int copy = app.isHit ? 2 : 1; copy > 0; copy--) {
                app.insert("billing.invoice", "note", id);
            }
        });
        assertThat(differences(program)).containsExactly("An operation left extra rows in billing.invoice");
    }

    @Test
    void irregular_rows_in_a_further_database_do_not_prevent_learning() {
        Consumer<FakeService> program = app -> app.handle(id -> {
            app.insert("orders", "name", id);
            for (int copy = app.isHit ? 9 : app.random.nextInt(4); copy > 0; copy--) {
                app.insert("billing.invoice", "note", id);
            }
        });
        assertThat(differences(program)).isEmpty();
        assertThat(FakeService.check(program).gaps())
                .contains("the table billing.invoice, which gets different rows from equal operations");
    }

    @Test
    void member_with_a_serial_key_in_its_name_is_compared_by_its_value() {
        for (String format : List.of("ref=%s&qty[%d]=%d", "<cart ref='%s'><item%d qty='%d'/></cart>")) {
            int[] key = {0}; // the checked run has other keys than the learning run
            assertFinds(
                    "POST /0 left wrong values in stub",
                    (app, isHit) -> app.handle(id -> app.insert(
                            "stub",
                            "method",
                            "POST",
                            "path",
                            "/cart",
                            "body",
                            String.format(format, id, ++key[0], isHit.getAsBoolean() ? 2 : 1))));
        }
    }
}
