package dev.ariadne.scenarios.docs;

import static org.assertj.core.api.Assertions.assertThat;

import clojure.java.api.Clojure;
import dev.ariadne.scenarios.cli.Console;
import dev.ariadne.sim.nemesis.PlanText;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Runs the Java, Clojure and command-line examples in CONTRIBUTING.md, docs/linearizability.md, docs/transactions.md and
 * docs/plans.md.
 */
@Tag("live")
class ShownExamplesTest {
    private static final String COMMAND = "$ ./ariadne ";

    @TempDir
    Path directory;

    private static List<DocumentedBlock> blocks(String page) {
        return DocumentedBlock.of(Path.of("..", page));
    }

    private static String code(String page, String language) {
        return blocks(page).stream()
                .filter(block -> block.language().equals(language))
                .map(DocumentedBlock::text)
                .filter(text -> !text.contains("new Recorder()")
                        && !text.contains("@SimTest")) // RecorderExamplesTest runs these
                .findFirst()
                .orElseThrow();
    }

    /** Returns the files that the pages refer to. */
    private Map<String, String> histories() throws IOException {
        String stale = code("docs/linearizability.md", "");
        String skew = Files.readString(Path.of("examples/histories/skew.edn"));
        Files.writeString(directory.resolve("stale.edn"), stale);
        Files.writeString(directory.resolve("skew.edn"), skew);
        return Map.of("docs/linearizability.md", stale, "docs/transactions.md", skew);
    }

    @Test
    void check_prints_the_documented_output() throws IOException {
        for (String page : histories().keySet()) {
            String shown = blocks(page).stream()
                    .map(DocumentedBlock::text)
                    .filter(text -> text.startsWith(COMMAND))
                    .findFirst()
                    .orElseThrow();
            String[] command = shown.lines()
                    .findFirst()
                    .orElseThrow()
                    .substring(COMMAND.length())
                    .split(" ");
            command[1] = directory.resolve(command[1]).toString();
            assertThat(Console.run(command).out().stripTrailing())
                    .as(page)
                    .isEqualToNormalizingNewlines(
                            shown.lines().skip(1).reduce((a, b) -> a + "\n" + b).orElseThrow());
        }
    }

    @Test
    void the_code_in_Java_runs() throws Exception {
        histories();
        String code = Stream.of("docs/linearizability.md", "docs/transactions.md", "CONTRIBUTING.md")
                .map(page -> "{\n" + code(page, "java") + "\n}\n")
                .collect(Collectors.joining())
                .replace("Path.of(\"", "Path.of(\"" + directory.toString().replace('\\', '/') + "/");
        ShownCode.run(
                code,
                directory,
                "static org.assertj.core.api.Assertions.*",
                "dev.ariadne.checker.history.*",
                "dev.ariadne.checker.model.*",
                "dev.ariadne.checker.search.*",
                "dev.ariadne.checker.transaction.history.*",
                "dev.ariadne.checker.transaction.isolation.*",
                "dev.ariadne.checker.transaction.model.*",
                "dev.ariadne.checker.transaction.report.*",
                "dev.ariadne.scenarios.catalog.*",
                "dev.ariadne.scenarios.run.*",
                "dev.ariadne.sim.world.*");
    }

    @Test
    void the_code_in_Clojure_runs() throws Exception {
        Map<String, String> histories = histories();
        for (String page : histories.keySet()) {
            String history = "(def history [" + histories.get(page) + "])\n";
            Object verdict = Clojure.var("clojure.core", "load-string").invoke(history + code(page, "clojure"));
            assertThat(verdict).as(page).asString().contains(":valid? false");
        }
    }

    @Test
    void the_plan_can_be_read() throws Exception {
        assertThat(PlanText.read(blocks("docs/plans.md").get(0).text() + "\n").faults())
                .hasSize(1);
    }
}
