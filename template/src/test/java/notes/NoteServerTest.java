package notes;

import static dev.ariadne.sim.nemesis.FaultKind.CRASH;
import static dev.ariadne.sim.nemesis.FaultKind.POWER_LOSS;
import static dev.ariadne.sim.nemesis.FaultKind.RESET;
import static org.assertj.core.api.Assertions.assertThat;

import dev.ariadne.sim.harness.Sim;
import dev.ariadne.sim.junit.SimTest;
import dev.ariadne.sim.machine.Machine;
import dev.ariadne.sim.nemesis.Faults;
import java.util.List;
import java.util.stream.IntStream;

class NoteServerTest {
    @SimTest(seeds = 50)
    void acknowledged_notes_survive_faults(Sim sim) {
        Machine server = sim.server("server", NoteServer.class).readyOnPort(7000);
        List<String> notes = IntStream.range(0, 100).mapToObj(i -> "note " + i).toList();
        sim.client("writer", client -> {
            for (String note : notes) {
                client.retry(() -> new NoteClient("server", 7000).add(note)); // until it is acknowledged
            }
        });
        sim.run(Faults.of(CRASH, POWER_LOSS, RESET));
        assertThat(server.read("notes.txt").lines()).containsAll(notes);
    }
}
