package raftcore;

import static dev.ariadne.sim.nemesis.FaultKind.CRASH;
import static dev.ariadne.sim.nemesis.FaultKind.PARTITION;
import static dev.ariadne.sim.nemesis.FaultKind.PAUSE;
import static dev.ariadne.sim.nemesis.FaultKind.POWER_LOSS;
import static java.nio.charset.StandardCharsets.UTF_8;
import static java.time.Duration.ofSeconds;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.ariadne.checker.history.Recorder;
import dev.ariadne.checker.model.Models;
import dev.ariadne.checker.report.Linearizability;
import dev.ariadne.sim.harness.Client;
import dev.ariadne.sim.harness.Cluster;
import dev.ariadne.sim.harness.Sim;
import dev.ariadne.sim.junit.SimTest;
import dev.ariadne.sim.machine.Machine;
import dev.ariadne.sim.nemesis.Faults;
import java.io.IOException;
import java.net.ConnectException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Tag;

@Tag("live")
@Tag("rotated")
class ClusterTest {
    private static final List<String> KEYS = List.of("a", "b", "c");

    @SimTest(seeds = 3, reachAll = true, hangSeconds = 300)
    void store_is_linearizable(Sim sim) {
        Cluster nodes = sim.cluster("n", 5, HttpApi.class, ClusterTest::arguments);
        nodes.readyOnPort(8000).mustStayUp();

        Recorder history = new Recorder().treatAsFailed(ConnectException.class);
        sim.clients(3, client -> {
            Random random = new Random();
            for (int i = 0; client.faultsAreActive(); i++) {
                String key = KEYS.get(random.nextInt(KEYS.size()));
                String value = client.id() + "." + i;
                history.write(client.id(), key, value, () -> send(1 + random.nextInt(5), "PUT", key, value));
                history.read(client.id(), key, () -> send(1 + random.nextInt(5), "GET", key, ""));
                Thread.sleep(100);
            }
        });
        sim.client("operator", client -> {
            changeMembers(client, "POST", 4);
            changeMembers(client, "DELETE", 1);
            changeMembers(client, "POST", 5);
            changeMembers(client, "DELETE", 2);
        });
        sim.run(Faults.of(CRASH, POWER_LOSS, PARTITION, PAUSE).duringStartup().during(ofSeconds(15)));

        // The old members leave permanently, and the new ones must recover every acknowledged write from their disks.
        nodes.machines().forEach(Machine::powerOff);
        nodes.machines().subList(2, 5).forEach(Machine::start);
        sim.call(client -> {
            for (String key : KEYS) {
                for (int node : List.of(3, 4, 5)) {
                    history.read("final", key, () -> client.retryAndGet(() -> send(node, "GET", key, "")));
                }
            }
            return null;
        });

        Linearizability.assertHolds(Models.register(), history);
        sim.sometimes("a new member installs a snapshot", nodes.machine(5).log().contains("installing"));
    }

    @SimTest(seeds = 1, hangSeconds = 300)
    @SuppressWarnings("AddressSelection") // a machine has one address
    void requests_from_browsers_are_rejected(Sim sim) {
        sim.cluster("n", 1, HttpApi.class, ClusterTest::arguments).readyOnPort(8000);
        sim.awaitReady();
        for (String header : List.of("Origin: null", "Sec-Fetch-Site: cross-site", "Accept-Language: en")) {
            String response = sim.call(() -> {
                try (Socket socket = new Socket()) {
                    socket.connect(new InetSocketAddress("n1", 8000));
                    socket.getOutputStream().write(("GET /a HTTP/1.0\r\n" + header + "\r\n\r\n").getBytes(UTF_8));
                    return new String(socket.getInputStream().readAllBytes(), UTF_8);
                }
            });
            assertTrue(response.startsWith("HTTP/1.1 403"), response);
        }
    }

    /** Nodes 1 to 3 found the cluster. The other nodes start without founders, and wait until they are added. */
    private static List<String> arguments(Cluster.Node node) {
        List<String> arguments = new ArrayList<>();
        arguments.addAll(List.of("" + node.index(), "/data", node.name() + ":7000", node.name() + ":8000"));
        if (node.index() <= 3) {
            arguments.addAll(List.of("n1:7000", "n2:7000", "n3:7000"));
        }
        return arguments;
    }

    /** Writes ten entries first, so that the leader has usually compacted its log when node 5 joins. */
    private static void changeMembers(Client client, String method, int id) throws InterruptedException {
        for (int i = 0; i < 10; i++) {
            client.retry(() -> send(3, "PUT", "filler", "x"));
        }
        Thread.sleep(1500);
        client.retry(() -> send(3, method, "" + id, "n" + id + ":7000"));
    }

    /** Sends a request once. Throws a {@link ConnectException} only if the request certainly had no effect. */
    private static String send(int node, String method, String path, String body) throws IOException {
        try (Socket socket = new Socket()) {
            socket.connect(new InetSocketAddress("n" + node, 8000), 1000);
            socket.setSoTimeout(1000);
            String request = "%s /%s HTTP/1.0\r\nContent-Length: %d\r\n\r\n%s";
            socket.getOutputStream()
                    .write(request.formatted(method, path, body.length(), body).getBytes(UTF_8));
            String response = new String(socket.getInputStream().readAllBytes(), UTF_8);
            if (response.startsWith("HTTP/1.1 404") || response.startsWith("HTTP/1.1 204")) {
                return null;
            }
            String[] parts = response.split("\r\n\r\n", 2);
            if (!response.startsWith("HTTP/1.1 200") || !isComplete(parts)) {
                throw response.startsWith("HTTP/1.1 503") ? new ConnectException(response) : new IOException(response);
            }
            return parts[1];
        }
    }

    /** A crash can cut a response short. */
    private static boolean isComplete(String[] parts) {
        return parts.length == 2
                && parts[0].lines().anyMatch(("Content-Length: " + parts[1].length())::equalsIgnoreCase);
    }
}
