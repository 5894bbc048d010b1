package searching;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static searching.Launches.find;

import dev.ariadne.sim.engine.finding.AcceptedFile;
import dev.ariadne.sim.engine.run.OutputFolder;
import dev.ariadne.sim.engine.settings.BuildTool;
import dev.ariadne.sim.engine.settings.ReplayLine;
import dev.ariadne.sim.harness.Sim;
import dev.ariadne.sim.junit.SimTest;
import dev.ariadne.sim.machine.JavaProgram;
import dev.ariadne.sim.machine.Machine;
import dev.ariadne.sim.nemesis.FaultKind;
import dev.ariadne.sim.nemesis.Faults;
import java.io.ByteArrayOutputStream;
import java.io.FileOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HexFormat;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIf;
import org.junit.jupiter.api.io.TempDir;

/** A regression plan must not pass without testing anything. The program loses money if it is killed between two writes. */
@Tag("live")
class RegressionPlanTest {
    private static final Launches SAMPLES = new Launches(Samples.class);
    private static final String BUG = "regression.bug";
    private static final String KILL = "fault 300000000 crash node=1 kind=PROCESS_KILL down=1000\n";
    private static final String LATE_KILL = "fault 900000000000 crash node=1 kind=PROCESS_KILL down=1000\n";
    private static final Path PLAN = Path.of("target/test-classes/searching/written.plan");

    private final PrintStream console = System.out;
    private final ByteArrayOutputStream printed = new ByteArrayOutputStream();

    public static final class Till {
        public static void main(String[] arguments) throws Exception {
            try (var debits = new FileOutputStream("debits", true);
                    var credits = new FileOutputStream("credits", true)) {
                if (!arguments[0].equals("half payment")
                        && Files.size(Path.of("debits")) > Files.size(Path.of("credits"))) {
                    credits.write(1);
                }
                System.out.println("open " + System.getProperty("version"));
                Thread.sleep(500);
                debits.write(1);
                credits.write(1);
                Thread.sleep(Long.MAX_VALUE);
            }
        }
    }

    @EnabledIf(Launches.IS_LAUNCHED)
    static class Samples {
        @SimTest(seeds = 8, plans = "written.plan")
        void pays(Sim sim) {
            String bug = System.getProperty(BUG, "none");
            Machine till = sim.server("till", Till.class, bug).readyOnLog("open");
            assertThat(bug).isNotEqualTo("early failure");
            sim.run(Faults.of(FaultKind.KILL).during(Duration.ofSeconds(1)).every(Duration.ofMillis(500)));
            sim.runFor(Duration.ofSeconds(2));
            assertThat(bug).isNotEqualTo("late failure");
            assertThat(till.readBytes("credits")).isEqualTo(till.readBytes("debits"));
        }

        @SimTest(seeds = 1, plans = "written.plan")
        void upgrades(Sim sim) {
            JavaProgram program = JavaProgram.of(Till.class);
            Machine till = sim.server("till", program, "none").readyOnLog("open");
            sim.run(Faults.of(FaultKind.PAUSE)
                    .during(Duration.ofSeconds(1))
                    .rollingUpgrade(List.of(till), program.withProperty("version", "2")));
            assertThat(till.log()).contains("open 2");
        }
    }

    @BeforeEach
    void captureOutput() {
        System.setOut(new PrintStream(printed, true, UTF_8));
    }

    @AfterEach
    void restore() {
        System.setOut(console);
        System.clearProperty(BUG);
    }

    @Test
    void replay_does_not_overwrite_an_edited_plan() throws IOException {
        String edited = "ariadne-plan 1\n# my note\nscenario sim\nseed 1\n" + KILL + "end\n";
        Path folder = new OutputFolder("RegressionPlanTest$Samples.pays").folder();
        Path plan = Files.writeString(Files.createDirectories(folder).resolve("1.plan"), edited);
        Path own = folder.resolve("1-replayed.plan");

        for (String[] options : new String[][] {{"plan=" + plan}, {"seed=1", "beside=" + plan}}) {
            Files.deleteIfExists(own);
            resultOfWrittenPlan(options);
            assertThat(plan).hasContent(edited);
            assertThat(own).content().contains("seed 1");
        }
    }

    private static String currentVersion() throws IOException {
        return "knob saved.version " + find("\n  <version>(.*)</version>", Files.readString(Path.of("../pom.xml")))
                + "\n";
    }

    /** Returns the result of the plan, which precedes those of the seeds. */
    private String resultOf(String lines, String... options) throws IOException {
        Files.writeString(PLAN, "ariadne-plan 1\nscenario sim\nseed 1\n" + lines + "end\n");
        return resultOfWrittenPlan(options);
    }

    private String resultOfWrittenPlan(String... options) {
        printed.reset();
        return SAMPLES.results("pays", options).get(0);
    }

    @Test
    void plan_of_another_version_finds_its_bug_at_a_neighbouring_step() throws IOException {
        System.setProperty(BUG, "half payment");

        for (String version : List.of("", "knob saved.version 0.7.0\n")) {
            assertThat(resultOf(KILL + version, "shrink=0"))
                    .startsWith("FAILED")
                    .contains(
                            "written.plan comes from another version. The plan passes, but one of its variants fails.")
                    .contains("-Dsim.verify=");
        }
        assertThat(resultOf(KILL + currentVersion(), "shrink=0")).startsWith("SUCCESSFUL");
    }

    @Test
    void printed_command_renews_a_plan_of_another_version() throws IOException {
        assertThat(resultOf(KILL + "knob saved.finding 123456-7890\n")).startsWith("SUCCESSFUL");
        assertThat(printed.toString(UTF_8))
                .containsPattern("written.plan comes from another version.* tried \\d\\d variants");

        assertThat(renew(printed.toString(UTF_8))).contains(KILL, currentVersion(), "knob saved.finding 123456-7890");

        assertThat(resultOfWrittenPlan()).startsWith("SUCCESSFUL");
        assertThat(printed.toString(UTF_8)).doesNotContain("another version");
    }

    @Test
    void plan_fails_until_it_is_renewed_if_a_line_does_not_happen() throws IOException {
        String result = resultOf("fault 0 hold node=1 site=Till.removed:9 nth=1 for=1000\n" + KILL + currentVersion());
        assertThat(result).startsWith("FAILED").contains("1 line of its plan did not happen");

        assertThat(renew(result)).contains(KILL);

        assertThat(printed.toString(UTF_8)).contains("can no longer happen: hold node=1 site=Till.removed:9");
        assertThat(resultOfWrittenPlan()).startsWith("SUCCESSFUL");
    }

    @Test
    void plan_fails_if_its_fault_comes_after_the_test() throws IOException {
        assertThat(resultOf(LATE_KILL)).startsWith("FAILED").contains("1 line of its plan did not happen");
    }

    @Test
    void plan_fails_if_an_accepted_finding_ends_its_run_before_the_fault(@TempDir Path top) throws IOException {
        System.setProperty(BUG, "early failure");
        resultOf(KILL, "top=" + top, "shrink=0", "accept=true");
        assertThat(top.resolve(AcceptedFile.NAME)).content().contains("finding ");

        assertThat(resultOfWrittenPlan("top=" + top, "shrink=0"))
                .startsWith("FAILED")
                .contains("1 line of its plan did not happen", "An accepted finding has ended the run");
    }

    @Test
    void plan_fails_if_another_accepted_finding_ends_its_run_after_the_fault(@TempDir Path top) throws IOException {
        System.setProperty(BUG, "late failure");
        resultOf(KILL, "top=" + top, "shrink=0", "accept=true");
        String accepted = find("\nfinding \\S+ (\\S+)", Files.readString(top.resolve(AcceptedFile.NAME)));

        assertThat(resultOf(KILL + "knob saved.finding " + accepted + "\n", "top=" + top, "shrink=0"))
                .startsWith("SUCCESSFUL");
        assertThat(resultOf(KILL + "knob saved.finding 123456-7890\n", "top=" + top, "shrink=0"))
                .startsWith("FAILED")
                .contains("another finding ends its run");
    }

    @Test
    void plan_with_only_lost_and_unused_faults_is_not_renewed() throws IOException {
        String unused = "900000000000crash node=1 kind=PROCESS_KILL down=1000";
        Files.writeString(
                PLAN,
                "ariadne-plan 1\nscenario sim\nseed 1\nfault 300000000 crash-in-call node=1 call=SYNC count=1 permille=0 kind=PROCESS_KILL down=9\n"
                        + LATE_KILL + "knob saved.unused " + HexFormat.of().toHexDigits(unused.hashCode()) + "\nend\n");

        assertThat(SAMPLES.report("pays", "verify=" + PLAN.toAbsolutePath()))
                .contains("none of the plan's faults can happen");
    }

    @Test
    void variants_keep_a_rolling_upgrade_complete() throws IOException {
        assertThat(SAMPLES.failures("upgrades", "seed=1")).isEmpty();
        String saved =
                Files.readString(Path.of("target/sim", ReplayLine.nameOf(Samples.class) + ".upgrades", "1.plan"));
        assertThat(saved).contains(" deploy ", currentVersion());
        Files.writeString(PLAN, saved.replace(currentVersion(), "").replaceAll("fault \\d+ (?!deploy).*\n", ""));

        assertThat(SAMPLES.results("upgrades").get(0)).startsWith("SUCCESSFUL");
    }

    /** Runs the verification that a text names, and replaces the regression plan with the result. */
    private String renew(String text) throws IOException {
        assertThat(SAMPLES.failures(
                        "pays", "verify=" + BuildTool.top().resolve(find("-Dsim.verify=(\\S+\\.plan)", text))))
                .isEmpty();
        String renewed = Files.readString(BuildTool.top().resolve(find("renewed one: (.*)", printed.toString(UTF_8))));
        Files.writeString(PLAN, renewed);
        return renewed;
    }
}
