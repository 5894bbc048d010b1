package services;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ariadne.sim.harness.Sim;
import dev.ariadne.sim.junit.SimTest;
import dev.ariadne.sim.machine.Machine;
import dev.ariadne.sim.nemesis.FaultKind;
import dev.ariadne.sim.nemesis.Faults;
import java.io.DataInputStream;
import java.io.FileOutputStream;
import java.io.IOException;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIf;
import searching.Launches;

/** Runs a server that never syncs, so it survives kills but not power losses. */
@SuppressWarnings("AddressSelection") // a machine has one address
class KillFaultTest {
    private final Launches launches = new Launches(Samples.class);

    @Test
    void kill_keeps_unsynced_data() throws IOException {
        assertThat(launches.failures("kills")).isEmpty();
        assertThat(launches.summary("kills")).containsPattern("Injected faults: \\d+ KILL, \\d+ during startup\n");
    }

    @Test
    void crash_also_cuts_the_power() {
        assertThat(launches.failures("crashes", "shrink=0"))
                .anyMatch(failure -> failure.contains("acknowledged bytes"));
    }

    @Test
    void custom_fault_may_have_the_name_of_a_kind() {
        assertThat(launches.failures("custom")).isEmpty();
    }

    /** Appends a byte for each connection, and then acknowledges it. */
    public static final class Appender {
        public static void main(String[] arguments) throws IOException {
            Files.createDirectories(Path.of("/data"));
            try (var log = new FileOutputStream("/data/log", true);
                    ServerSocket port = new ServerSocket(7000)) {
                while (true) {
                    try (Socket socket = port.accept()) {
                        log.write(1);
                        socket.getOutputStream().write((int) Files.size(Path.of("/data/log")));
                    }
                }
            }
        }
    }

    @EnabledIf(Launches.IS_LAUNCHED)
    static class Samples {
        @SimTest(seeds = 24)
        void kills(Sim sim) {
            append(sim, Faults.of(FaultKind.KILL));
        }

        @SimTest(seeds = 24)
        void crashes(Sim sim) {
            append(sim, Faults.of(FaultKind.CRASH));
        }

        @SimTest(seeds = 12)
        void custom(Sim sim) {
            Machine server = append(sim, Faults.of().plus("KILL", victim -> {}));
            assertThat(sim.supervisor().process(server.id()).incarnations()).isEqualTo(1);
        }

        private static Machine append(Sim sim, Faults faults) {
            Machine server = sim.server("server", Appender.class).readyOnPort(7000);
            sim.client("writer", client -> {
                int acknowledged = 0;
                for (int i = 0; i < 10; i++) {
                    int size = client.retryAndGet(Samples::request);
                    assertThat(size).as("acknowledged bytes").isGreaterThan(acknowledged);
                    acknowledged = size;
                    Thread.sleep(100);
                }
            });
            sim.run(faults.duringStartup().during(Duration.ofSeconds(1)));
            return server;
        }

        private static int request() throws IOException {
            try (Socket socket = new Socket("server", 7000)) {
                socket.setSoTimeout(1_000);
                return new DataInputStream(socket.getInputStream()).readUnsignedByte();
            }
        }
    }
}
