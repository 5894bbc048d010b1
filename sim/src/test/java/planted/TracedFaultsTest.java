package planted;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.time.Duration.ofMillis;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;

import dev.ariadne.sim.Plays;
import dev.ariadne.sim.harness.Sim;
import dev.ariadne.sim.nemesis.FaultKind;
import dev.ariadne.sim.nemesis.Faults;
import dev.ariadne.sim.world.Chronicle;
import dev.ariadne.sim.world.Trace;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Only an untraced run lets simulated threads run the next events themselves. A replay is traced, and must still be the same run. */
@Tag("live")
@Tag("rotated")
class TracedFaultsTest {
    @ParameterizedTest
    @EnumSource(
            mode = EnumSource.Mode.EXCLUDE,
            names = {"LATE_START", "ISOLATION"})
    void tracing_does_not_change_a_run_on_machines(FaultKind kind) {
        Sim plain = Plays.pass(1, sim -> run(sim, kind));
        Chronicle chronicle = new Chronicle();
        Sim traced = Plays.play(1, new Trace(chronicle), sim -> run(sim, kind));

        assertThat(chronicle.events()).anyMatch(event -> event.kind().equals("nemesis"));
        assertThat(Plays.hash(traced)).isEqualTo(Plays.hash(plain));
    }

    private static void run(Sim sim, FaultKind kind) {
        for (String name : List.of("a", "b")) {
            sim.server(name, Server.class).readyOnPort(Lines.PORT);
        }
        sim.server("client", Client.class);
        sim.awaitReady();
        sim.run(Faults.of(kind).during(ofSeconds(1)).every(ofMillis(100)));
    }

    public static final class Server {
        private Server() {}

        public static void main(String[] args) throws IOException {
            Path file = Path.of("last");
            Lines.serve(request -> {
                Files.writeString(file, "" + request, ISO_8859_1, StandardOpenOption.CREATE, StandardOpenOption.SYNC);
                return Files.readString(file, ISO_8859_1);
            });
        }
    }

    public static final class Client {
        private Client() {}

        public static void main(String[] args) throws InterruptedException {
            for (int i = 0; ; i++) {
                Thread.sleep(20);
                try {
                    Lines.call(i % 2 == 0 ? "a" : "b", "request " + i);
                } catch (IOException causedByAFault) {
                    // Only the hash matters.
                }
            }
        }
    }
}
