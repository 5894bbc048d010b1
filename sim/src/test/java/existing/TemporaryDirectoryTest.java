package existing;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ariadne.sim.file.ProjectFolder;
import dev.ariadne.sim.harness.Sim;
import dev.ariadne.sim.harness.Simulator;
import dev.ariadne.sim.junit.SimTest;
import dev.ariadne.sim.machine.Machine;
import dev.ariadne.sim.machine.TestProcess;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;

class TemporaryDirectoryTest {
    @SimTest(seeds = 1)
    void process_of_a_test_has_the_temporary_directory_of_the_build(Sim sim) {
        Machine machine = Simulator.of(sim).machine("localhost", getClass().getClassLoader());
        machine.property("java.io.tmpdir", "/var/build/tmp");
        ProjectFolder project = new ProjectFolder(Path.of("").toAbsolutePath());

        new TestProcess("Test", () -> Files.createTempDirectory("tomcat"), project, "/home", 1).startOn(machine);
        sim.runFor(Duration.ofSeconds(1));

        assertThat(machine.list("/var/build/tmp")).singleElement().asString().startsWith("tomcat");
    }
}
