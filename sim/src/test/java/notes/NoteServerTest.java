package notes;

import static dev.ariadne.sim.nemesis.FaultKind.*;
import static org.assertj.core.api.Assertions.assertThat;

import dev.ariadne.sim.harness.Sim;
import dev.ariadne.sim.junit.SimTest;
import dev.ariadne.sim.nemesis.Faults;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;

// Each seed runs the server and the client on simulated machines, with its own faults and thread schedule.
// To test your own service, replace the main class, the client's code and the assertion.
// The report of a failure includes the command that replays it.
@Tag("live")
@Tag("rotated")
class NoteServerTest {
    @SimTest(seeds = 50)
    void acknowledged_notes_survive_faults(Sim sim) {
        var server = sim.server("server", NoteServer.class).readyOnPort(7000);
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
