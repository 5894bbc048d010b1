package debugging;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import planted.SourceLines;
import searching.Launches;

/** Checks {@code -Dsim.writes}, as {@code docs/debugging.md} describes it. A replay fails if the option changes its hash. */
@Tag("nightly")
class WritesTest {
    private final Launches launches = new Launches(Samples.class);

    private List<String> listing(String field) throws IOException {
        assertThat(launches.failures("keeps_stock", "seed=1", "writes=" + field))
                .isEmpty();
        return Files.readAllLines(Path.of("target/sim/debugging.Samples.keeps_stock/1.writes.txt"));
    }

    /** Returns the writes without their times, threads and stacks. */
    private List<String> changes(String field) throws IOException {
        return listing(field).stream()
                .filter(line -> !line.startsWith(" "))
                .map(line -> line.substring(line.indexOf("\"  ") + 3))
                .toList();
    }

    private String rejection(String field) {
        String message = launches.report("keeps_stock", "seed=1", "writes=" + field);
        assertThat(message).hasLineCount(1).startsWith("-Dsim.writes='" + field + "': ");
        return message;
    }

    @Test
    void assignment_is_listed_with_its_time_machine_thread_object_value_and_stack() throws IOException {
        List<String> lines = listing("debugging.Stock.total");

        assertThat(lines).hasSize(9);
        assertThat(lines.get(3)).matches("0\\.\\d{6} s  shop \"supplier\"  Stock#2\\.total = 4");
        assertThat(lines.get(4))
                .isEqualTo("    at debugging.Stock.add(" + SourceLines.place(Stock.class, "the sum") + ")");
        assertThat(lines.get(5)).startsWith("    at debugging.Stock.lambda$main$");
        assertThat(lines.get(6)).endsWith("shop \"main\"  Stock#1.total = 8");
    }

    @Test
    void map_entry_is_followed_through_a_view_and_other_keys_are_left_out() throws IOException {
        assertThat(changes("Stock.items[bolts]"))
                .containsExactly(
                        "Stock#2.items[bolts] is 4 after merge(\"bolts\", 4, <lambda>) returned 4",
                        "Stock#1.items[bolts] is 5 after merge(\"bolts\", 5, <lambda>) returned 5",
                        "Stock#1.items[bolts] is absent after removeIf(<lambda>) returned true");
    }

    @Test
    void change_that_no_probe_sees_is_reported_at_the_next_read() throws IOException {
        assertThat(changes("Stock.items"))
                .hasSize(7)
                .startsWith("Stock#1.items = {}")
                .last()
                .asString()
                .startsWith("Stock#1.items is {} at this read, after a write that Ariadne cannot see");
    }

    @Test
    void atomics_and_field_updaters_are_listed() throws IOException {
        assertThat(listing("Stock.ORDERS").get(1))
                .endsWith("<clinit>(" + SourceLines.place(Stock.class, "the initializer") + ")");
        assertThat(changes("Stock.ORDERS"))
                .hasSize(4)
                .endsWith("Stock.ORDERS is 10 after incrementAndGet() returned 10");
        assertThat(changes("Stock.version")).hasSize(3).endsWith("Stock#1.version = 2, by incrementAndGet");
    }

    @Test
    void field_of_a_class_in_a_jar_is_listed() throws IOException {
        assertThat(changes("com.google.common.base.Stopwatch.isRunning"))
                .containsExactly("Stopwatch#1.isRunning = true", "Stopwatch#1.isRunning = false");
    }

    @Test
    void values_whose_text_needs_locks_clocks_and_hashes_do_not_change_the_run() throws IOException {
        assertThat(launches.report("loses_entries", "seed=1", "writes=Ledger.seen"))
                .startsWith("Assertion failed at ");
        assertThat(Files.readString(Path.of("target/sim/debugging.Samples.loses_entries/1.writes.txt")))
                .contains("after add(30 EUR at ");
    }

    @Test
    void unknown_class_or_field_is_rejected_with_the_candidates() {
        assertThat(rejection("Stok.total")).contains("loaded no class Stok", "declare a field total: debugging.");
        assertThat(rejection("Stock.totl"))
                .contains("no field totl, but VERSION, ORDERS, items, version, total, backup.");
        assertThat(rejection("total")).contains("expected one field, such as com.acme.Pool.active");
        assertThat(launches.report("keeps_stock", "writes=Stock.total")).startsWith("-Dsim.writes applies to a replay");
    }
}
