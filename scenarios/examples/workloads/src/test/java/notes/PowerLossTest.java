package notes;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ariadne.sim.harness.Sim;
import dev.ariadne.sim.junit.SimTest;
import dev.ariadne.sim.nemesis.FaultKind;
import dev.ariadne.sim.nemesis.Faults;

/** The test that Ariadne's README shows. */
class PowerLossTest {
    @SimTest(seeds = 20)
    void acknowledged_notes_survive(Sim sim) {
        var server = sim.server("server", NoteServer.class).readyOnPort(7000);
        var load = sim.workload("app", id -> new NoteClient("server", 7000).add(id));
        sim.run(Faults.of(FaultKind.POWER_LOSS));
        assertThat(server.read("notes.txt").lines()).containsAll(load.acknowledged());
    }
}
