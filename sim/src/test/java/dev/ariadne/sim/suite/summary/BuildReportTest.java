package dev.ariadne.sim.suite.summary;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.ariadne.sim.engine.run.FindingId;
import dev.ariadne.sim.engine.settings.Options;
import dev.ariadne.sim.suite.run.Progress;
import dev.ariadne.sim.suite.summary.JvmResults.Search;
import dev.ariadne.sim.suite.summary.SuiteFinding.Reproduction;
import dev.ariadne.sim.suite.summary.TestResult.Status;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class BuildReportTest {
    private static final Endpoint.Request RACED = new Endpoint.Request("a.ATest#x", 1, true, "");

    @TempDir
    Path top;

    @ParameterizedTest
    @CsvSource({"sim.cpu, false", "sim.plan, true"})
    void new_build_deletes_the_previous_summary_unless_it_is_a_replay(
            String option, boolean remains, @TempDir Path folder) throws IOException {
        Path summary = Files.writeString(folder.resolve("summary.json"), "{}");

        BuildReport.begin(
                folder, List.of(folder), new Options(name -> Optional.of("1m").filter(any -> name.equals(option))));

        assertThat(Files.exists(summary)).isEqualTo(remains);
    }

    @Test
    void modules_and_forks_get_one_list_of_findings() throws IOException {
        save("core", Search.NONE, List.of(), result("a.ATest#x", FindingKind.FAULT));
        save("core", Search.NONE, List.of(), result("a.BTest#y", FindingKind.RACE, FindingKind.FAULT));
        save(
                "web",
                Search.NONE,
                List.of(),
                new TestResult(
                        "b.CTest#z",
                        "CTest.z",
                        Status.NOT_SIMULATED,
                        1,
                        0,
                        List.of(),
                        List.of(),
                        List.of("It escapes.")));

        BuildReport report = finish(Map.of("sim.results", "out"));

        assertThat(report.hasFailures()).isTrue();
        assertThat(report.text().replaceAll("from a.\\w+#\\w", "from TEST")).isEqualTo("""
                Ariadne simulated 2 of 3 tests: 0 passed, and 2 failed. Passed on a plain JVM: 1. Runs: 9. Findings: 2.

                Race: the subject (1 of 4 runs) [core]
                  the reason
                  Finding 3fa2c1-9b0e, from TEST
                  Replay: mvn <test>

                Error handling: the subject [core]
                  the reason
                  Finding 3fa2c1-9b0e, from TEST
                  Replay: mvn <test>

                Not checked:
                  - db:1 ignores <X>.
                  - web: CTest.z: It escapes.
                To postpone the findings that have an ID, run the build with -Dsim.accept (SIM_ACCEPT=true).
                Page: target/sim/summary.html""");
        assertThat(top.resolve("target/sim/summary.html"))
                .content()
                .contains("<code>mvn &lt;test&gt;</code>")
                .containsOnlyOnce("db:1 ignores &lt;X&gt;.");
        assertThat(top.resolve("web/target/sim/summary.txt")).content().startsWith("Ariadne simulated 0 of 1 test");
        JsonNode json =
                new ObjectMapper().readTree(top.resolve("out/summary.json").toFile());
        assertThat(json.get("status").asText()).isEqualTo("failed");
        assertThat(json.get("findings").findValuesAsText("kind")).containsExactly("race", "fault");
        assertThat(json.get("notChecked").findValuesAsText("reason"))
                .containsExactly("db:1 ignores <X>.", "It escapes.");
    }

    @Test
    void missing_check_does_not_fail_the_build() {
        save("", Search.NONE, List.of(), result("a.ATest#x"));

        assertThat(finish(Map.of()))
                .extracting(BuildReport::hasFailures, BuildReport::lack)
                .containsExactly(false, "");
    }

    @Test
    void build_without_results_has_simulated_nothing() {
        assertThat(finish(Map.of()).lack()).startsWith("Ariadne simulated no test");
    }

    @Test
    void search_that_has_checked_nothing_fails() {
        save("", Search.FAULTS, List.of(), result("a.ATest#x"));
        assertThat(finish(Map.of()).lack()).startsWith("Ariadne injected no fault");

        save(
                "",
                Search.REQUESTS,
                List.of(new Endpoint("POST /a", List.of(), 0, 0, List.of(Endpoint.NOT_CALLED))),
                result("a.ATest#x"));
        assertThat(finish(Map.of()).lack()).startsWith("Ariadne checked no write endpoint");
    }

    @Test
    void endpoint_is_checked_if_one_fork_has_checked_it() {
        save(
                "",
                Search.REQUESTS,
                List.of(new Endpoint("POST /a", List.of(RACED), 3, 0, List.of())),
                result("a.ATest#x"));
        save(
                "",
                Search.REQUESTS,
                List.of(new Endpoint("POST /a", List.of(), 0, 0, List.of(Endpoint.NOT_CALLED))),
                result("a.BTest#x"));

        BuildReport report = finish(Map.of());

        assertThat(report.lack()).isEmpty();
        assertThat(report.text())
                .contains("Checked:\n  - POST /a (1 of 1 call, 3 experiments)")
                .doesNotContain(Endpoint.NOT_CALLED);
    }

    @Test
    void forks_keep_all_requests_of_an_endpoint() {
        Endpoint.Request rejected = new Endpoint.Request("a.BTest#x", 1, false, "It is rejected.");
        save(
                "",
                Search.REQUESTS,
                List.of(new Endpoint("POST /a", List.of(RACED), 3, 2, List.of())),
                result("a.ATest#x"));
        save(
                "",
                Search.REQUESTS,
                List.of(new Endpoint("POST /a", List.of(rejected), 0, 0, List.of("It is rejected."))),
                result("a.BTest#x"));

        assertThat(finish(Map.of()).text())
                .contains(
                        "and raced 1 of 2 write requests.",
                        "POST /a: Indeterminate responses in the experiments: 2.",
                        "POST /a: Some calls are not raced. It is rejected.");
    }

    @Test
    void console_has_at_most_forty_lines_without_its_reports_and_the_files_list_everything() throws IOException {
        List<String> fifty = IntStream.range(0, 50)
                .mapToObj(number -> "item-" + number + ".")
                .toList();
        List<Endpoint> endpoints = fifty.stream()
                .map(name -> new Endpoint("POST /" + name, List.of(RACED), 3, 1, List.of("Gap of " + name)))
                .toList();
        List<TestResult> tests = new ArrayList<>(
                List.of(new TestResult("a.B#x", "B.x", Status.NO_VERDICT, 1, 1, List.of(), List.of(), fifty)));
        fifty.forEach(name -> tests.add(withWrongData(name, 0)));
        new JvmResults("", Search.REQUESTS, tests, 0, fifty, List.of(), endpoints, fifty)
                .saveIn(top.resolve("results"));
        long progressLines = Stream.iterate(Progress.timeOfLineAfter(Duration.ZERO), Progress::timeOfLineAfter)
                .takeWhile(time -> time.compareTo(Duration.ofMinutes(20)) <= 0)
                .count();

        String withoutReports = finish(Map.of()).text().replaceAll("(?s)\nWrong data: .*?Replay: mvn\n", "");

        assertThat(withoutReports.lines().count() + progressLines).isLessThanOrEqualTo(40);
        for (String file : List.of("summary.txt", "summary.html", "summary.json")) {
            assertThat(top.resolve("target/sim").resolve(file))
                    .content()
                    .contains(fifty.stream()
                            .flatMap(name -> Stream.of("POST /" + name, "Gap of " + name, "Wrong data: " + name))
                            .toList());
        }
    }

    @Test
    void page_begins_with_the_number_of_findings_and_the_worst_is_first() {
        save("", Search.NONE, List.of(), withWrongData("duplicate", 2));
        save("", Search.NONE, List.of(), withWrongData("loss", 0));

        assertThat(finish(Map.of()).text()).containsSubsequence("Wrong data: loss", "Wrong data: duplicate");
        assertThat(top.resolve("target/sim/summary.html")).content().contains("</style>\n<h1>2 findings</h1>");
    }

    private static TestResult withWrongData(String subject, int rank) {
        SuiteFinding finding = new SuiteFinding(
                FindingKind.WRONG_DATA,
                FindingId.of(subject, ""),
                "a.A#x",
                subject,
                List.of("the rows"),
                "",
                Reproduction.of("mvn"),
                rank);
        return new TestResult("a.A#x", "A.x", Status.SIMULATED, 1, 0, List.of(finding), List.of(), List.of());
    }

    private static TestResult result(String key, FindingKind... kinds) {
        List<SuiteFinding> findings = Stream.of(kinds)
                .map(kind -> new SuiteFinding(
                        kind,
                        FindingId.parse("3fa2c1-9b0e").orElseThrow(),
                        key,
                        "the subject",
                        List.of("the reason"),
                        "",
                        Reproduction.of("mvn <test>")))
                .toList();
        return new TestResult(key, key, Status.SIMULATED, 4, 1, findings, List.of(), List.of());
    }

    private void save(String module, Search search, List<Endpoint> endpoints, TestResult result) {
        new JvmResults(
                        module,
                        search,
                        List.of(result),
                        0,
                        List.of("db:1 ignores <X>."),
                        List.of(),
                        endpoints,
                        List.of())
                .saveIn(top.resolve("results"));
    }

    private BuildReport finish(Map<String, String> options) {
        return BuildReport.finish(
                top.resolve("results"),
                top,
                top.resolve("target/sim"),
                new Options(name -> Optional.ofNullable(options.get(name))));
    }
}
