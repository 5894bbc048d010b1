package dev.ariadne.sim.agent;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ariadne.sim.Plays;
import dev.ariadne.sim.RealJvm;
import dev.ariadne.sim.harness.Sim;
import dev.ariadne.sim.junit.OnMachine;
import dev.ariadne.sim.junit.SimTest;
import dev.ariadne.sim.machine.JavaProgram;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import searching.Launches;

/** If the agent cannot be installed, everything that needs a machine fails with the same sentence, and other tests still run. */
@Tag("live")
@Tag("rotated")
class UnsupportedPlatformTest {
    private static final String RESULT = "result: ";

    @Test
    void another_operating_system_is_reported() throws Exception {
        check("Ariadne cannot simulate machines on FreeBSD, because", "-Dos.name=FreeBSD");
    }

    /** The JDK then lacks classes that the rules for that system require. */
    @Test
    void a_required_rule_without_a_match_is_reported() throws Exception {
        String other = HostSystem.current() == HostSystem.MACOS ? "Linux" : "Mac OS X";
        check(
                "Ariadne cannot simulate machines on JDK " + Runtime.version() + ", because that JDK has none of",
                "-Dos.name=" + other);
    }

    @Test
    void a_jvm_that_forbids_attaching_is_reported() throws Exception {
        check("cannot attach an agent to this JVM", "-XX:+DisableAttachMechanism");
    }

    @Test
    void an_installation_that_fails_halfway_is_reported(@TempDir Path boot) throws Exception {
        Path hooks = Files.createDirectories(boot.resolve(HookClasses.FOLDER));
        Files.writeString(hooks.resolve("Gone.class"), "not a class file");
        check("Ariadne cannot simulate machines on JDK", "-Xbootclasspath/a:" + boot);
    }

    private static void check(String beginning, String option) throws Exception {
        String output = RealJvm.run(UnsupportedPlatformTest.class, option);
        List<String> results = output.lines()
                .filter(line -> line.startsWith(RESULT))
                .map(line -> line.substring(RESULT.length()))
                .toList();
        String sentence = results.get(0);
        assertThat(sentence).startsWith(beginning);
        // Sim.play fails twice. Then three tests fail and one passes, followed by the replay of a test that adds a
        // machine.
        assertThat(results)
                .as(output)
                .containsExactlyInAnyOrder(sentence, sentence, sentence, sentence, sentence, "passed", sentence);
        assertThat(output).doesNotContain("NoClassDefFoundError", "Replay", "-Dsim.");
    }

    public static void main(String[] arguments) {
        for (int seed = 1; seed <= 2; seed++) {
            try {
                Plays.play(seed, sim -> sim.server("one", UnsupportedPlatformTest.class));
            } catch (IllegalStateException e) {
                System.out.println(RESULT + e.getMessage());
            }
        }
        launch(Mixed.class);
        launch(WithProgram.class);
        launch(WithProgram.class, "seed=1", "faults=2");
    }

    private static void launch(Class<?> tests, String... options) {
        for (Launches.Result result : Launches.execute(new Launches(tests).request("*", options))) {
            System.out.println(RESULT + (result.thrown() == null ? "passed" : result.message()));
        }
    }

    static class Mixed {
        @SimTest(seeds = 3)
        void adds_a_machine(Sim sim) {
            sim.call(() -> 1);
        }

        @SimTest(seeds = 3)
        void adds_no_machine(Sim sim) {
            sim.after(
                    Duration.ofMillis(1),
                    () -> sim.always("time passes", sim.world().now() > 0, () -> "it does not"));
            sim.runFor(Duration.ofSeconds(1));
        }

        @Test
        @OnMachine
        void runs_on_a_machine() {}
    }

    static class WithProgram {
        private static final JavaProgram PROGRAM = JavaProgram.of(UnsupportedPlatformTest.class);

        @SimTest(seeds = 3)
        void adds_a_server(Sim sim) {
            sim.server("one", PROGRAM);
        }
    }
}
