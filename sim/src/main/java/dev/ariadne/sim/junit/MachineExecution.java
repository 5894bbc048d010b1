package dev.ariadne.sim.junit;

import dev.ariadne.sim.harness.Sim;
import dev.ariadne.sim.harness.TestMachine;
import dev.ariadne.sim.machine.TestClasses;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.extension.ExtensionContext;

/** Executes a test with its whole lifecycle on a machine. */
final class MachineExecution {
    private MachineExecution() {}

    /** Runs the simulation until the test has ended. The context class loader must be the loader of the given classes. */
    static void run(Sim sim, ExtensionContext outer, TestClasses classes, NestedResults results, Duration atMost) {
        NestedJupiter jupiter = new NestedJupiter(outer, Map.of(), true);
        TestMachine test = new TestMachine(sim, TestClasses.defaultOrigin());
        AtomicBoolean isOver = new AtomicBoolean();
        classes.run(test.machine(), () -> {
            test.enter();
            jupiter.execute(sim, results);
            results.rethrow();
            isOver.set(true);
        });
        sim.always("the test ends", test.runUntil(isOver::get, atMost), () -> "not within " + atMost);
    }
}
