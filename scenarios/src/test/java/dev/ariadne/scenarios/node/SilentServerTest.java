package dev.ariadne.scenarios.node;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.ariadne.kvstore.cli.StoreMain;
import dev.ariadne.kvstore.client.ClientConfig;
import dev.ariadne.kvstore.client.Outcome;
import dev.ariadne.kvstore.command.KvOperation;
import dev.ariadne.kvstore.host.AsyncKvClient;
import dev.ariadne.kvstore.host.BackupCall;
import dev.ariadne.kvstore.host.BlockingKvClient;
import dev.ariadne.kvstore.host.HttpCalls;
import dev.ariadne.raft.host.Address;
import dev.ariadne.raft.log.Bytes;
import dev.ariadne.raft.membership.NodeId;
import dev.ariadne.scenarios.machines.store.NodeServers;
import dev.ariadne.sim.harness.Sim;
import dev.ariadne.sim.junit.SimTest;
import dev.ariadne.sim.machine.Machine;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;

/** Scripts the faults after which a connection stays open although its other end is gone. */
@Tag("live")
class SilentServerTest {
    private static final NodeId ONE = NodeId.of(1);
    private static final Address FIRST = new Address("n1", NodeServers.CLIENT_PORT);
    private static final int CONNECTIONS = 60;

    @SimTest(seeds = 1)
    void clients_give_up_if_the_server_stops_within_a_response(Sim sim) {
        sim.server("n1", () -> {
            List<Socket> open = new ArrayList<>();
            try (ServerSocket listener = new ServerSocket(FIRST.port())) {
                while (open.add(listener.accept())) {
                    open.get(open.size() - 1)
                            .getOutputStream()
                            .write("HTTP/1.1 200 OK\r\nContent-Length: 100\r\n\r\npart".getBytes(UTF_8));
                }
            }
        });
        sim.timeout(Duration.ofSeconds(25));
        sim.client("client", () -> {
            assertThat(new BlockingKvClient(config(), HttpCalls.to(Map.of(ONE, FIRST)))
                            .execute(new KvOperation.Get(Bytes.EMPTY)))
                    .isInstanceOf(Outcome.Unknown.class);
            assertThatThrownBy(() -> BackupCall.to(FIRST).into(Path.of("/backup")))
                    .hasMessage(
                            "the download from n1:9121 failed: the server stopped sending its response; retry, or use another node");
        });
        sim.run();
    }

    @SimTest(seeds = 1, hangSeconds = 300)
    void java_client_discards_its_pooled_connections_to_a_rebooted_node(Sim sim) {
        Machine node = sim.server("n1", StoreMain.class, "node", "--cluster=n1:9021", "--insecure", "--poll-micros=0")
                .readyOnHttp(FIRST.port(), "/ready");
        sim.client("client", () -> {
            try (AsyncKvClient client = new AsyncKvClient(config(), HttpCalls.to(Map.of(ONE, FIRST)))) {
                KvOperation watch = new KvOperation.Watch(
                        Bytes.EMPTY, 0, 1, Duration.ofSeconds(1).toNanos());
                assertThat(IntStream.range(0, CONNECTIONS)
                                .mapToObj(i -> client.execute(watch))
                                .toList())
                        .allSatisfy(outcome -> assertThat(outcome.join()).isInstanceOf(Outcome.Done.class));
                Thread.sleep(1_000); // a late TCP acknowledgement would reveal the reboot
                node.powerOff();
                node.start();
                Thread.sleep(5_000);

                assertThat(client.execute(new KvOperation.Get(Bytes.EMPTY), Duration.ofSeconds(2))
                                .join())
                        .isInstanceOf(Outcome.Done.class);
            }
        });
        sim.run();
    }

    private static ClientConfig config() {
        return BlockingKvClient.patient(List.of(ONE));
    }
}
