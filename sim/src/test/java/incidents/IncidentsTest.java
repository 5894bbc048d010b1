package incidents;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import searching.Launches;

/**
 * Checks the reports of the small bugs in this package, which are modelled on public incident reports. The evidence or the cause must name a line that is marked
 * with {@code // cause}. The test runs a sample of the bugs, or those that {@code -Dincidents=NAME,...} or {@code -Dincidents=all} selects.
 */
@Tag("nightly")
class IncidentsTest {
    private static final Path SOURCES = Path.of(System.getProperty("ariadne.top"), "sim/src/test/java/incidents");

    /** Bugs whose evidence {@code ReportsTest} does not cover. */
    private static final List<String> SAMPLE =
            List.of("BlockedBroadcastBug", "InheritedEphemeralBug", "HalfOpenWatchBug", "TruncatedDownloadBug");

    /** The reports of these bugs name only other lines than the marked ones. */
    private static final List<String> UNEXPLAINED = List.of(
            "DuplicateVoteBug",
            "EmptyPrimarySyncBug",
            "ForeignUnlockBug",
            "FutureTokenBug",
            "LostDatabaseSelectionBug",
            "OverlappingRoundsBug",
            "PurgedTombstoneBug",
            "RingOverrunBug",
            "StaleFragmentBug",
            "UnfinishedArchiveBug");

    static Stream<String> bugs() throws IOException {
        String chosen = System.getProperty("incidents", String.join(",", SAMPLE));
        if (!chosen.equals("all")) {
            return Stream.of(chosen.split(","));
        }
        try (Stream<Path> files = Files.list(SOURCES)) {
            return files
                    .map(file -> file.getFileName().toString().replace(".java", ""))
                    .filter(name -> name.endsWith("Bug"))
                    .sorted()
                    .toList()
                    .stream();
        }
    }

    @ParameterizedTest
    @MethodSource("bugs")
    void report_has_only_the_needed_faults_and_names_a_marked_line(String bug) throws Exception {
        List<String> reports =
                new Launches(Class.forName("incidents." + bug)).failures("fails", "failures=1", "shrink=180");

        int needed = bug.equals("RetriedSyncBug") ? 2 : 1; // a failed sync and a power loss
        assertThat(reports).singleElement().asString().contains("aults (" + needed + " of ");
        if (!UNEXPLAINED.contains(bug)) {
            assertThat(Launches.find("(?s)aults \\((.*)\nReplay: ", reports.get(0)))
                    .containsAnyOf(markedLines(bug));
        }
    }

    private static String[] markedLines(String bug) throws IOException {
        List<String> lines = Files.readAllLines(SOURCES.resolve(bug + ".java"));
        return IntStream.range(0, lines.size())
                .filter(index -> lines.get(index).endsWith("// cause"))
                .mapToObj(index -> bug + ".java:" + (index + 1))
                .toArray(String[]::new);
    }
}
