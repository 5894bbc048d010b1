package notes;

import static dev.ariadne.sim.nemesis.FaultKind.CRASH;
import static dev.ariadne.sim.nemesis.FaultKind.RESET;
import static org.assertj.core.api.Assertions.assertThat;

import dev.ariadne.sim.harness.Sim;
import dev.ariadne.sim.junit.SimTest;
import dev.ariadne.sim.machine.Machine;
import dev.ariadne.sim.nemesis.Faults;
import dev.ariadne.sim.workload.Workload;

class NoteWorkloadTest {
    @SimTest(seeds = 20)
    void no_note_is_lost(Sim sim) {
        Machine server = sim.server("server", NoteServer.class).readyOnPort(7000);
        Workload load = sim.workload("app", id -> new NoteClient("server", 7000).add(id));
        sim.run(Faults.of(CRASH, RESET));

        server.powerOff(); // discards the data that is only in memory
        server.start();
        assertThat(server.read("notes.txt").lines()).containsAll(load.acknowledged());
    }
}
