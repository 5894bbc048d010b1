package frameworks;

import dev.ariadne.sim.harness.Sim;
import dev.ariadne.sim.harness.Simulator;
import dev.ariadne.sim.machine.Task;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicBoolean;

/** Steps that the tests share. */
final class Runs {
    private Runs() {}

    /** Runs a task on a new machine, and fails the run unless the task finishes. */
    static void complete(Sim sim, String machine, Task task) {
        AtomicBoolean finished = new AtomicBoolean();
        Simulator.of(sim).machine(machine).run(() -> {
            task.run();
            finished.set(true);
        });
        if (!Simulator.of(sim).runUntil(finished::get, Duration.ofMinutes(2))) {
            throw sim.fail("The task on " + machine + " did not finish");
        }
    }

    /** Prints the hash of the run so far, which {@code .ci/frameworks} compares between launchers. */
    static void printHash(Sim sim, String test) {
        System.out.println("hash of " + test + ", seed " + sim.seed() + ": "
                + sim.world().trace().hashText());
    }
}
