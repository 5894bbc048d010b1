package existing;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ariadne.sim.file.ProjectFolder;
import dev.ariadne.sim.file.SimFiles;
import dev.ariadne.sim.harness.Budget;
import dev.ariadne.sim.harness.Sim;
import dev.ariadne.sim.harness.Simulator;
import dev.ariadne.sim.junit.SimTest;
import dev.ariadne.sim.machine.Machine;
import dev.ariadne.sim.machine.TestProcess;
import dev.ariadne.sim.nemesis.Plan;
import dev.ariadne.sim.nemesis.RunSpec;
import dev.ariadne.sim.world.Trace;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.Test;

class TemporaryDirectoryTest {
    private static final ProjectFolder PROJECT = new ProjectFolder(Path.of("").toAbsolutePath());

    private record Run(boolean hasDirectory, Plan plan) {}

    private static Run run(String directory, RunSpec spec) {
        AtomicBoolean exists = new AtomicBoolean();
        Sim finished = Simulator.play(
                sim -> {
                    Machine machine = Simulator.of(sim).machine("localhost").property("java.io.tmpdir", directory);
                    new TestProcess("Test", () -> exists.set(Files.exists(Path.of(directory))), PROJECT, "/home", 1)
                            .startOn(machine);
                    sim.runFor(Duration.ofSeconds(1));
                },
                spec,
                Budget.USUAL,
                new Trace());
        assertThat(finished.violation()).isNull();
        return new Run(exists.get(), Simulator.of(finished).plan());
    }

    @Test
    void replay_has_the_directory_of_the_current_build() {
        Plan usual = run(SimFiles.TEMPORARY, RunSpec.ofSeed(1)).plan();

        assertThat(run("/var/build/tmp", RunSpec.replaying(usual)).hasDirectory())
                .isTrue();
    }

    @Test
    void missing_directory_in_the_project_is_created_only_if_it_is_hidden() {
        assertThat(run(PROJECT.root() + "/missing", RunSpec.ofSeed(1)).hasDirectory())
                .isFalse();
        assertThat(run(PROJECT.root() + "/target/tmp", RunSpec.ofSeed(1)).hasDirectory())
                .isTrue();
    }

    @SimTest(seeds = 1)
    void process_of_a_test_has_the_temporary_directory_of_the_build(Sim sim) {
        Machine machine = Simulator.of(sim).machine("localhost", getClass().getClassLoader());
        machine.property("java.io.tmpdir", "/var/build/tmp");

        new TestProcess("Test", () -> Files.createTempDirectory("tomcat"), PROJECT, "/home", 1).startOn(machine);
        sim.runFor(Duration.ofSeconds(1));

        assertThat(machine.list("/var/build/tmp")).singleElement().asString().startsWith("tomcat");
    }
}
