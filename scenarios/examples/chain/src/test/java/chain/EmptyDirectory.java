package chain;

import dev.ariadne.sim.disk.Crash;
import dev.ariadne.sim.harness.Sim;

/** Restarts a process in an empty directory, as a container without a volume does. */
final class EmptyDirectory {
    private EmptyDirectory() {}

    static void restartIn(Sim sim, int id) {
        sim.supervisor().crash(id, Crash.POWER_FAILURE);
        sim.supervisor().process(id).disk().wipe();
        sim.supervisor().start(id);
    }
}
