package dev.ariadne.kvstore.host;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.assertj.core.api.Assertions.assertThat;

import dev.ariadne.kvstore.client.ClientConfig;
import dev.ariadne.kvstore.client.Outcome;
import dev.ariadne.kvstore.command.KvOperation.Get;
import dev.ariadne.kvstore.command.KvOperation.Put;
import dev.ariadne.kvstore.command.KvOperation.Watch;
import dev.ariadne.raft.host.Address;
import dev.ariadne.raft.log.Bytes;
import dev.ariadne.raft.membership.NodeId;
import dev.ariadne.sim.junit.OnMachine;
import java.io.Closeable;
import java.net.ServerSocket;
import java.net.Socket;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Tests that a closed client leaves no request, connection or thread behind. */
@OnMachine
@Tag("rotated")
class ClosedClientTest extends KvNodeFixture {
    private static final Bytes KEY = Bytes.utf8("k");
    private static final Put PUT = new Put(KEY, KEY);
    private static final Watch WATCH =
            new Watch(Bytes.utf8("other"), 0, 1, Duration.ofSeconds(50).toNanos());

    @Test
    void every_kind_of_client_releases_its_threads() throws Exception {
        startAlone();
        BlockingKvClient.connect(nodes.get(1).url()).execute(PUT); // the node starts a timer thread for its first RPC
        Thread.sleep(3_000);
        List<String> before = clientThreads();
        List<AsyncKvClient> asynchronous = List.of(
                AsyncKvClient.connect(nodes.get(1).url()),
                new AsyncKvClient(patient(), HttpCalls.to(servers())),
                new AsyncKvClient(patient(), new BatchingCalls(HttpCalls.to(servers())), 1));
        List<BlockingKvClient> blocking = List.of(
                BlockingKvClient.connect(nodes.get(1).url()),
                new BlockingKvClient(patient(), new BatchingCalls(HttpCalls.to(servers()))));
        for (AsyncKvClient client : asynchronous) {
            var watch = client.execute(WATCH);
            assertThat(client.execute(PUT)
                            .whenComplete((outcome, error) -> client.close())
                            .join())
                    .isInstanceOf(Outcome.Done.class);
            assertThat(watch).isCompletedWithValue(new Outcome.Unknown());
            client.close();
        }
        for (BlockingKvClient client : blocking) {
            assertThat(client.execute(PUT)).isInstanceOf(Outcome.Done.class);
            client.close();
            assertThat(client.execute(PUT)).isInstanceOf(Outcome.Refused.class);
        }
        assertThat(clientThreads()).isNotEqualTo(before);
        Thread.sleep(1_000);
        assertThat(clientThreads()).isEqualTo(before);
    }

    @Test
    void client_that_is_never_closed_keeps_no_idle_workers() throws Exception {
        startAlone();
        assertThat(BlockingKvClient.connect(nodes.get(1).url()).execute(PUT)).isInstanceOf(Outcome.Done.class);
        assertThat(clientThreads()).anyMatch(name -> name.startsWith("kv-calls"));
        Thread.sleep(3_000);
        assertThat(clientThreads()).noneMatch(name -> name.startsWith("kv-calls"));
    }

    @Test
    void shared_transport_keeps_serving_other_clients() throws Exception {
        startAlone();
        BatchingCalls calls = new BatchingCalls(HttpCalls.to(servers()));
        try (AsyncKvClient open = new AsyncKvClient(patient(), calls)) {
            var watch = open.execute(new Watch(Bytes.utf8("late"), 0, 1, WATCH.waitNanos()));
            new AsyncKvClient(patient(), calls).close();
            Thread.sleep(1_000);
            assertThat(open.execute(new Put(Bytes.utf8("late"), KEY)).join()).isInstanceOf(Outcome.Done.class);
            assertThat(watch.get(100, TimeUnit.MILLISECONDS)).isInstanceOf(Outcome.Done.class);
        }
    }

    @Test
    void close_aborts_the_requests_to_a_silent_server_and_wakes_a_blocked_thread() throws Exception {
        try (ServerSocket silent = new ServerSocket(0)) {
            Address address = new Address("127.0.0.1", silent.getLocalPort());
            ClientConfig config = BlockingKvClient.patient(List.of(NodeId.of(1)));
            AsyncKvClient async =
                    new AsyncKvClient(config, new BatchingCalls(HttpCalls.to(Map.of(NodeId.of(1), address))));
            List<CompletableFuture<Outcome>> pending = List.of(async.execute(WATCH), async.execute(new Get(KEY)));
            assertDisconnects(silent, 2, async);
            assertThat(pending).map(CompletableFuture::join).containsOnly(new Outcome.Unknown());

            BlockingKvClient blocking = BlockingKvClient.connect(address.toString());
            FutureTask<Outcome> blocked = new FutureTask<>(() -> blocking.execute(WATCH));
            new Thread(blocked).start();
            assertDisconnects(silent, 1, blocking);
            assertThat(blocked.get(100, TimeUnit.MILLISECONDS)).isEqualTo(new Outcome.Unknown());
        }
    }

    private static void assertDisconnects(ServerSocket server, int connections, Closeable client) throws Exception {
        List<Socket> accepted = new ArrayList<>();
        while (accepted.size() < connections) {
            accepted.add(server.accept());
        }
        Thread.sleep(100);
        client.close();
        for (Socket socket : accepted) {
            try (socket) {
                socket.setSoTimeout(100);
                assertThat(new String(socket.getInputStream().readAllBytes(), US_ASCII))
                        .startsWith("POST");
            }
        }
    }

    private void startAlone() throws Exception {
        start(config(1, cluster.subList(0, 1)));
        assertThat(ask(1, "PUT", "/k", "v")).startsWith("204");
    }

    private static List<String> clientThreads() {
        return Thread.getAllStackTraces().keySet().stream()
                .map(Thread::getName)
                .filter(name -> name.startsWith("kv-c") || name.endsWith("SelectorManager"))
                .sorted()
                .toList();
    }
}
