package searching;

import static org.assertj.core.api.Assertions.assertThat;
import static searching.Launches.find;

import dev.ariadne.sim.engine.settings.BuildTool;
import dev.ariadne.sim.engine.settings.ReplayLine;
import dev.ariadne.sim.harness.Sim;
import dev.ariadne.sim.junit.SimTest;
import dev.ariadne.sim.machine.JavaProgram;
import dev.ariadne.sim.machine.Machine;
import dev.ariadne.sim.nemesis.FaultKind;
import dev.ariadne.sim.nemesis.Faults;
import dev.ariadne.sim.nemesis.PlanText;
import java.io.IOException;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import javax.tools.ToolProvider;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIf;
import org.junit.jupiter.api.io.TempDir;

/** Replays and verifies the plan of a failure after edits of its program, which loses money if it is killed between two writes. */
@Tag("live")
@Tag("rotated")
class EditedCodeTest {
    private static final String TILL = """
            import java.io.*;
            import java.net.*;

            public class Till {
                static FileOutputStream debits, credits;
                // MEMBERS
                public static void main(String[] arguments) throws Exception {
                    debits = new FileOutputStream("debits", true);
                    credits = new FileOutputStream("credits", true);
                    // RECOVERY
                    ServerSocket server = new ServerSocket(7000);
                    Closeable payment = () -> {
                        debits.write(1);
                        credits.write(1);
                    };
                    while (true) {
                        try (Socket client = server.accept()) {
                            payment.close();
                            client.getOutputStream().write(1);
                        }
                    }
                }
            }
            """;

    private static final String EXTRACTED = TILL.replace("credits.write(1)", "credit()")
            .replace("// MEMBERS", "static void credit() throws IOException { credits.write(1); }");

    private static final String FIXED = EXTRACTED.replace(
            "// RECOVERY", "if (new File(\"debits\").length() > new File(\"credits\").length()) credit();");

    private static final String CLASSES = "till.classes";
    private static final Launches SAMPLES = new Launches(Samples.class);

    @TempDir
    static Path folder;

    private static String report;
    private static Path plan;

    @EnabledIf(Launches.IS_LAUNCHED)
    static class Samples {
        @SuppressWarnings("AddressSelection") // a machine has one address
        @SimTest(seeds = 8)
        void pays(Sim sim) {
            Machine till = sim.server("till", JavaProgram.classPath("Till", Path.of(System.getProperty(CLASSES))))
                    .readyOnPort(7000);
            sim.client("user", () -> {
                for (int i = 0; i < 4; i++) {
                    Thread.sleep(200);
                    try (Socket socket = new Socket("till", 7000)) {
                        socket.getInputStream().read();
                    } catch (IOException e) {
                        // The till is down.
                    }
                }
            });
            sim.run(Faults.of(FaultKind.KILL).during(Duration.ofSeconds(1)).every(Duration.ofSeconds(1)));
            assertThat(till.readBytes("credits")).isEqualTo(till.readBytes("debits"));
        }

        @SimTest(seeds = 1)
        void without_faults(Sim sim) {
            sim.runFor(Duration.ofSeconds(1));
        }

        @SimTest(seeds = 8, plans = "stale.plan")
        void regression(Sim sim) {
            pays(sim);
        }
    }

    private static void compile(String source) throws IOException {
        Path classes = Files.createTempDirectory(folder, "till");
        Path file = Files.writeString(classes.resolve("Till.java"), source);
        assertThat(ToolProvider.getSystemJavaCompiler()
                        .run(null, null, null, "-proc:none", "-cp", classes.toString(), file.toString()))
                .isZero();
        System.setProperty(CLASSES, classes.toString());
    }

    @BeforeAll
    static void findTheBug() throws IOException {
        compile(TILL);
        report = SAMPLES.report("pays", "failures=1", "seeds=20");
        plan = Files.copy(
                BuildTool.top().resolve(find("Verify: .*-Dsim.verify=(\\S+\\.plan)", report)),
                folder.resolve("bug.plan"));
    }

    @AfterAll
    static void forgetTheClasses() {
        System.clearProperty(CLASSES);
    }

    @Test
    void plan_without_a_line_table_has_the_same_hash_on_unchanged_code() throws IOException {
        compile(TILL);
        Path old = Files.writeString(
                folder.resolve("old.plan"), Files.readString(plan).replaceAll("knob saved.*\n", ""));

        assertThat(SAMPLES.report("pays", "plan=" + old)).contains(find("(hash \\w+)", report));
    }

    @Test
    void plan_still_fails_after_lines_have_moved_and_lambdas_have_other_numbers() throws IOException {
        compile(TILL.replace("\n", "\n\n").replace("// MEMBERS", "static Runnable other() { return () -> {}; }"));

        assertThat(report).contains("Till.java:14");
        assertThat(SAMPLES.report("pays", "plan=" + plan))
                .startsWith("Assertion failed")
                .contains("Till.java:27")
                .doesNotContain("Till.java:14");
    }

    @Test
    void wrong_fix_passes_neither_the_replay_nor_the_verification() throws IOException {
        compile(EXTRACTED);

        assertThat(SAMPLES.report("pays", "plan=" + plan)).contains("is inconclusive", "Till.java:14", "-Dsim.verify=");
        assertThat(SAMPLES.report("pays", "verify=" + plan, "shrink=0"))
                .startsWith(
                        "The fix is not verified: the plan passes, but the same fault at a neighbouring step fails.");
    }

    @Test
    void real_fix_is_verified_and_its_renewed_plan_detects_a_regression() throws IOException {
        Path renewed = Path.of(
                        "target/sim/plans",
                        ReplayLine.nameOf(Samples.class) + ".pays."
                                + PlanText.read(plan).seed() + "-renewed.plan")
                .toAbsolutePath();
        Files.deleteIfExists(renewed);
        compile(FIXED);

        assertThat(SAMPLES.failures("pays", "verify=" + plan)).isEmpty();
        assertThat(SAMPLES.failures("pays", "plan=" + renewed)).isEmpty();
        compile("\n" + EXTRACTED);
        assertThat(SAMPLES.report("pays", "plan=" + renewed)).startsWith("Assertion failed");
    }

    @Test
    void verification_fails_if_the_test_no_longer_injects_faults() {
        assertThat(SAMPLES.report("without_faults", "verify=" + plan)).contains("none of the plan's faults can happen");
    }

    @Test
    void stale_regression_plan_fails() throws IOException {
        compile(FIXED);

        assertThat(SAMPLES.failures("regression").get(0))
                .contains("3 lines of its plan did not happen", "-Dsim.verify=");
    }
}
