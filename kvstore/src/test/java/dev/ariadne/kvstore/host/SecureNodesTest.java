package dev.ariadne.kvstore.host;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.ariadne.kvstore.client.ClientConfig;
import dev.ariadne.kvstore.client.Outcome.Done;
import dev.ariadne.kvstore.command.Administration.TransferLeadership;
import dev.ariadne.kvstore.command.KvOperation.Get;
import dev.ariadne.kvstore.command.KvOperation.Put;
import dev.ariadne.kvstore.command.Result;
import dev.ariadne.raft.host.Address;
import dev.ariadne.raft.host.FreePorts;
import dev.ariadne.raft.host.Pem;
import dev.ariadne.raft.host.TestAuthority;
import dev.ariadne.raft.host.TestAuthority.Signed;
import dev.ariadne.raft.log.Bytes;
import dev.ariadne.raft.membership.NodeId;
import dev.ariadne.sim.junit.OnMachine;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLException;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Tests nodes with TLS and authentication, against both valid and invalid credentials. */
@OnMachine
@Tag("rotated")
class SecureNodesTest extends KvNodeFixture {
    private static final String USER = "0123456789abcdef-user";
    private static final String ADMIN = "0123456789abcdef-admin";

    private TestAuthority ours;
    private TestAuthority theirs;
    private SSLContext trustingOurs;

    /** Requests with the same TLS context share their connections, because handshakes take most of the time. */
    private final Map<SSLContext, HttpClient> clients = new HashMap<>();

    @BeforeEach
    void write_files() throws IOException {
        ours = new TestAuthority(temporary, "ours");
        trustingOurs = Access.of(ours.certificate(), null).tls();
        theirs = new TestAuthority(Files.createDirectory(temporary.resolve("elsewhere")), "ours");
        TestAuthority.writeSecret(temporary.resolve("tokens"), USER + "\n");
        TestAuthority.writeSecret(temporary.resolve("admin-tokens"), ADMIN + "\n");
    }

    private void startAll() throws IOException {
        for (int id = 1; id <= 3; id++) {
            start(secured(id, ours.sign("node-" + id)));
        }
    }

    private KvNodeConfig secured(int id, Signed own) throws IOException {
        return secured(config(id, cluster), security(own));
    }

    private Security security(Signed own) throws IOException {
        return security(own, own, ours);
    }

    private Security security(Signed own, Signed forClients, TestAuthority ofThose) throws IOException {
        Path authority = ours.certificate();
        return Security.of(new Security.Files(
                own.certificate(),
                own.key(),
                authority,
                forClients.certificate(),
                forClients.key(),
                ofThose.certificate(),
                authority,
                temporary.resolve("tokens"),
                temporary.resolve("admin-tokens"),
                false));
    }

    private Access token(String token) throws IOException {
        return new Access(trustingOurs, token);
    }

    private String ask(Access access, int id, String method, String target, String body) throws Exception {
        HttpRequest request = access.request(nodes.get(id).clients(), target)
                .method(method, BodyPublishers.ofString(body))
                .build();
        var response = clients.computeIfAbsent(
                        access.tls(), tls -> access.client().build())
                .send(request, BodyHandlers.ofString());
        return response.statusCode() + " " + response.body();
    }

    private void everything_works() throws Exception {
        for (int id : nodes.keySet()) {
            assertThat(ask(token(USER), id, "PUT", "/key", "v" + id)).isEqualTo("204 ");
            assertThat(ask(token(USER), 1 + id % 2, "GET", "/key", "")).isEqualTo("200 v" + id);
        }
    }

    @Test
    void client_with_valid_credentials_is_served_by_every_node() throws Exception {
        startAll();
        everything_works();
        assertThat(ask(token(ADMIN), 2, "POST", "/v1/members/1/lead", "")).isEqualTo("204 ");
        everything_works();
        List<NodeId> ids = List.copyOf(servers().keySet());
        Bytes key = Bytes.utf8("key");
        BlockingKvClient client = new BlockingKvClient(impatient(ids), HttpCalls.to(servers(), token(USER)));
        assertThat(client.execute(new Put(key, Bytes.utf8("v")))).isInstanceOf(Done.class);
        assertThat(((Result.Value) ((Done) client.execute(new Get(key))).result()).value())
                .isEqualTo(Bytes.utf8("v"));
        denied(
                "403: .*requires an administrator's token.*",
                () -> client.execute(new TransferLeadership(NodeId.of(1))));
        assertThat(client.execute(new Get(key)))
                .as("the client is still usable")
                .isInstanceOf(Done.class);
    }

    @Test
    void client_with_invalid_credentials_fails_immediately_with_the_reason() throws Exception {
        startAll();
        ClientConfig config = patient();
        HttpCalls wrong = HttpCalls.to(servers(), token("0123456789abcdef-nobody"));
        Put put = new Put(Bytes.utf8("key"), Bytes.utf8("v"));
        long start = System.nanoTime();
        denied("401: .*invalid bearer token.*", () -> new BlockingKvClient(config, wrong).execute(put));
        BlockingKvClient empty = new BlockingKvClient(config, HttpCalls.to(servers(), token(null)));
        denied("401: .*a token is required: Authorization: Bearer TOKEN.*", () -> empty.execute(put));
        try (AsyncKvClient client = new AsyncKvClient(config, wrong)) {
            for (int i = 0; i < 2; i++) {
                assertThatThrownBy(() -> client.execute(put).get(20, TimeUnit.SECONDS))
                        .hasCauseInstanceOf(DeniedException.class);
            }
        }
        assertThat(System.nanoTime() - start).isLessThan(config.operationNanos());
        assertThat(ask(token(USER), 1, "GET", "/v1/kv/key", "")).startsWith("404 ");
    }

    @Test
    void batches_find_the_leader_despite_a_stopped_node_and_require_the_token() throws Exception {
        startAll();
        everything_works();
        nodes.remove(3).close();
        ClientConfig config = patient();
        Duration patience = Duration.ofSeconds(25);
        List<Bytes> keys =
                IntStream.range(0, 50).mapToObj(i -> Bytes.utf8("key-" + i)).toList();
        try (AsyncKvClient client =
                new AsyncKvClient(config, new BatchingCalls(HttpCalls.to(servers(), token(USER))))) {
            var reads = keys.stream()
                    .map(key -> client.execute(new Put(key, key), patience)
                            .thenCompose(put -> client.execute(new Get(key), patience)))
                    .toList();
            assertThat(reads)
                    .map(read -> ((Result.Value) ((Done) read.join()).result()).value())
                    .isEqualTo(keys);
        }
        BlockingKvClient empty = new BlockingKvClient(config, new BatchingCalls(HttpCalls.to(servers(), token(null))));
        denied("401: .*a token is required.*", () -> empty.execute(new Put(keys.get(0), Bytes.EMPTY)));
    }

    private static void denied(String pattern, ThrowingCallable call) {
        assertThatThrownBy(call)
                .isInstanceOf(DeniedException.class)
                .hasMessageMatching("the server at 127.0.0.1:\\d+ returned " + pattern);
    }

    @Test
    void joining_with_the_wrong_token_fails_with_the_reason() throws Exception {
        Security withToken = Security.of(files(null, null, null, temporary.resolve("tokens"), false));
        for (int id = 1; id <= 3; id++) {
            start(secured(config(id, cluster), withToken));
        }
        Address four = FreePorts.addresses(1).get(0);
        assertThat(ask(new Access(null, USER), 1, "POST", "/4", four.toString()))
                .isEqualTo("204 ");
        Path other = temporary.resolve("other-tokens");
        TestAuthority.writeSecret(other, "0123456789abcdef-other\n");
        refuses(
                secured(joining(4, four, cluster), Security.of(files(null, null, null, other, false))),
                "node 4 cannot join: the server at 127.0.0.1:");
    }

    private static ClientConfig impatient(List<NodeId> nodes) {
        return new ClientConfig(nodes, 1_500_000_000L, 500_000_000L, 10_000_000L, 200_000_000L, false);
    }

    private void addFour() throws Exception {
        Address four = FreePorts.addresses(1).get(0);
        assertThat(ask(token(USER), 2, "POST", "/4", four.toString()))
                .isEqualTo("403 this request requires an administrator's token or certificate\n");
        assertThat(ask(token(ADMIN), 2, "POST", "/4", four.toString())).isEqualTo("204 ");
        start(secured(joining(4, four, cluster), security(ours.sign("node-4"))));
    }

    @Test
    void a_node_can_join() throws Exception {
        startAll();
        addFour();
        everything_works();
        assertThat(ask(token(ADMIN), 4, "DELETE", "/v1/members/4", "")).isEqualTo("204 ");
        eventually("node 4 learns of its removal", () -> events.get(4).removed);
    }

    @Test
    void request_without_valid_credentials_gets_an_error_that_names_the_cause() throws Exception {
        startAll();
        String needed = "401 a token is required: Authorization: Bearer TOKEN\n";
        String unknown = "401 invalid bearer token\n";
        String inJson = "401 {\"error\":\"unauthorized\",\"message\":\"invalid bearer token\"}\n";
        for (String target : List.of("/key", "/", "/v1x", "//v1/kv/key")) {
            assertThat(ask(token(null), 1, "PUT", target, "v")).isEqualTo(needed);
            assertThat(ask(token(USER + "x"), 1, "GET", target, "")).isEqualTo(unknown);
        }
        for (String target : List.of("/v1/kv/key", "/v1/kv", "/v1/rpc", "/v1/status", "/v1/members", "/v1/x")) {
            assertThat(ask(token(USER.substring(1)), 1, "POST", target, "v")).isEqualTo(inJson);
        }
        assertThat(ask(token(USER), 1, "PUT", "/v1/members/4", "127.0.0.1:1"))
                .isEqualTo("403 {\"error\":\"forbidden\",\"message\":"
                        + "\"this request requires an administrator's token or certificate\"}\n");
        everything_works();
    }

    @Test
    void client_certificate_replaces_a_token() throws Exception {
        startAll();
        Access alice = new Access(ours.context(ours.sign("alice")), null);
        assertThat(ask(alice, 1, "PUT", "/key", "v")).isEqualTo("204 ");
        assertThat(ask(alice, 1, "DELETE", "/9", "")).startsWith("403 ");
        assertThat(ask(new Access(ours.context(ours.sign("admin")), null), 1, "DELETE", "/9", ""))
                .startsWith("404 node 9 is not a member;");
        for (Signed bad : List.of(theirs.sign("alice"), ours.signExpired("alice"))) {
            SSLContext context = Pem.context(bad.certificate(), bad.key(), ours.certificate());
            assertThatThrownBy(() -> ask(new Access(context, USER), 1, "GET", "/key", ""))
                    .isInstanceOf(IOException.class);
        }
        Access believing = new Access(Access.of(theirs.certificate(), null).tls(), USER);
        assertThatThrownBy(() -> ask(believing, 1, "GET", "/key", "")).isInstanceOf(SSLException.class);
        HttpRequest plain = HttpRequest.newBuilder(
                        URI.create("http://" + nodes.get(1).clients() + "/key"))
                .build();
        assertThat(HttpClient.newHttpClient().send(plain, BodyHandlers.ofString()))
                .returns(400, HttpResponse::statusCode)
                .returns("this port speaks HTTPS, not plain HTTP: use https://\n", HttpResponse::body);
        assertThat(events.get(1).refusals).anyMatch(line -> line.contains("127.0.0.1 sent plain HTTP"));
        everything_works();
    }

    @Test
    void node_with_an_invalid_peer_certificate_is_rejected() throws Exception {
        for (Signed bad : List.of(theirs.sign("node-3"), ours.signExpired("node-3"), ours.sign("node-2"))) {
            start(secured(1, ours.sign("node-1")));
            start(secured(2, ours.sign("node-2")));
            start(secured(3, bad));
            eventually(
                    "it is refused",
                    () -> events.get(1).refusals.stream().anyMatch(line -> line.contains("certificate"))
                            && !events.get(3).refusals.isEmpty());
            stopAndWipe(3);
            everything_works();
            stopAndWipe(1);
            stopAndWipe(2);
        }
    }

    @Test
    void node_that_cannot_verify_its_leader_is_not_ready_and_names_the_certificate_and_address() throws Exception {
        start(secured(config(1, cluster), security(ours.sign("node-1"), ours.signForElsewhere("store"), ours)));
        start(secured(2, ours.sign("node-2")));
        start(secured(3, ours.sign("node-3")));
        eventually("node 1 leads", () -> {
            String ready = ask(token(null), 2, "GET", "/ready", "");
            if (ready.startsWith("200 ")) {
                var unused = ask(token(ADMIN), 2, "POST", "/v1/members/1/lead", "");
            }
            return ready.contains("certificate");
        });
        String line = "cannot forward requests to " + nodes.get(1).clients()
                + ", because the TLS handshake failed: the certificate of CN=store for 127.0.0.2, elsewhere was rejected:"
                + " No subject alternative names matching IP address 127.0.0.1 found.";
        assertThat(ask(token(null), 2, "GET", "/ready", "")).startsWith("503 " + line);
        assertThat(events.get(2).refusals)
                .filteredOn(told -> told.startsWith(line))
                .isNotEmpty();
        nodes.remove(1).close();
        eventually(
                "it trusts the next",
                () -> ask(token(null), 2, "GET", "/ready", "").equals("200 ready\n"));
    }

    @Test
    void leader_certificate_with_the_node_name_needs_no_address_for_forwarding_and_joining() throws Exception {
        start(secured(1, ours.signForElsewhere("node-1")));
        start(secured(2, ours.sign("node-2")));
        start(secured(3, ours.sign("node-3")));
        eventually(
                "node 1 leads",
                () -> ask(token(ADMIN), 2, "POST", "/v1/members/1/lead", "").equals("204 "));
        assertThat(ask(token(USER), 2, "PUT", "/key", "v")).isEqualTo("204 ");
        assertThat(ask(token(null), 2, "GET", "/ready", "")).isEqualTo("200 ready\n");
        addFour();
        assertThat(ask(token(USER), 4, "GET", "/key", "")).isEqualTo("200 v");
    }

    @Test
    void node_name_is_accepted_only_for_the_contacted_node_and_from_the_cluster_ca() throws Exception {
        assertThat(askNodeOne(ours.signForElsewhere("node-1"), ours)).isEqualTo("200 ok\n");
        assertThatThrownBy(() -> askNodeOne(ours.signForElsewhere("node-2"), ours))
                .hasMessageContaining("No subject alternative names matching");
        assertThatThrownBy(() -> askNodeOne(theirs.signForElsewhere("node-1"), theirs))
                .hasMessageContaining("No subject alternative names matching");
        assertThatThrownBy(() -> askNodeOne(theirs.signForElsewhere("node-1"), ours))
                .hasMessageContaining("was rejected: PKIX");
        assertThatThrownBy(() -> askNodeOne(ours.signExpired("node-1"), ours))
                .hasMessageContaining("was rejected: PKIX");
    }

    /** Sends a request to node 1 with the TLS settings of node 3, which trusts the given CA for HTTPS certificates. */
    private String askNodeOne(Signed shown, TestAuthority believed) throws Exception {
        Signed three = ours.sign("node-3");
        start(secured(1, shown));
        try {
            Map<NodeId, Address> servers = Map.of(NodeId.of(1), nodes.get(1).clients(), NodeId.of(2), cluster.get(1));
            return ask(security(three, three, believed).accessTo(servers::get), 1, "GET", "/health", "");
        } finally {
            nodes.remove(1).close();
        }
    }

    @Test
    void slow_connections_and_oversized_headers_do_not_block_other_clients() throws Exception {
        startAll();
        List<Socket> crowd = new ArrayList<>();
        for (int i = 0; i < 100; i++) {
            for (Address door : List.of(cluster.get(0), nodes.get(1).clients())) {
                Socket slow = new Socket(InetAddress.getLoopbackAddress(), door.port());
                slow.getOutputStream().write(new byte[] {22, 3, 1, 2}); // the start of a TLS handshake
                crowd.add(slow);
            }
        }
        everything_works();
        try (Socket tls = token(null)
                .tls()
                .getSocketFactory()
                .createSocket("127.0.0.1", nodes.get(1).clients().port())) {
            String longHead = "GET / HTTP/1.1\r\nAuthorization: Bearer " + "x".repeat(1 << 20) + "\r\n\r\n";
            tls.getOutputStream().write(longHead.getBytes(UTF_8));
            assertThat(new String(tls.getInputStream().readNBytes(12), UTF_8)).isEqualTo("HTTP/1.1 431");
        }
        assertThat(ask(token(null), 1, "PUT", "/key", "x".repeat(3 << 20)))
                .as("credentials are checked before the body size")
                .startsWith("401 ");
        assertThat(ask(token(USER), 1, "PUT", "/key", "x".repeat(3 << 20))).startsWith("413 ");
        everything_works();
        for (Socket slow : crowd) {
            slow.close();
        }
    }

    @Test
    void non_loopback_address_requires_authentication_or_insecure() throws Exception {
        Address everywhere = new Address("0.0.0.0", 0);
        Address here = new Address("127.0.0.1", 0);
        Path tokens = temporary.resolve("tokens");
        Signed own = ours.sign("node-1");
        Path ca = ours.certificate();
        refuses(
                listening(everywhere, here, files(null, null, null, tokens, false)),
                "listening at 0.0.0.0:0 would let any host connect as a cluster member: set --peer-cert, --peer-key and --peer-ca");
        refuses(
                listening(here, everywhere, files(own.certificate(), own.key(), ca, null, false)),
                "listening at 0.0.0.0:0 would let any host read and write: set --tls-cert and --tls-key, and either --token-file or --client-ca");
        refuses(
                listening(here, everywhere, files(own.certificate(), own.key(), ca, tokens, false)),
                "listening at 0.0.0.0:0 would send tokens over the network without TLS: set --tls-cert and --tls-key, or pass --insecure");
        start(secured(config(1, List.of(everywhere), everywhere), security(own)));
        stopAndWipe(1);
        start(listening(everywhere, everywhere, files(null, null, null, null, true)));
    }

    private static Security.Files files(Path peerCert, Path peerKey, Path peerCa, Path tokens, boolean insecure) {
        return new Security.Files(peerCert, peerKey, peerCa, null, null, null, null, tokens, null, insecure);
    }

    private KvNodeConfig listening(Address others, Address clients, Security.Files files) throws IOException {
        return secured(config(1, List.of(others), clients), Security.of(files));
    }

    @Test
    void inconsistent_tls_options_are_rejected() {
        Path any = temporary.resolve("any");
        says("--peer-cert, --peer-key and --peer-ca must be used together", any, null, null, null, null, null, null);
        says("--tls-cert and --tls-key must be used together", null, null, null, any, null, null, null);
        says("--tls-ca requires --tls-cert", null, null, null, null, null, any, null);
        says("--client-ca requires --tls-cert", null, null, null, null, null, null, any);
    }

    private static void says(String line, Path... paths) {
        assertThatThrownBy(() -> new Security.Files(
                        paths[0], paths[1], paths[2], paths[3], paths[4], paths[5], paths[6], null, null, false))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessage(line);
    }
}
