package gate;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.hash.Hashing;
import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import dev.ariadne.scenarios.cli.Console;
import dev.ariadne.sim.check.Alarm;
import dev.ariadne.sim.effects.Table;
import dev.ariadne.sim.harness.Sim;
import dev.ariadne.sim.harness.Simulator;
import dev.ariadne.sim.junit.SimTest;
import dev.ariadne.sim.nemesis.FaultKind;
import dev.ariadne.sim.nemesis.Faults;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.condition.EnabledIf;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.io.TempDir;
import org.junit.platform.engine.discovery.DiscoverySelectors;
import org.junit.platform.launcher.core.LauncherDiscoveryRequestBuilder;
import org.junit.platform.launcher.core.LauncherFactory;
import org.junit.platform.launcher.listeners.SummaryGeneratingListener;

/**
 * Plants a failure in one run of each source, and checks every reader of the findings. The test has no list of the sources: in a first job, each run
 * has a finding with its own name, and the JSON results say which source has chosen it.
 */
@Tag("nightly")
class SourcesOfRunsTest {
    private static final String PLANTED = "gate.planted";
    private static final Path RESULTS = Path.of("target", "sim", "SourcesOfRunsTest$Sample.test", "results.json");

    /** The default search, and the options that add a source to it. */
    private static final List<String> SEARCHES = List.of("sweep=true", "crashAtEveryDiskCall=true");

    @TempDir
    Path folder;

    @EnabledIf("isLaunched")
    static class Sample {
        static boolean isLaunched(ExtensionContext context) {
            return context.getConfigurationParameter("sim.top").isPresent();
        }

        @SimTest(seeds = 10)
        void test(Sim sim) {
            AtomicInteger count = new AtomicInteger();
            sim.server("server", () -> {
                while (count.get() <= 2) { // the check of effects runs two operations before the faults
                    Thread.sleep(300);
                }
                Files.write(Path.of("data"), new byte[0]);
                Thread.sleep(Long.MAX_VALUE);
            });
            sim.workload("app", id -> count.incrementAndGet())
                    .threads(2)
                    .checkingEffects()
                    .observing(() -> List.of(Table.of("counter", List.of(Map.of("count", count.get())))));
            sim.sometimes("the second seed", sim.seed() % 10 == 2);
            sim.run(Faults.of(FaultKind.KILL).during(Duration.ofSeconds(1)));

            // The name has no digits, because they would count as a value.
            String name = Hashing.farmHashFingerprint64()
                    .hashUnencodedChars(sim.seed()
                            + sim.world().trace().hashText()
                            + Simulator.of(sim).plan().knobs().containsKey("data-races"))
                    .toString()
                    .chars()
                    .mapToObj(digit -> Character.toString('a' + Character.digit(digit, 16)))
                    .collect(Collectors.joining());
            if (System.getProperty(PLANTED) == null) {
                Simulator.of(sim).alarms().survive("Run", name, new Alarm(name).identifiedBy(name));
            }
            assertThat(name.equals(System.getProperty(PLANTED))).as("planted").isFalse();
        }
    }

    /** Returns the messages of a job's failures. */
    private static String job(Path top, String... options) {
        var request = LauncherDiscoveryRequestBuilder.request().selectors(DiscoverySelectors.selectClass(Sample.class));
        Stream.concat(Stream.of("top=" + top, "threads=1", "shrink=0", "failures=1"), Stream.of(options))
                .map(option -> option.split("=", 2))
                .forEach(option -> request.configurationParameter("sim." + option[0], option[1]));
        SummaryGeneratingListener listener = new SummaryGeneratingListener();
        LauncherFactory.create().execute(request.build(), listener);
        assertThat(listener.getSummary().getTestsStartedCount()).isPositive();
        return listener.getSummary().getFailures().stream()
                .map(failure -> failure.getException().toString())
                .collect(Collectors.joining("\n"));
    }

    private static JsonObject results() throws IOException {
        return JsonParser.parseString(Files.readString(RESULTS)).getAsJsonObject();
    }

    private static List<JsonObject> findings() throws IOException {
        return results().getAsJsonArray("findings").asList().stream()
                .map(JsonElement::getAsJsonObject)
                .toList();
    }

    private static String onlyFinding(String severity) throws IOException {
        assertThat(findings()).map(each -> each.get("severity").getAsString()).containsExactly(severity);
        assertThat(results().get("status").getAsString()).isEqualTo(severity.equals("failure") ? "failed" : "passed");
        return findings().get(0).get("id").getAsString();
    }

    @TestFactory
    List<DynamicTest> every_reader_sees_a_failure_of_every_source() throws IOException {

        List<DynamicTest> tests = new ArrayList<>();
        Set<String> ofDefault = new TreeSet<>();
        for (String search : SEARCHES) {
            assertThat(job(folder, search, "accept=true")).isEmpty();
            Set<String> seen = ofDefault.isEmpty() ? ofDefault : new TreeSet<>(ofDefault);
            int before = tests.size();
            for (JsonObject run : findings()) {
                String source = run.get("foundBy").toString();
                if (seen.add(source)) {
                    tests.add(DynamicTest.dynamicTest(search + " " + source, () -> {
                        System.setProperty(
                                PLANTED, run.get("summary").getAsString().replace("Run: ", ""));
                        check(search);
                    }));
                }
            }
            assertThat(tests).as("the tests for " + search).hasSizeGreaterThan(before);
        }
        assertThat(ofDefault.toString())
                .contains(
                        "random",
                        "sweep",
                        "dense-holds",
                        "dense-stalls",
                        "request-races",
                        "variations",
                        "[\"random\",\"data-races\"]");
        return tests;
    }

    private void check(String search) throws IOException {
        Path top = Files.createTempDirectory(folder, "project");
        String progress = "progress=" + top.resolve("progress");

        assertThat(job(top, search, progress, "results=" + top.resolve("shards"))
                        .contains("[planted]"))
                .isTrue();
        String id = onlyFinding("failure");
        assertThat(Console.run("merge", top.resolve("shards").toString()).exitCode())
                .isEqualTo(1);

        // Only the saved plan can show the failure among other seeds.
        assertThat(job(top, search, progress, "seeds=101..108").contains("[planted]"))
                .isTrue();
        assertThat(onlyFinding("failure")).isEqualTo(id);

        // This plan stands for a run that a partial fix has repaired.
        Path plan = Files.writeString(
                top.resolve("fixed.plan"),
                "ariadne-plan 1\nscenario sim\nseed 999\nknob saved.finding " + id + "\nend\n");
        assertThat(job(top, search, "verify=" + plan)).contains("The fix is not verified", "the same finding");

        assertThat(job(top, search, "accept=true")).isEmpty();
        assertThat(job(top, search, progress)).isEmpty();
        assertThat(onlyFinding("accepted")).isEqualTo(id);
    }

    @AfterEach
    void removeFailure() {
        System.clearProperty(PLANTED);
    }
}
