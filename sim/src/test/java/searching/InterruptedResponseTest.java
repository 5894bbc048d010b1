package searching;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.ariadne.sim.harness.Sim;
import dev.ariadne.sim.junit.SimTest;
import dev.ariadne.sim.nemesis.FaultKind;
import dev.ariadne.sim.nemesis.Faults;
import java.io.IOException;
import java.net.ServerSocket;
import java.net.Socket;
import java.time.Duration;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIf;

/** Checks the report of a crash between two sends that have the same simulated time. */
@Tag("live")
class InterruptedResponseTest {
    @EnabledIf(Launches.IS_LAUNCHED)
    static class Samples {
        private static void serve() throws IOException {
            try (ServerSocket server = new ServerSocket(80)) {
                while (true) {
                    try (Socket socket = server.accept()) {
                        socket.getOutputStream().write("north".getBytes(UTF_8));
                        socket.getOutputStream().write("south".getBytes(UTF_8));
                    }
                }
            }
        }

        private static String fetch(String host) throws IOException {
            try (Socket socket = new Socket(host, 80)) {
                socket.setSoTimeout(1_000);
                return new String(socket.getInputStream().readAllBytes(), UTF_8);
            }
        }

        @SimTest(seeds = 12)
        void response_is_whole(Sim sim) {
            sim.server("stock", Samples::serve).readyOnPort(80);
            sim.workload("app", id -> assertThat(fetch("stock")).isNotEqualTo("north"))
                    .threads(1);
            sim.run(Faults.of(FaultKind.KILL).during(Duration.ofSeconds(3)));
        }
    }

    @Test
    void report_places_the_crash_after_the_send_that_happened() {
        assertThat(new Launches(Samples.class).report("response_is_whole", "failures=1", "dense=false", "shrink=1"))
                .containsPattern("after it \\w+ \"north\" to app, before it \\w+ \"south\"");
    }
}
