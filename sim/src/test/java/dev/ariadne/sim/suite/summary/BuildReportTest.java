package dev.ariadne.sim.suite.summary;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_16;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.ariadne.sim.engine.finding.AcceptedFile;
import dev.ariadne.sim.engine.settings.Options;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class BuildReportTest {
    @TempDir
    Path top;

    @Test
    void modules_and_forks_get_one_summary() throws IOException {
        save("core", result("a.ATest#x", Outcome.PASSED));
        save("core", result("a.BTest#y", Outcome.RACE));
        save("web", result("b.CTest#z", Outcome.NOT_SIMULATED));

        BuildReport.Ending ending = finish(Map.of("sim.results", "out"));

        assertThat(ending.hasFailures()).isTrue();
        assertThat(ending.text())
                .containsSubsequence(
                        "Ariadne simulated 2 of 3 tests: 1 passed, and 1 failed. Passed on a plain JVM: 1.",
                        "Races",
                        "core: a.BTest#y",
                        "Replay: mvn <test>",
                        "-Dsim.accept");
        assertThat(top.resolve("target/sim/summary.html")).content().contains("<code>mvn &lt;test&gt;</code>");
        assertThat(top.resolve("web/target/sim/summary.txt")).content().startsWith("Ariadne simulated 0 of 1 test");
        JsonNode json =
                new ObjectMapper().readTree(top.resolve("out/summary.json").toFile());
        assertThat(json.get("status").asText()).isEqualTo("failed");
        assertThat(json.findValuesAsText("outcome")).containsExactlyInAnyOrder("passed", "race", "not-simulated");
    }

    @Test
    void build_without_results_has_simulated_nothing() {
        assertThat(finish(Map.of()).hasSimulated()).isFalse();
    }

    @Test
    void accepting_keeps_comments_and_the_entries_that_may_still_be_needed() throws IOException {
        Path file = Files.writeString(top.resolve(AcceptedTests.FILE), """
                # Ticket 7
                flaky a.ATest#rare  # found by a hunt
                not-simulated a.ATest#now_simulated
                no-verdict a.Gone#test
                """);
        save(
                "",
                result("a.ATest#rare", Outcome.PASSED),
                result("a.ATest#now_simulated", Outcome.PASSED),
                result("a.ATest#new", Outcome.ORDER),
                result("a.ATest#broken", Outcome.FAILED));

        assertThat(finish(Map.of("sim.accept", "")).text())
                .containsSubsequence(
                        "flaky a.ATest#rare",
                        "It passed all its runs",
                        "no-verdict a.Gone#test",
                        "No test with this name ran",
                        "Added 1 test");
        assertThat(Files.readAllLines(file))
                .endsWith(
                        "# Ticket 7",
                        "flaky a.ATest#new  # the reason",
                        "flaky a.ATest#rare  # found by a hunt",
                        "no-verdict a.Gone#test");
    }

    @Test
    void entry_with_an_asterisk_covers_the_methods_of_its_class() throws IOException {
        Files.writeString(top.resolve(AcceptedTests.FILE), "flaky a.ATest#*");
        assertThat(new AcceptedTests(top).accepts("a.ATest#x", Outcome.RACE)).isTrue();
        assertThat(new AcceptedTests(top).accepts("a.BTest#x", Outcome.RACE)).isFalse();
        List<TestResult> results = List.of(result("a.ATest#w", Outcome.PASSED), result("a.ATest#x", Outcome.RACE));
        assertThat(new AcceptedTests(top).stale(results, true)).isEmpty();
        assertThat(new AcceptedTests(top).stale(results.subList(0, 1), true)).hasSize(1);
    }

    @Test
    void file_is_read_as_editors_on_windows_save_it() throws IOException {
        String text = "flaky\ta.ATest#x \r\n\r\nno-verdict a.ATest#y\r\n";
        for (byte[] bytes : List.of(("\ufeff" + text).getBytes(UTF_8), text.getBytes(UTF_16))) {
            Files.write(top.resolve(AcceptedTests.FILE), bytes);
            AcceptedTests accepted = new AcceptedTests(top);
            assertThat(accepted.accepts("a.ATest#x", Outcome.RACE)).isTrue();
            assertThat(accepted.accepts("a.ATest#y", Outcome.NO_VERDICT)).isTrue();
            assertThat(accepted.accepts("a.ATest#x", Outcome.FAILED)).isFalse();
        }
    }

    @Test
    void rewriting_keeps_the_comments_of_a_file_with_byte_order_marks() throws IOException {
        Path file = top.resolve(AcceptedTests.FILE);
        Files.writeString(file, "# Zürich\r\n\ufeffflaky a.ATest#x  # café\r\n", UTF_16);
        AcceptedFile.update(top, contents -> {});
        assertThat(Files.readString(file)).endsWith("\n# Zürich\nflaky a.ATest#x  # café\n");
    }

    @Test
    void file_with_malformed_bytes_opens_but_is_not_rewritten() throws IOException {
        byte[] bytes = "\nflaky a.ATest#x  # café\n".getBytes(ISO_8859_1);
        Path file = Files.write(top.resolve(AcceptedTests.FILE), bytes);
        assertThat(new AcceptedFile(top).entries()).hasSize(1);
        assertThatThrownBy(() -> AcceptedFile.update(top, contents -> {}))
                .hasMessage("Cannot update " + file + ": line 2: the text is not valid UTF-8; save the file as UTF-8");
        assertThat(file).hasBinaryContent(bytes);
    }

    @Test
    void malformed_line_is_rejected_with_its_number() throws IOException {
        Files.writeString(top.resolve(AcceptedTests.FILE), "\nflakey a.ATest#x\n");
        assertThatThrownBy(() -> new AcceptedTests(top))
                .hasMessageContaining("ariadne-accepted.txt, line 2: 'flakey a.ATest#x' is not a valid entry");
    }

    @Test
    void difference_of_a_container_is_listed_once_and_does_not_fail_the_build() throws IOException {
        for (String module : List.of("a", "b")) {
            new JvmResults(
                            module,
                            List.of(result("a.ATest#x", Outcome.PASSED)),
                            0,
                            List.of(),
                            List.of("db:1 ignores <X>."))
                    .saveIn(top.resolve("results"));
        }

        BuildReport.Ending ending = finish(Map.of());

        assertThat(ending.hasFailures()).isFalse();
        assertThat(ending.text())
                .containsOnlyOnce("Containers that differ from their images\n  db:1 ignores <X>.\nPage");
        assertThat(top.resolve("target/sim/summary.html")).content().containsOnlyOnce("db:1 ignores &lt;X&gt;.");
        assertThat(top.resolve("target/sim/summary.json")).content().containsOnlyOnce("db:1 ignores");
    }

    private static TestResult result(String key, Outcome outcome) {
        return new TestResult(
                key,
                key,
                outcome,
                outcome != Outcome.NOT_SIMULATED,
                false,
                4,
                1,
                "the reason",
                "",
                "mvn <test>",
                "",
                PlainRun.DONE,
                List.of());
    }

    private void save(String module, TestResult... results) {
        new JvmResults(module, List.of(results), 0, List.of(), List.of()).saveIn(top.resolve("results"));
    }

    private BuildReport.Ending finish(Map<String, String> options) {
        return BuildReport.finish(
                top.resolve("results"),
                top,
                top.resolve("target/sim"),
                true,
                new Options(name -> Optional.ofNullable(options.get(name))));
    }
}
