package workloads;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import dev.ariadne.sim.effects.Table;
import dev.ariadne.sim.harness.Sim;
import dev.ariadne.sim.junit.SimTest;
import dev.ariadne.sim.machine.Machine;
import dev.ariadne.sim.nemesis.FaultKind;
import dev.ariadne.sim.nemesis.Faults;
import dev.ariadne.sim.workload.HttpScript;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentSkipListSet;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIf;
import searching.Launches;

/** A test with too few seeds for a sweep still gets resets between the statements of a request. */
@Tag("live")
@Tag("rotated")
class StatementResetsTest {
    private static final Launches SAMPLES = new Launches(Samples.class);

    @EnabledIf(Launches.IS_LAUNCHED)
    static class Samples {
        private final Set<String> tickets = new ConcurrentSkipListSet<>();

        /** Stores a ticket when it has received both of its lines. */
        private void store() throws IOException {
            try (ServerSocket server = new ServerSocket(5000)) {
                while (true) {
                    try (Socket socket = server.accept()) {
                        DataInputStream in = new DataInputStream(socket.getInputStream());
                        String id = in.readUTF();
                        socket.getOutputStream().write(1);
                        tickets.add(id + in.readUTF());
                        socket.getOutputStream().write(1);
                    } catch (IOException reset) {
                        // The next connection begins again.
                    }
                }
            }
        }

        private static void handle(HttpExchange exchange, boolean ignoresError) throws IOException {
            int status = 204;
            try (Socket socket = new Socket(InetAddress.getAllByName("db")[0], 5000)) {
                DataOutputStream out = new DataOutputStream(socket.getOutputStream());
                DataInputStream in = new DataInputStream(socket.getInputStream());
                out.writeUTF(exchange.getRequestURI().getPath());
                in.readByte();
                try {
                    out.writeUTF(" confirmed");
                } catch (IOException e) {
                    exchange.sendResponseHeaders(ignoresError ? 204 : 500, -1);
                    return;
                }
                in.readByte();
            } catch (IOException e) {
                status = 500;
            }
            exchange.sendResponseHeaders(status, -1);
        }

        private void run(Sim sim, boolean ignoresError) {
            sim.server("db", this::store).readyOnPort(5000);
            Machine app = sim.server("app", () -> {
                        HttpServer server = HttpServer.create(new InetSocketAddress(8080), 0);
                        server.createContext("/", exchange -> handle(exchange, ignoresError));
                        server.start();
                        Thread.sleep(Long.MAX_VALUE);
                    })
                    .readyOnPort(8080);
            sim.workload("user", HttpScript.to("http://app:8080").put("/{id}", ""))
                    .threads(1)
                    .checkingEffects()
                    .observing(() -> List.of(Table.of(
                            "ticket",
                            tickets.stream().map(name -> Map.of("name", name)).toList())));
            sim.run(Faults.of(FaultKind.RESET).on(app).during(Duration.ofSeconds(3)));
        }

        @SimTest(seeds = 3)
        void ignored(Sim sim) {
            run(sim, /* ignoresError= */ true);
        }

        @SimTest(seeds = 3)
        void reported(Sim sim) {
            run(sim, /* ignoresError= */ false);
        }
    }

    @Test
    void ignored_failure_of_the_last_statement_is_found_and_replays_with_its_hash() {
        String report = SAMPLES.report("ignored", "failures=1", "shrink=0");

        assertThat(report).contains("left too few rows in ticket", "when app is about to send to db");
        assertThat(SAMPLES.report("ignored", "shrink=0", "plan=" + Launches.find("-Dsim.verify=([^\\s']+)", report)))
                .contains(Launches.find("(hash \\w+)", report));
    }

    @Test
    void service_that_reports_the_failure_passes() {
        assertThat(SAMPLES.failures("reported")).isEmpty();
    }
}
