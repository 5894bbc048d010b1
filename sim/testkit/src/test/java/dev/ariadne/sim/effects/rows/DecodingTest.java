package dev.ariadne.sim.effects.rows;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.ariadne.sim.effects.Table;
import dev.ariadne.sim.text.BinaryText;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.IntStream;
import java.util.zip.DeflaterOutputStream;
import java.util.zip.GZIPOutputStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests how the check of effects reads formats and keys. */
class DecodingTest {
    private static StoredRow request(String column, String value, String... ignored) {
        Table stub = Table.ofRequests("stub", List.of()).withOrigin(Table.Origin.STUB);
        return new StoredRow("stub", stub, Map.of(column, value), List.of(ignored)::contains, new Formats());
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

    @Test
    void foreign_keys_with_several_columns_or_to_a_unique_column_link_rows() {
        Table purchase = Table.of("purchase", List.of(Map.of("tenant", 1, "id", 7), Map.of("tenant", 2, "id", 7)))
                .withKey("tenant", "id");
        Table coupon = Table.of("coupon", List.of(Map.of("id", 3, "code", "X"))).withKey("id");
        Table item = Table.of("item", List.of(Map.of("tenant", 2, "parent", 7, "discount", "X"), Map.of("tenant", 2)))
                .withForeignKeys(List.of(
                        new Table.ForeignKey(List.of("tenant", "parent"), "purchase", List.of("tenant", "id")),
                        new Table.ForeignKey(List.of("discount"), "coupon", List.of("code"))));
        Settings settings = new Settings(
                "user",
                List.of(),
                Map.of("db", () -> List.of(purchase, coupon, item)),
                Map.of(),
                List.of(),
                List.of(),
                List.of(),
                Duration.ZERO);
        List<StoredRow> rows = new StoreReader(settings).read().usual();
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
