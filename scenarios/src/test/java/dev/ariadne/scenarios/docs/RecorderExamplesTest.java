package dev.ariadne.scenarios.docs;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs the examples of {@code Recorder} in docs/linearizability.md and docs/transactions.md. */
class RecorderExamplesTest {
    /** The system under test, which the examples assume. */
    private static final String FIXTURE = """
            Map<String, String> store = new TreeMap<>(Map.of("x", "old"));
            var tickets = new java.util.concurrent.atomic.AtomicInteger();
            var database = new Object() {
                final Map<String, List<Integer>> lists = new TreeMap<>();
                List<Integer> list(String key) { return lists.computeIfAbsent(key, unused -> new ArrayList<>()); }
                void append(String key, int element) { list(key).add(element); }
                void commit() {}
            };
            """;

    private static List<String> examples(String containing) {
        return Stream.of("linearizability.md", "transactions.md")
                .flatMap(page -> DocumentedBlock.of(Path.of("../docs", page)).stream())
                .map(DocumentedBlock::text)
                .filter(text -> text.contains(containing))
                .toList();
    }

    @Test
    void simulation_examples_are_part_of_a_test() throws Exception {
        assertThat(examples("@SimTest")).hasSize(1);
        assertThat(Files.readString(Path.of("src/test/java/examples/RecordedHistoryTest.java")))
                .containsIgnoringWhitespaces(examples("@SimTest").get(0));
    }

    @Test
    @Tag("live")
    void other_examples_run_and_all_their_operations_succeed(@TempDir Path directory) throws Exception {
        List<String> examples = examples("new Recorder()").stream()
                .filter(text -> !text.contains("@SimTest"))
                .map(text -> "{\n" + FIXTURE + text
                        + "\nassertThat(history.history().operations()).isNotEmpty().allMatch(Operation::ok);\n}\n")
                .toList();
        assertThat(examples).hasSize(4);
        ShownCode.run(
                String.join("", examples),
                directory,
                "static org.assertj.core.api.Assertions.assertThat",
                "java.net.ConnectException",
                "java.sql.SQLTransactionRollbackException",
                "dev.ariadne.checker.history.*",
                "dev.ariadne.checker.model.*",
                "dev.ariadne.checker.report.*",
                "dev.ariadne.checker.transaction.model.*",
                "dev.ariadne.checker.transaction.report.*");
    }
}
