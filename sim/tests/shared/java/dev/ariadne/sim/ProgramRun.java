package dev.ariadne.sim;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ariadne.sim.check.GenericCheck;
import dev.ariadne.sim.check.Violation;
import dev.ariadne.sim.harness.Sim;
import dev.ariadne.sim.machine.JavaProgram;
import dev.ariadne.sim.machine.Machine;
import java.time.Duration;
import java.util.List;
import java.util.function.Function;

/** A run in which one program runs to its end, on a machine named {@code host}. */
public record ProgramRun(Sim sim, Machine machine) {
    public static ProgramRun of(Class<?> main, String... arguments) {
        return of(1, JavaProgram.of(main), arguments);
    }

    public static ProgramRun of(long seed, JavaProgram program, String... arguments) {
        return of(seed, 1, sim -> sim.server("host", program, arguments));
    }

    /** Runs the program in two successive processes. */
    public static ProgramRun twice(JavaProgram program, String... arguments) {
        return of(1, 2, sim -> sim.server("host", program, arguments));
    }

    /** Runs the given number of successive processes of the server that the function adds. */
    public static ProgramRun of(long seed, int processes, Function<Sim, Machine> server) {
        Machine[] machine = new Machine[1];
        Sim run = Plays.play(seed, sim -> {
            sim.accept(GenericCheck.FAILURE_WITHOUT_FAULT, "The program may exit with any status.");
            machine[0] = server.apply(sim);
            for (int i = 0; i < processes; i++) {
                machine[0].start();
                sim.await("the program has exited", Duration.ofMinutes(2), () -> !machine[0].isUp());
            }
        });
        return new ProgramRun(run, machine[0]);
    }

    /** Returns the lines that the program has printed, after checking that the run has passed. */
    public List<String> output() {
        assertThat(sim.violation()).as(machine::log).isNull();
        return machine.log().lines().toList();
    }

    /** Returns the detail of the run's violation, or an empty text if the run has passed. */
    public String failure() {
        Violation violation = sim.violation();
        return violation == null ? "" : violation.detail();
    }

    /** Returns the run's warnings, except those that report the expected exit of the program. */
    public List<String> warnings() {
        return sim.warnings().stream()
                .filter(warning -> !warning.contains(" and was restarted."))
                .toList();
    }

    public String hash() {
        return Plays.hash(sim);
    }
}
