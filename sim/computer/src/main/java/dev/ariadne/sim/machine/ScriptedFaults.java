package dev.ariadne.sim.machine;

import dev.ariadne.sim.observe.ScriptedFault;
import dev.ariadne.sim.thread.SimThread;
import dev.ariadne.sim.world.World;

/** Numbers and traces the faults that a test injects through the methods of {@link Machine}. */
final class ScriptedFaults {
    private final World world;
    private int count;

    ScriptedFaults(World world) {
        this.world = world;
    }

    boolean hasAny() {
        return count > 0;
    }

    /** Injects a fault, unless the run is an experiment that omits it. */
    void inject(Machine machine, String description, Runnable fault) {
        if (++count != world.trace().omittedScriptedFault()) {
            SimThread.simulate(
                    () -> world.trace().attach(new ScriptedFault(count, world.now(), machine.id(), description)));
            fault.run();
        }
    }
}
