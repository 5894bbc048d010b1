package dev.ariadne.kvstore.host;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.common.io.MoreFiles;
import com.google.common.io.RecursiveDeleteOption;
import dev.ariadne.kvstore.client.ClientConfig;
import dev.ariadne.raft.core.ReadOption;
import dev.ariadne.raft.host.Address;
import dev.ariadne.raft.host.FreePorts;
import dev.ariadne.raft.membership.NodeId;
import dev.ariadne.raft.node.RaftNodeConfig;
import dev.ariadne.raft.storage.WalOptions;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import java.util.concurrent.locks.LockSupport;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;

/** Runs complete nodes in one process. A subclass that depends on the timing of elections must have {@code @OnMachine}. */
@Tag("live")
public abstract class KvNodeFixture {
    /** A 200 ms election timeout and frequent snapshots. */
    static final RaftNodeConfig RAFT = electingAfter(20);

    static final Address ANY_PORT = new Address("127.0.0.1", 0);

    RaftNodeConfig raft = RAFT;

    private static final long DEADLINE_NANOS = Duration.ofSeconds(20).toNanos();

    @TempDir
    Path temporary;

    private final HttpClient http = HttpClient.newHttpClient();
    final Map<Integer, KvNode> nodes = new TreeMap<>();

    /** The events of each node since its last start. */
    final Map<Integer, Events> events = new TreeMap<>();

    List<Address> cluster;

    static RaftNodeConfig electingAfter(int ticks) {
        return new RaftNodeConfig(
                10_000_000L,
                ticks,
                2,
                true,
                true,
                ReadOption.LEASE_IF_ASKED,
                2,
                false,
                RaftNodeConfig.DEFAULT.limits(),
                20,
                Long.MAX_VALUE,
                5,
                1 << 16,
                WalOptions.DEFAULT);
    }

    @BeforeEach
    void choose_ports() {
        cluster = FreePorts.addresses(3);
    }

    @AfterEach
    void stop_all() throws IOException {
        for (KvNode node : nodes.values()) {
            node.close();
        }
    }

    void refuses(KvNodeConfig config, String beginning) {
        assertThatThrownBy(() -> KvNode.start(config, new Events()))
                .isInstanceOf(IOException.class)
                .hasMessageStartingWith(beginning)
                .satisfies(e -> assertThat(e.getMessage()).hasLineCount(1));
    }

    void startAndStop() throws IOException {
        start(1);
        nodes.remove(1).close();
    }

    void startThree() throws IOException {
        for (int id = 1; id <= 3; id++) {
            start(id);
        }
    }

    void start(int id) throws IOException {
        start(config(id, cluster));
    }

    void start(KvNodeConfig config) throws IOException {
        Events heard = new Events();
        nodes.put(config.id(), KvNode.start(config, heard));
        events.put(config.id(), heard);
    }

    /** Stops a node and deletes its directory. */
    void stopAndWipe(int id) throws IOException {
        nodes.remove(id).close();
        wipe(id);
    }

    void wipe(int id) throws IOException {
        MoreFiles.deleteRecursively(data(id), RecursiveDeleteOption.ALLOW_INSECURE);
    }

    public static void eventually(String what, Callable<Boolean> condition) throws Exception {
        long start = System.nanoTime();
        while (!condition.call()) {
            if (System.nanoTime() - start > DEADLINE_NANOS) {
                throw new AssertionError("not within 20 s: " + what);
            }
            LockSupport.parkNanos(5_000_000);
        }
    }

    KvNodeConfig config(int id, List<Address> addresses) {
        return config(id, addresses, ANY_PORT);
    }

    KvNodeConfig config(int id, List<Address> addresses, Address clients) {
        return new KvNodeConfig(
                id, addresses.get(id - 1), addresses, false, clients, data(id), raft, KvNodeConfig.SERVER);
    }

    static KvNodeConfig secured(KvNodeConfig plain, Security security) {
        return new KvNodeConfig(
                plain.id(),
                plain.listen(),
                plain.cluster(),
                plain.joins(),
                plain.clients(),
                plain.data(),
                plain.raft(),
                plain.server(),
                security,
                plain.http());
    }

    KvNodeConfig joining(int id, Address listen, List<Address> addresses) {
        return new KvNodeConfig(id, listen, addresses, true, ANY_PORT, data(id), raft, KvNodeConfig.SERVER);
    }

    /** Returns the configuration of node 1 with the given HTTP limits. */
    KvNodeConfig limited(int bodyBytesMax, int operationsMax, int watchesMax) {
        HttpLimits usual = HttpLimits.DEFAULT;
        KvNodeConfig plain = config(1, cluster);
        return new KvNodeConfig(
                1,
                plain.listen(),
                cluster,
                false,
                plain.clients(),
                plain.data(),
                RAFT,
                KvNodeConfig.SERVER,
                Security.NONE,
                new HttpLimits(
                        usual.connectionsMax(),
                        usual.lineBytesMax(),
                        usual.headersBytesMax(),
                        bodyBytesMax,
                        bodyBytesMax,
                        usual.pipelinedMax(),
                        operationsMax,
                        watchesMax,
                        usual.requestNanos(),
                        usual.answerNanos(),
                        usual.idleNanos()));
    }

    /** Returns the client addresses of the running nodes. */
    Map<NodeId, Address> servers() {
        Map<NodeId, Address> servers = new TreeMap<>();
        nodes.forEach((id, node) -> servers.put(NodeId.of(id), node.clients()));
        return servers;
    }

    ClientConfig patient() {
        return BlockingKvClient.patient(List.copyOf(servers().keySet()));
    }

    Path data(int id) {
        return temporary.resolve("node-" + id);
    }

    String ask(int id, String method, String target, String body, String... headers) throws Exception {
        HttpResponse<String> response = send(id, method, target, body, headers);
        return response.statusCode() + " " + response.body();
    }

    HttpResponse<String> send(int id, String method, String target, String body, String... headers) throws Exception {
        HttpRequest.Builder request = HttpRequest.newBuilder(
                        URI.create("http://" + nodes.get(id).clients() + target))
                .method(method, body.isEmpty() ? BodyPublishers.noBody() : BodyPublishers.ofString(body));
        return http.send((headers.length == 0 ? request : request.headers(headers)).build(), BodyHandlers.ofString());
    }
}
