package examples;

import static dev.ariadne.sim.nemesis.FaultKind.PARTITION;
import static dev.ariadne.sim.nemesis.FaultKind.PAUSE;
import static java.nio.charset.StandardCharsets.UTF_8;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.ariadne.checker.history.Outcome;
import dev.ariadne.checker.history.Recorder;
import dev.ariadne.checker.model.Models;
import dev.ariadne.checker.report.Linearizability;
import dev.ariadne.sim.harness.Sim;
import dev.ariadne.sim.harness.Simulator;
import dev.ariadne.sim.histories.Call;
import dev.ariadne.sim.histories.HistoryWorkload;
import dev.ariadne.sim.junit.SimTest;
import dev.ariadne.sim.machine.Machine;
import dev.ariadne.sim.nemesis.Faults;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;

/** Records a history on several simulated machines and checks it on the test's thread. */
@Tag("live")
@SuppressWarnings("AddressSelection") // a machine has one address
class RecordedHistoryTest {
    /** An in-memory register. A request is "?" to read, or the value to write. */
    public static final class RegisterServer {
        private RegisterServer() {}

        public static void main(String[] arguments) throws IOException {
            String value = "";
            try (ServerSocket server = new ServerSocket(7000)) {
                while (true) {
                    try (Socket client = server.accept()) {
                        String request = readLine(client);
                        value = request.equals("?") ? value : request;
                        client.getOutputStream().write((value + "\n").getBytes(UTF_8));
                    } catch (IOException e) {
                        // The client timed out or was killed.
                    }
                }
            }
        }

        static String readLine(Socket socket) throws IOException {
            socket.setSoTimeout(200);
            String line = new BufferedReader(new InputStreamReader(socket.getInputStream(), UTF_8)).readLine();
            if (line == null) {
                throw new IOException("connection closed");
            }
            return line;
        }
    }

    private static @Nullable String send(String request) throws IOException {
        try (Socket server = new Socket()) {
            server.connect(new InetSocketAddress("server", 7000), 200);
            server.getOutputStream().write((request + "\n").getBytes(UTF_8));
            String response = RegisterServer.readLine(server);
            return response.isEmpty() ? null : response;
        }
    }

    private static Machine addServer(Sim sim) {
        return sim.server("server", RegisterServer.class).readyOnPort(7000);
    }

    @SimTest(seeds = 5)
    void register_is_linearizable(Sim sim) {
        sim.server("server", RegisterServer.class).readyOnPort(7000);

        Recorder history = new Recorder();
        sim.clients(3, client -> {
            for (int i = 0; i < 20; i++) {
                String value = client.id() + "." + i;
                history.write(client.id(), value, () -> send(value));
                history.read(client.id(), () -> send("?"));
                Thread.sleep(100);
            }
        });

        sim.run(Faults.of(PAUSE, PARTITION).during(ofSeconds(2)));

        Linearizability.assertHolds(Models.register(), history);
    }

    @SimTest(seeds = 5)
    void generated_history_is_linearizable(Sim sim) {
        sim.server("server", RegisterServer.class).readyOnPort(7000);

        HistoryWorkload.of(sim, Models.register(), RecordedHistoryTest::generate)
                .clients(3, call -> send(call.isRead() ? "?" : (String) call.input()))
                .run(Faults.of(PAUSE, PARTITION).during(ofSeconds(2)));
    }

    static Call generate(RandomGenerator random, long unique) {
        return random.nextBoolean() ? Call.read("x") : Call.write("x", "v" + unique);
    }

    @SimTest(seeds = 5)
    void timeouts_and_a_killed_client_leave_the_history_linearizable(Sim sim) {
        Machine server = addServer(sim);
        Recorder history = new Recorder(sim.world()::now);
        List<Machine> clients = sim.clients(3, client -> {
            for (int n = 0; n < 20; n++) {
                String value = client.id() + "." + n;
                history.write(client.id(), value, () -> send(value));
                history.read(client.id(), () -> send("?"));
                Thread.sleep(20);
            }
        });
        sim.awaitReady();
        sim.after(Duration.ofMillis(400), clients.get(2)::kill);
        sim.after(Duration.ofMillis(100), () -> server.pause(ofSeconds(1)));
        sim.run();

        Linearizability.assertHolds(Models.register(), history);
        assertThat(history.history().operations())
                .anyMatch(operation -> operation.outcome() == Outcome.UNKNOWN && operation.completed() != null)
                .anyMatch(operation -> operation.completed() == null)
                .filteredOn(operation -> operation.client().equals("1"))
                .hasSize(40);
    }

    @SimTest(seeds = 2)
    void restart_of_an_in_memory_server_is_reported_as_a_lost_write(Sim sim) {
        Machine server = addServer(sim);
        Recorder history = new Recorder();
        sim.client("writer", () -> history.write("writer", "a", () -> send("a")));
        sim.run();
        server.kill();
        server.start();
        sim.client("reader", () -> history.read("reader", () -> send("?")));
        sim.run();

        assertThatThrownBy(() -> Linearizability.assertHolds(Models.register(), history))
                .hasMessageStartingWith("The history is not linearizable: lost write.\n");
    }

    @SimTest(seeds = 2)
    void summary_counts_recorded_operations_separately_from_attempts(Sim sim) {
        Recorder history = new Recorder().treatAsFailed(NumberFormatException.class);
        sim.clients(2, client -> {
            client.attempt(() -> history.read(client.id(), () -> 1));
            history.read(client.id(), () -> 1);
            history.read(client.id(), () -> Integer.valueOf(client.name()));
            history.read(client.id(), () -> {
                throw new IOException("no response");
            });
        });
        sim.run();

        assertThat(Simulator.of(sim).operationCounts().all())
                .isEqualTo(Map.of(
                        "recorded operations",
                        8L,
                        "recorded successes",
                        4L,
                        "recorded failures",
                        2L,
                        "completed operations",
                        2L));
    }
}
