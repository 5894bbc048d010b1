package linux;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ariadne.sim.harness.Budget;
import dev.ariadne.sim.harness.Sim;
import dev.ariadne.sim.harness.Simulation;
import dev.ariadne.sim.linux.Linux;
import dev.ariadne.sim.linux.host.NativeCode;
import dev.ariadne.sim.machine.Machine;
import dev.ariadne.sim.world.Trace;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Assumptions;

/** Finds and runs the programs of the tests. The tests are outside Ariadne's packages, so that machines load them as they load a user's tests. */
final class Programs {
    private Programs() {}

    /** Skips the test if a program cannot run here, unless {@code -Dservers.required} is set. */
    static void require(String command) {
        Optional<String> problem = Linux.whyUnavailable(command);
        if (Boolean.getBoolean("servers.required")) {
            assertThat(problem).isEmpty();
        }
        Assumptions.assumeTrue(problem.isEmpty(), () -> problem.orElse(""));
    }

    static String compile(String source) {
        try {
            return NativeCode.program(Programs.class, source, "-pthread").toString();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    static Sim play(long seed, Simulation simulation) {
        return Sim.play(simulation, seed, Budget.USUAL, new Trace());
    }

    /** Returns the run's violation, or "passed". */
    static String outcome(Sim sim) {
        return sim.violation() == null ? "passed" : sim.violation().detail();
    }

    /** The result of a program that has run to its end on a machine. */
    record Result(String outcome, String output, int status, String hash) {}

    static Result run(long seed, String command, String... arguments) {
        List<Machine> machines = new ArrayList<>();
        Sim finished = play(seed, sim -> {
            Machine machine = sim.server("box", Linux.program(command), arguments);
            machines.add(machine);
            sim.await(
                    "the exit",
                    Duration.ofMinutes(1),
                    () -> machine.exitStatus().isPresent());
        });
        Machine machine = machines.get(0);
        return new Result(
                outcome(finished),
                machine.log(),
                machine.exitStatus().orElse(-1),
                finished.world().trace().hashText());
    }
}
