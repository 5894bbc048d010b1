package dev.ariadne.sim.effects;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.collect.Iterables;
import dev.ariadne.sim.text.BinaryText;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.function.BiConsumer;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import java.util.zip.DeflaterOutputStream;
import java.util.zip.GZIPOutputStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests how the check of effects reads formats, keys, floating-point sums and repeated requests. */
class DecodingTest {
    private static StoredRow request(String column, String value, String... ignored) {
        Table stub = Table.ofRequests("stub", List.of()).withOrigin(Table.Origin.STUB);
        return new StoredRow("stub", stub, Map.of(column, value), List.of(ignored)::contains, new Formats());
    }

    private static List<String> differences(Consumer<FakeService> program) {
        return FakeService.check(program).differences().stream()
                .map(Difference::identity)
                .toList();
    }

    private static void assertFinds(String difference, BiConsumer<FakeService, BooleanSupplier> program) {
        assertThat(differences(app -> program.accept(app, () -> false))).isEmpty();
        assertThat(differences(app -> program.accept(app, () -> app.isHit))).containsExactly(difference);
    }

    @Test
    void forms_and_queries_have_a_cell_for_each_field() {
        assertThat(request("body", "amount=20&meta%5Bnote%5D=a+b%26c&tag=x&tag=y&data=%7B%22n%22%3A1%7D").cells)
                .isEqualTo(Map.of(
                        "body/amount",
                        "20",
                        "body/meta[note]",
                        "a b&c",
                        "body/tag",
                        "x",
                        "body/tag[2]",
                        "y",
                        "body/data/n",
                        "1"));
        assertThat(request("path", "/refunds?amount=5").cells)
                .isEqualTo(Map.of("path", "/refunds", "path/amount", "5"));
    }

    @Test
    void xml_has_a_cell_for_each_element_and_attribute() {
        String xml = """
                <?xml version="1.0"?>
                <s:pay xmlns:s="urn:s"><s:amount unit="EUR"> 5 </s:amount><i><![CDATA[<a]]></i><i/><trace><n>7</n></trace></s:pay>""";
        assertThat(request("body", xml, "body/pay/trace").cells)
                .isEqualTo(Map.of(
                        "body/pay/amount",
                        "5",
                        "body/pay/amount/@unit",
                        "EUR",
                        "body/pay/i",
                        "<a",
                        "body/pay/i[2]",
                        ""));
    }

    @Test
    void xml_does_not_include_a_file(@TempDir Path folder) throws IOException {
        Path file = Files.writeString(folder.resolve("entity"), "included");
        String xml = "<!DOCTYPE a [<!ENTITY e SYSTEM '" + file.toUri() + "'>]><a>x&e;</a>";
        assertThat(request("body", xml).cells).isEqualTo(Map.of("body/a", "x"));
    }

    @Test
    void unknown_format_stays_a_text_and_is_marked() {
        for (String body : List.of("refund 5", "YWI=", "YQ==", "a=%zz", "<a><b></a>", "{\"a\": 1", "<08><05>")) {
            assertThat(request("body", body).cells).isEqualTo(Map.of("body", body));
            assertThat(request("body", body).unreadable).containsExactly("body");
        }
        assertThat(request("body", "{}").unreadable).isEmpty();
    }

    @Test
    void compressed_data_is_expanded_unless_it_is_corrupt() throws IOException {
        for (boolean isGzip : List.of(true, false)) {
            var bytes = new ByteArrayOutputStream();
            try (OutputStream out = isGzip ? new GZIPOutputStream(bytes) : new DeflaterOutputStream(bytes)) {
                out.write("{\"amount\": 5}".getBytes(UTF_8));
            }
            assertThat(BinaryText.ofExpanded(bytes.toByteArray())).isEqualTo("{\"amount\": 5}");
            byte[] truncated = Arrays.copyOf(bytes.toByteArray(), 12);
            assertThat(BinaryText.ofExpanded(truncated)).isEqualTo(BinaryText.of(truncated));
        }
    }

    /** @param requests each is a method, a path below the operation's own, and a body */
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
    void short_doubled_and_repeated_refunds_have_different_evidence_but_the_same_former_id() {
        List<Difference> found = Stream.of(new int[] {5}, new int[] {40}, new int[] {20, 20})
                .map(amounts -> Iterables.getOnlyElement(differencesOfRefunds(amounts)))
                .toList();

        assertThat(found)
                .map(Difference::evidence)
                .doesNotHaveDuplicates()
                .doesNotContain(found.get(0).former().evidence());
        assertThat(found).map(Difference::former).containsOnly(found.get(0).former());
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

    @Test
    void foreign_keys_with_several_columns_or_to_a_unique_column_link_rows() {
        Table purchase = Table.of("purchase", List.of(Map.of("tenant", 1, "id", 7), Map.of("tenant", 2, "id", 7)))
                .withKey("tenant", "id");
        Table coupon = Table.of("coupon", List.of(Map.of("id", 3, "code", "X"))).withKey("id");
        Table item = Table.of("item", List.of(Map.of("tenant", 2, "parent", 7, "discount", "X"), Map.of("tenant", 2)))
                .withForeignKeys(List.of(
                        new Table.ForeignKey(List.of("tenant", "parent"), "purchase", List.of("tenant", "id")),
                        new Table.ForeignKey(List.of("discount"), "coupon", List.of("code"))));
        List<StoredRow> rows = FakeService.read(List.of(purchase, coupon, item));
        assertThat(rows.get(3).links.values()).containsExactly(rows.get(1).key, rows.get(2).key);
        assertThat(rows.get(4).links.values()).isEmpty();
        assertThat(rows.get(0).key).isNotEqualTo(rows.get(1).key);
    }

    /** No single column identifies a seat. A scan for each seat would take minutes. */
    @Test
    void many_shared_rows_are_recognized_despite_random_keys_and_order() {
        RowMatcher matcher = new RowMatcher();
        List<Integer> seats = new ArrayList<>(IntStream.range(0, 30_000).boxed().toList());
        seats.forEach(seat -> matcher.add(seat(seat, "learned")));
        Collections.shuffle(seats, new Random(1));
        assertThat(seats)
                .allMatch(seat -> matcher.takeNameFor(seat(seat, "new")).equals("learned" + seat));
    }

    private static Row seat(int seat, String run) {
        return new Row("seat", run + seat, Map.of("id", run + seat, "row", "" + seat / 200, "number", "" + seat % 200));
    }
}
