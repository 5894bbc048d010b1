package programs;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ariadne.sim.Played;
import dev.ariadne.sim.ProgramRun;
import dev.ariadne.sim.RealJvm;
import dev.ariadne.sim.harness.Simulation;
import dev.ariadne.sim.machine.JavaProgram;
import dev.ariadne.sim.machine.Machine;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Compares the behaviour of threads on machines with that on a real JVM. */
class ThreadsTest {
    @ParameterizedTest
    @ValueSource(classes = {ThreadCases.class, MonitorCases.class})
    @Tag("live")
    void threads_and_jdk_monitors_behave_as_on_a_real_jvm(Class<?> cases) {
        assertThat(ProgramRun.of(7, JavaProgram.of(cases)).output()).isEqualTo(RealJvm.output(cases));
    }

    /** Kills the machine while its threads hold monitors, are blocked on them, or wait on them. */
    @Test
    void machine_can_be_killed_inside_jdk_monitors() {
        List<String> printed = play(sim -> {
            Machine machine = Played.once(sim, "one", MonitorCases.class);
            for (int i = 1; i <= 40; i++) {
                sim.after(Duration.ofMillis(7L * i), () -> {
                    machine.kill();
                    machine.start();
                });
            }
            sim.runFor(Duration.ofSeconds(10));
        });
        assertThat(printed).endsWith("1 vector: true");
        assertThat(Thread.getAllStackTraces().values())
                .as("stacks of killed threads that are still alive")
                .noneMatch(stack -> Arrays.toString(stack).contains(MonitorCases.class.getName()));
    }

    @Test
    void every_machine_has_loggers_of_its_own() {
        List<String> printed = play(sim -> {
            Played.once(sim, "one", LogCases.class, "INFO");
            Played.once(sim, "two", LogCases.class, "WARNING");
            sim.runFor(Duration.ofSeconds(10));
        });
        assertThat(printed)
                .contains("1 INFO: starts", "1 0 starts", "1 1 ends", "1 closed")
                .contains("2 WARNING: ends", "2 0 ends", "2 closed")
                .doesNotContain("2 INFO: starts");
    }

    private static List<String> play(Simulation simulation) {
        Played played = Played.of(7, simulation);
        assertThat(played.violation()).isNull();
        return played.printed();
    }
}
