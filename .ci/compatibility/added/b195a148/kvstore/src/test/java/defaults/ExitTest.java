package defaults;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ariadne.raft.replica.Replica;
import dev.ariadne.sim.harness.Sim;
import dev.ariadne.sim.junit.SimTest;
import dev.ariadne.sim.machine.Machine;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;

/** Later versions keep the JVM of a failed replica alive until it has exited with its own status. */
class ExitTest {
    /** Closes its replica, or takes its directory away. */
    public static final class Server {
        public static void main(String[] arguments) throws Exception {
            Path data = Path.of("data");
            var replica = Replica.builder(new ReadinessTest.Counter(), data, 1, List.of("127.0.0.1:7001"))
                    .exitOnStop()
                    .closeOnExit()
                    .start();
            replica.ready().join();
            if (arguments[0].equals("close")) {
                replica.close();
            } else {
                Files.move(data, Path.of("moved"));
            }
            Thread.sleep(60_000);
        }
    }

    @SimTest(seeds = 1)
    void process_exits_promptly_with_the_documented_status(Sim sim) {
        Machine closed = sim.server("closed", Server.class, "close");
        Machine failed = sim.server("failed", Server.class, "fail");
        sim.await("the first exit", Duration.ofSeconds(5), () -> closed.exitStatus().isPresent());
        assertThat(closed.exitStatus()).hasValue(0);
        sim.await("the second exit", Duration.ofSeconds(5), () -> failed.exitStatus().isPresent());
        assertThat(failed.exitStatus()).hasValue(1);
    }
}
