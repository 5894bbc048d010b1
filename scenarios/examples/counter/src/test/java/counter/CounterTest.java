package counter;

import static dev.ariadne.sim.nemesis.FaultKind.CRASH;
import static dev.ariadne.sim.nemesis.FaultKind.PARTITION;
import static dev.ariadne.sim.nemesis.FaultKind.POWER_LOSS;
import static java.nio.charset.StandardCharsets.UTF_8;
import static java.time.Duration.ofSeconds;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.ariadne.checker.history.Operation;
import dev.ariadne.checker.history.Recorder;
import dev.ariadne.checker.model.Model;
import dev.ariadne.checker.report.Linearizability;
import dev.ariadne.sim.harness.Cluster;
import dev.ariadne.sim.harness.Sim;
import dev.ariadne.sim.histories.Call;
import dev.ariadne.sim.histories.HistoryWorkload;
import dev.ariadne.sim.junit.SimTest;
import dev.ariadne.sim.nemesis.Faults;
import java.io.IOException;
import java.net.ConnectException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.util.List;
import java.util.Random;
import java.util.random.RandomGenerator;
import org.junit.jupiter.api.Test;

class CounterTest {
    @SimTest(seeds = 4, hangSeconds = 300)
    void counter_is_linearizable(Sim sim) {
        Cluster nodes = sim.cluster("n", 3, CounterServer.class, CounterTest::arguments);
        nodes.readyOnPort(8000).mustStayUp();

        HistoryWorkload workload = HistoryWorkload.of(sim, new CounterModel(), CounterTest::generate)
                .clients(3, call -> send("n" + new Random().nextInt(1, 4), call.isRead() ? "GET" : "POST"))
                .treatAsFailed(ConnectException.class);
        workload.run(Faults.of(CRASH, POWER_LOSS, PARTITION).duringStartup().during(ofSeconds(20)));

        // After enough increments for a snapshot, a restarted node must return the same value.
        Recorder history = workload.history();
        sim.call(client -> {
            for (int done = 0; done < 30; ) {
                done += history.call(client.id(), "increment", null, () -> send("n1", "POST"))
                                .ok()
                        ? 1
                        : 0;
            }
            return null;
        });
        nodes.machine(1).kill();
        nodes.machine(1).start();
        sim.awaitReady();
        assertTrue(sim.call(() -> history.read(1, () -> send("n1", "GET"))).ok());
        assertTrue(nodes.machine(1).log().contains("snapshot restored"));

        Linearizability.assertHolds(new CounterModel(), history);
    }

    @SimTest(seeds = 1, hangSeconds = 300)
    void web_page_cannot_increment(Sim sim) {
        sim.cluster("n", 1, CounterServer.class, CounterTest::arguments).readyOnPort(8000);
        sim.awaitReady();
        String response = sim.call(() -> {
            try (Socket socket = new Socket()) {
                socket.connect(new InetSocketAddress("n1", 8000));
                socket.getOutputStream().write("POST / HTTP/1.0\r\nOrigin: null\r\n\r\n".getBytes(UTF_8));
                return new String(socket.getInputStream().readAllBytes(), UTF_8);
            }
        });
        assertTrue(response.startsWith("HTTP/1.1 403"), response);
    }

    @Test
    void snapshot_restores_the_value() {
        Counter original = new Counter();
        original.apply(Counter.INCREMENT);
        Counter copy = new Counter();
        copy.restore(original.snapshot().iterator());
        assertEquals(1, copy.value());
    }

    private static Call generate(RandomGenerator random, long unique) {
        return random.nextBoolean() ? Call.read(null) : new Call("increment", null, null);
    }

    private static List<String> arguments(Cluster.Node node) {
        return List.of("/data", "" + node.index(), node.cluster().addresses(7000), node.name() + ":8000");
    }

    /** Sends a request once. Throws a {@link ConnectException} only if the request certainly had no effect. */
    private static long send(String host, String method) throws IOException {
        try (Socket socket = new Socket()) {
            socket.connect(new InetSocketAddress(host, 8000), 1000);
            socket.setSoTimeout(3000);
            socket.getOutputStream().write((method + " / HTTP/1.0\r\n\r\n").getBytes(UTF_8));
            String response = new String(socket.getInputStream().readAllBytes(), UTF_8);
            if (!response.matches("(?s)HTTP/1.1 200 .*\r\n\r\n\\d+\n")) {
                throw response.contains("had no effect") ? new ConnectException(response) : new IOException(response);
            }
            return Long.parseLong(response.split("\r\n\r\n")[1].strip());
        }
    }

    /** Both operations return the value that the counter has after the operation. */
    private static class CounterModel implements Model<Long> {
        @Override
        public Long initial() {
            return 0L;
        }

        @Override
        public Long step(Long before, Operation operation) {
            Long after = operation.function().equals("increment") ? before + 1 : before;
            return !operation.ok() || after.equals(operation.output()) ? after : null;
        }
    }
}
