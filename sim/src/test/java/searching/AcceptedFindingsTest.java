package searching;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertAll;

import com.google.common.collect.ObjectArrays;
import com.google.common.util.concurrent.Uninterruptibles;
import dev.ariadne.sim.check.Alarm;
import dev.ariadne.sim.check.GenericCheck;
import dev.ariadne.sim.engine.finding.AcceptedFile;
import dev.ariadne.sim.harness.Sim;
import dev.ariadne.sim.harness.Simulator;
import dev.ariadne.sim.junit.SimTest;
import dev.ariadne.sim.nemesis.FaultKind;
import dev.ariadne.sim.nemesis.Faults;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIf;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.platform.engine.discovery.DiscoverySelectors;
import org.junit.platform.launcher.core.LauncherDiscoveryRequestBuilder;

/** Uses a test as a gate: known findings leave it green, and any other finding turns it red. */
@Tag("live")
@Tag("rotated")
class AcceptedFindingsTest {
    private static final String BUGS = "gate.bugs";
    private static final int SLOW_SEED = 500;
    private static final Launches SAMPLES = new Launches(Samples.class);

    @TempDir
    Path top;

    @EnabledIf(Launches.IS_LAUNCHED)
    static class Samples {
        private final String bugs = System.getProperty(BUGS, "");

        private String problemOf(String id) {
            if (bugs.contains("lose") && id.equals("app-1")) {
                return "lost " + id;
            } else if (bugs.contains("repeat") && id.equals("app-3")) {
                return "repeated " + id;
            }
            return bugs.contains("vary") && !id.equals("app-1")
                    ? "bad " + "xy".repeat(Integer.parseInt(id.substring(4)))
                    : "";
        }

        private void operate(String id) throws IOException {
            if (bugs.contains("closed") && !id.matches("app-[1-5]")) {
                throw new IOException("closed");
            }
            assertThat(problemOf(id)).isEmpty();
            assertAll(
                    () -> assertThat(bugs.contains("left") && id.equals("app-1"))
                            .as("left")
                            .isFalse(),
                    () -> assertThat(bugs.contains("right") && id.equals("app-3"))
                            .as("right")
                            .isFalse());
            forbid(bugs.contains("first") && id.equals("app-1"));
            forbid(bugs.contains("false"));
        }

        private static void forbid(boolean condition) {
            assertThat(condition).isFalse();
        }

        @SimTest(seeds = 3, strict = true)
        void operations(Sim sim) {
            if (bugs.contains("slow") && sim.seed() == SLOW_SEED) {
                Uninterruptibles.sleepUninterruptibly(Duration.ofSeconds(1));
            }
            sim.workload("app", this::operate).threads(1);

            sim.run();
            if (bugs.contains("rare") && sim.seed() != 2) {
                return;
            }
            Stream.of("leak", "spin")
                    .filter(bugs::contains)
                    .forEach(name -> Simulator.of(sim).alarms().raise(GenericCheck.MISSING_TIMEOUT, new Alarm(name)));
            assertAll(
                    () -> assertThat(bugs.contains("stock")).as("stock").isFalse(),
                    () -> assertThat(bugs.contains("price")).as("price").isFalse());
        }

        @SimTest(seeds = 8)
        void crashes(Sim sim) {
            AtomicInteger starts = new AtomicInteger(bugs.contains("always") ? 1 : 0);
            sim.server("server", () -> {
                starts.incrementAndGet();
                while (true) {
                    Thread.sleep(100);
                }
            });
            sim.client("app", () -> Thread.sleep(2_000));
            sim.run(Faults.of(bugs.contains("kill") ? FaultKind.KILL : FaultKind.PAUSE)
                    .during(Duration.ofSeconds(bugs.contains("more") ? 3 : 2)));
            assertThat(sim.seed() < 5 && !bugs.contains("always") ? 1 : starts.get())
                    .isEqualTo(1);
        }
    }

    @AfterEach
    void removeBugs() {
        System.clearProperty(BUGS);
    }

    private List<String> job(String test, String bugs, String... options) {
        System.setProperty(BUGS, bugs);
        return SAMPLES.failures(
                test, ObjectArrays.concat(new String[] {"shrink=0", "top=" + top}, options, String.class));
    }

    @ParameterizedTest
    @CsvSource({"lose, repeat", "leak, spin", "lose, leak", "lose, closed", "left, right", "first, false"})
    void accepted_finding_in_every_run_does_not_hide_a_later_one(String known, String added) {
        assertThat(job("operations", known)).hasSize(1);
        assertThat(job("operations", known, "accept=true")).isEmpty();
        assertThat(job("operations", known, "seeds=11..13")).isEmpty();

        assertThat(job("operations", known + added))
                .singleElement()
                .asString()
                .containsPattern("Findings: failure .*" + added + ".*\n +accepted ");
    }

    /** Adds the qualifier that the only failure of a job proposes. */
    private void followAdvice(List<String> failures, String qualifier) throws IOException {
        assertThat(failures).hasSize(1);
        String id = Launches.find("write " + qualifier + " after the ID (\\S+)", failures.get(0));
        Path file = top.resolve(AcceptedFile.NAME);
        assertThat(file).content().doesNotContain(qualifier);
        Files.writeString(file, Files.readString(file).replace(id, id + " " + qualifier));
    }

    @Test
    void only_the_user_writes_a_wildcard() throws IOException {
        List<String> failures = job("operations", "vary left", "accept=true");
        Path file = top.resolve(AcceptedFile.NAME);
        assertThat(file).content().contains("left").doesNotContain("-*", "bad");
        assertThat(failures).singleElement().asString().contains("even that of a new bug");
        String line = Launches.find("write '(.*-\\* in=\\S+)'", failures.get(0));

        Files.writeString(file, line + " after-faults");
        assertThat(job("operations", "vary", "accept=true")).hasSize(1);
        assertThat(file).hasContent(line + " after-faults");

        Files.writeString(file, line);
        assertThat(job("operations", "vary", "accept=true")).isEmpty();
        assertThat(job("operations", "vary stock")).singleElement().asString().contains("[stock]");
    }

    @Test
    void new_finding_fails_a_run_that_an_accepted_failure_would_end() {
        String added = "spin";
        assertThat(job("operations", "rare lose leak stock", "accept=true")).isEmpty();
        assertThat(job("operations", "rare lose leak stock")).isEmpty();

        List<String> failures = job("operations", "rare lose leak stock " + added);
        assertThat(failures)
                .singleElement()
                .asString()
                .containsPattern("failure .*" + added)
                .containsPattern("accepted .*stock");
        assertThat(job("operations", "rare lose leak stock " + added, "seed=2"))
                .singleElement()
                .asString()
                .startsWith("Missing timeout");
    }

    @Test
    void finding_may_end_every_run_only_with_a_qualifier() throws IOException {
        assertThat(job("operations", "stock", "accept=true")).hasSize(1);
        followAdvice(job("operations", "stock"), "ends-every-run");

        assertThat(job("operations", "stock", "accept=true")).isEmpty();
        assertThat(job("operations", "stock", "seeds=11..13")).isEmpty();
        assertThat(job("operations", "stock price")).singleElement().asString().containsPattern("failure .*price");
        assertThat(job("operations", "stock false", "accept=true"))
                .singleElement()
                .asString()
                .startsWith("Every client operation failed");
    }

    @Test
    void finding_may_fail_every_operation_only_with_a_qualifier() throws IOException {
        assertThat(job("operations", "false", "accept=true")).hasSize(1);
        followAdvice(job("operations", "false"), "fails-every-operation");
        assertThat(job("operations", "false")).isEmpty();
    }

    @Test
    void entry_that_no_longer_occurs_is_reported() throws IOException {
        assertThat(job("operations", "lose repeat", "accept=true")).isEmpty();
        String id = Launches.find("(\\S+) in=\\S+  # .*lost", Files.readString(top.resolve(AcceptedFile.NAME)));

        assertThat(job("operations", "repeat")).isEmpty();
        assertThat(SAMPLES.summary("operations"))
                .containsPattern("stale +" + id)
                .containsPattern("accepted .*repeated");
    }

    @Test
    void finding_that_needed_a_fault_does_not_cover_the_same_symptom_without_one() {
        assertThat(job("crashes", "kill", "accept=true")).isEmpty();
        assertThat(job("crashes", "kill", "seeds=21..28")).isEmpty();
        assertThat(job("crashes", "kill always")).singleElement().asString().contains("now occurs without any");
    }

    @Test
    void next_job_does_not_inject_a_fault_that_the_test_no_longer_permits() throws IOException {
        assertThat(job("crashes", "kill", "progress=" + top))
                .singleElement()
                .asString()
                .contains("-Dsim.plan=");
        assertThat(job("crashes", "kill more", "progress=" + top, "seeds=1..2")).hasSize(1);
        assertThat(job("crashes", "", "progress=" + top)).isEmpty();
        assertThat(SAMPLES.summary("crashes")).contains("from an earlier job was dropped");
    }

    @Test
    void verification_separates_the_same_bug_from_another_one_and_ignores_accepted_ones() {
        String verify = "verify="
                + Launches.find(
                        "-Dsim.verify=([^\\s']+)", job("operations", "repeat").get(0));
        assertThat(job("operations", "lose repeat", "accept=true")).isEmpty();

        assertThat(job("operations", "lose repeat", verify))
                .singleElement()
                .asString()
                .contains("This is the same finding");
        assertThat(job("operations", "lose stock", verify))
                .singleElement()
                .asString()
                .contains("This is another finding");
        assertThat(job("operations", "lose", verify, "seeds=1000000", "time=1s"))
                .singleElement()
                .asString()
                .contains("the time ran out");
        assertThat(job("operations", "lose", verify)).isEmpty();
    }

    @Test
    void verification_blames_the_deadline_if_its_only_seed_has_ended_at_an_accepted_finding() {
        String verify = "verify="
                + Launches.find(
                        "-Dsim.verify=([^\\s']+)", job("operations", "repeat").get(0));
        assertThat(job("operations", "lose", "accept=true")).isEmpty();

        assertThat(job("operations", "slow lose", verify, "seeds=" + SLOW_SEED + "..1000000", "time=1s"))
                .singleElement()
                .asString()
                .startsWith("The fix is not verified: the time ran out");
    }

    @EnabledIf(Launches.IS_LAUNCHED)
    static class Regression {
        @SimTest(seeds = 3)
        void fails_with_seed_two(Sim sim) {
            assertThat(sim.call(() -> "seed " + sim.seed())).isNotEqualTo("seed 2");
        }
    }

    @Test
    void finding_of_a_simulation_is_accepted_together_with_those_of_existing_tests(@TempDir Path project) {
        var request = LauncherDiscoveryRequestBuilder.request()
                .selectors(DiscoverySelectors.selectClass(Regression.class))
                .configurationParameters(Map.of(
                        "launched",
                        "true",
                        "sim.all",
                        "true",
                        "sim.plainJvm",
                        "false",
                        "sim.accept",
                        "true",
                        "sim.shrink",
                        "0",
                        "sim.top",
                        project.toString()));

        assertThat(Launches.execute(request)).singleElement().asString().startsWith("SUCCESSFUL");
        assertThat(project.resolve(AcceptedFile.NAME)).content().contains("seed 2");
    }
}
