package planted;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import searching.Launches;

/** Compares whole reports with the files in {@code planted/reports}. {@code -Ddocs.update} rewrites those files; read their diff as a user would. */
class ReportsTest {
    private static final Path FOLDER =
            Path.of(System.getProperty("ariadne.top"), "sim/src/test/resources/planted/reports");

    @ParameterizedTest
    @CsvSource({"SixBugs, opposite_transfers_complete", "SixBugs, starts_with_a_minimal_configuration"})
    void report_of_a_run_without_faults(String type, String method) throws Exception {
        check(type, method);
    }

    @Tag("live")
    @ParameterizedTest
    @CsvSource({
        "SixBugs, acknowledged_entries_survive",
        "SixBugs, saved_documents_can_be_read",
        "SixBugs, each_deposit_counts_once",
        "SixBugs, reports_are_stored_in_the_order_of_their_leases",
        "UnpatternedBugs, crash_between_two_writes",
        "UnpatternedBugs, counter_in_memory",
        "UnpatternedBugs, ids_from_the_wall_clock",
        "UnpatternedBugs, swallowed_write_error",
        "UnpatternedBugs, periodic_task_ends_at_its_first_exception",
        "ClientBugs, exception_leaves_a_lock_held",
        "ClientBugs, sender_ends_at_its_first_failure",
        "ClientBugs, failed_load_is_cached",
        "ClientBugs, harmless_retry_beside_a_wrong_count"
    })
    @Tag("rotated")
    void report_of_a_run_with_faults(String type, String method) throws Exception {
        check(type, method);
    }

    private static void check(String type, String method) throws ClassNotFoundException, IOException {
        String report = new Launches(Class.forName("planted." + type)).report(method, "failures=1");
        // The hash and exact times depend on the JDK. The replay command and the paths depend on the build.
        String text = report.replaceAll("hash \\p{XDigit}{16}", "hash HASH")
                        .replaceAll("@\\d+ns", "@TIME")
                        .replaceAll(" +# on commit .*", "")
                        .replaceAll("[\\w/]*target/sim/", "target/sim/")
                        .replaceAll("(?m)^Replay: .*? '?-Dsim\\.(seed|plan)", "Replay: COMMAND -Dsim.$1")
                        .replaceAll("(?m)^Verify: .*? '?-Dsim\\.verify", "Verify: COMMAND -Dsim.verify")
                + "\n";
        Path file = FOLDER.resolve(method + ".txt");
        if (Boolean.getBoolean("docs.update")) {
            Files.writeString(file, text);
        }
        assertThat(file).content().isEqualToNormalizingNewlines(text);
    }
}
