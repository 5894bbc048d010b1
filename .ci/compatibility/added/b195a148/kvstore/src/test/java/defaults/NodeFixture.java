package defaults;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ariadne.kvstore.client.ClientConfig;
import dev.ariadne.kvstore.client.Outcome;
import dev.ariadne.kvstore.command.KvOperation.Put;
import dev.ariadne.kvstore.command.Result;
import dev.ariadne.kvstore.host.BlockingKvClient;
import dev.ariadne.kvstore.host.HttpLimits;
import dev.ariadne.kvstore.host.KvNode;
import dev.ariadne.kvstore.host.KvNodeConfig;
import dev.ariadne.kvstore.host.NodeListener;
import dev.ariadne.kvstore.host.Security;
import dev.ariadne.kvstore.server.ServerConfig;
import dev.ariadne.raft.host.Address;
import dev.ariadne.raft.log.Bytes;
import dev.ariadne.raft.membership.NodeId;
import dev.ariadne.raft.node.RaftNodeConfig;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.io.TempDir;

/** Runs nodes on fixed ports of a simulated machine, and requires that no node reports a problem. */
abstract class NodeFixture implements NodeListener {
    static final Bytes KEY = Bytes.utf8("key");
    static final Put PUT = new Put(KEY, Bytes.utf8("value"));

    final Map<Integer, KvNode> nodes = new TreeMap<>();
    final Map<NodeId, Address> servers = new TreeMap<>();
    private final List<String> failures = new CopyOnWriteArrayList<>();
    private final HttpClient http = HttpClient.newHttpClient();
    Security security = Security.NONE;

    @TempDir
    Path directory;

    @AfterEach
    void no_node_has_failed() throws IOException {
        for (KvNode node : nodes.values()) {
            node.close();
        }
        assertThat(failures).isEmpty();
    }

    @Override
    public void failed(String reason, Throwable bug) {
        failures.add(reason);
    }

    @Override
    public void refused(String line) {
        failures.add(line);
    }

    @Override
    public void removed() {
        failures.add("removed");
    }

    static Result resultOf(Outcome outcome) {
        assertThat(outcome).isInstanceOf(Outcome.Done.class);
        return ((Outcome.Done) outcome).result();
    }

    ClientConfig config() {
        return BlockingKvClient.patient(List.copyOf(servers.keySet()));
    }

    static List<Address> peers(int size) {
        return IntStream.rangeClosed(1, size)
                .mapToObj(id -> new Address("127.0.0.1", 7000 + id))
                .toList();
    }

    void startCluster(int size) throws Exception {
        for (int id = 1; id <= size; id++) {
            start(id, size, KvNodeConfig.SERVER);
        }
        for (int id = 1; id <= size; id++) {
            awaitReady(id);
        }
    }

    void start(int id, int size, ServerConfig server) throws IOException {
        List<Address> peers = peers(size);
        Address clients = new Address("127.0.0.1", 8000 + id);
        Path data = directory.resolve("node" + id);
        RaftNodeConfig raft = KvNodeConfig.RAFT.withSnapshots(size == 1 ? 10_000 : 5, 1 << 26, 2);
        KvNodeConfig config = new KvNodeConfig(
                id, peers.get(id - 1), peers, false, clients, data, raft, server, security, HttpLimits.DEFAULT);
        nodes.put(id, KvNode.start(config, this));
        servers.put(NodeId.of(id), clients);
    }

    void awaitReady(int id) throws Exception {
        for (int polls = 0; statusOf(request(id, "/ready")) != 200; polls++) {
            assertThat(polls).as("polls until node %s is ready", id).isLessThan(20);
            Thread.sleep(500);
        }
    }

    HttpRequest.Builder request(int id, String path) {
        return HttpRequest.newBuilder(URI.create(nodes.get(id).url() + path));
    }

    int statusOf(HttpRequest.Builder request) throws Exception {
        return http.send(request.build(), BodyHandlers.discarding()).statusCode();
    }
}
