package dev.ariadne.sim.suite.summary;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.ariadne.sim.engine.run.FindingId;
import dev.ariadne.sim.engine.settings.Options;
import dev.ariadne.sim.suite.summary.JvmResults.Search;
import dev.ariadne.sim.suite.summary.SuiteFinding.Reproduction;
import dev.ariadne.sim.suite.summary.TestResult.Status;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class BuildReportTest {
    private static final Endpoint.Request RACED = new Endpoint.Request("a.ATest#x", 1, true, "");

    @TempDir
    Path top;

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

    private static TestResult result(String key, FindingKind... kinds) {
        List<SuiteFinding> findings = Stream.of(kinds)
                .map(kind -> new SuiteFinding(
                        kind,
                        new FindingId("3fa2c1", "9b0e"),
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
