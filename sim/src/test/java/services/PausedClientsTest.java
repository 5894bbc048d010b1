package services;

import static dev.ariadne.sim.nemesis.FaultKind.PAUSE;
import static java.time.Duration.ofMillis;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;

import dev.ariadne.sim.harness.Sim;
import dev.ariadne.sim.junit.SimTest;
import dev.ariadne.sim.machine.Machine;
import dev.ariadne.sim.nemesis.Faults;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIf;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import searching.Launches;

/** Checks which clients the faults pause, and that the generic checks allow for those pauses. */
class PausedClientsTest {
    private static final Launches SAMPLES = new Launches(Samples.class);

    /** Responds to each byte with its time. */
    public static final class Clock {
        private Clock() {}

        public static void main(String[] arguments) throws IOException {
            try (ServerSocket listener = new ServerSocket(7000)) {
                while (true) {
                    try (Socket socket = listener.accept()) {
                        socket.setSoTimeout(100);
                        socket.getInputStream().read();
                        new DataOutputStream(socket.getOutputStream()).writeLong(System.currentTimeMillis());
                    } catch (IOException e) {
                        System.out.println(e);
                    }
                }
            }
        }
    }

    @EnabledIf(Launches.IS_LAUNCHED)
    static class Samples {
        @SuppressWarnings("AddressSelection")
        private static long query() throws IOException {
            try (Socket socket = new Socket()) {
                socket.connect(new InetSocketAddress("clock", 7000), 300);
                socket.setSoTimeout(300);
                socket.getOutputStream().write(1);
                return new DataInputStream(socket.getInputStream()).readLong();
            }
        }

        private static Machine trustResponses(Sim sim, int clients) {
            Machine server = sim.server("clock", Clock.class).readyOnPort(7000);
            sim.clients(clients, client -> {
                while (client.faultsAreActive()) {
                    client.attempt(() -> {
                        long sent = query();
                        assertThat(System.currentTimeMillis() - sent).as("age").isLessThan(1_000);
                    });
                    Thread.sleep(100);
                }
            });
            return server;
        }

        private static Faults pauses() {
            return Faults.of(PAUSE).during(ofSeconds(6));
        }

        @SimTest(seeds = 3)
        void rivals(Sim sim) {
            trustResponses(sim, 2);
            sim.run(pauses());
        }

        @SimTest(seeds = 3)
        void only_client(Sim sim) {
            trustResponses(sim, 1);
            sim.run(pauses());
        }

        @SimTest(seeds = 3)
        void only_the_server(Sim sim) {
            Machine server = trustResponses(sim, 2);
            sim.run(pauses().on(server));
        }

        @SimTest(seeds = 24, strict = true)
        void correct_workloads(Sim sim) {
            sim.server("clock", Clock.class).readyOnPort(7000);
            sim.workload("first", id -> query()).threads(1).within(ofMillis(700));
            sim.workload("second", id -> query()).threads(1).within(ofMillis(700));
            sim.run(Faults.of(PAUSE));
        }
    }

    @Test
    void one_of_several_clients_acts_on_an_old_response() {
        assertThat(SAMPLES.report("rivals", "shrink=0", "failures=1")).containsPattern("client. is paused");
    }

    @ParameterizedTest
    @ValueSource(strings = {"only_client", "only_the_server"})
    void client_is_spared(String test) {
        assertThat(SAMPLES.failures(test)).isEmpty();
    }

    @Test
    @Tag("live")
    @Tag("rotated")
    void generic_checks_allow_for_the_pauses() {
        assertThat(SAMPLES.failures("correct_workloads")).isEmpty();
    }
}
