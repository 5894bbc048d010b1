package dev.ariadne.host.runtime;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.ariadne.host.Booted;
import dev.ariadne.host.Host;
import dev.ariadne.host.Program;
import dev.ariadne.host.Timer;
import dev.ariadne.raft.host.Wire;
import io.netty.pkitesting.CertificateBuilder;
import io.netty.pkitesting.X509Bundle;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLSocket;
import javax.net.ssl.TrustManager;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

@Tag("live")
@Timeout(120)
@SuppressWarnings({"try", "AddressSelection"}) // a server only needs to run, at the IPv4 loopback address
class HostRuntimeTest {
    @TempDir
    Path directory;

    private final AtomicInteger echoed = new AtomicInteger();
    private int port;
    private String addresses;

    /** Resends a request to process 1 until a response arrives. */
    static final class Requester implements Booted {
        private final Host host;
        private CompletableFuture<byte[]> response = new CompletableFuture<>();

        Requester(Host host) {
            this.host = host;
        }

        CompletableFuture<byte[]> request(byte[] message) {
            response = new CompletableFuture<>();
            send(message, response);
            return response;
        }

        private void send(byte[] message, CompletableFuture<byte[]> own) {
            if (!own.isDone()) {
                host.send(1, message, "request");
                host.after(200_000_000, () -> send(message, own));
            }
        }

        @Override
        public void receive(int from, byte[] message) {
            response.complete(message);
        }
    }

    @BeforeEach
    void choosePort() throws IOException {
        try (ServerSocket free = new ServerSocket(0, 1, InetAddress.getByName("127.0.0.1"))) {
            port = free.getLocalPort();
        }
        addresses = "1=127.0.0.1:" + port;
    }

    private Booted echo(Host host) {
        return (from, message) -> {
            echoed.incrementAndGet();
            host.send(from, message, "response");
        };
    }

    private <B extends Booted> HostRuntime<B> start(int id, Program<B> program) throws IOException {
        return HostRuntime.start(id, directory.resolve("n" + id), addresses, program);
    }

    private <B extends Booted> HostRuntime<B> start(int id, SSLContext tls, Program<B> program) throws IOException {
        return HostRuntime.start(id, directory.resolve("n" + id), addresses, Wire.tls(tls), program);
    }

    private static byte[] request(HostRuntime<Requester> client, byte[] message) {
        return client.call(requester -> requester.request(message)).join();
    }

    @Test
    void a_client_without_an_address_reaches_each_incarnation_of_a_server() throws IOException {
        try (var client = start(9, Requester::new)) {
            for (int size : List.of(0, 3_000_000)) {
                byte[] message = new byte[size];
                new Random(size).nextBytes(message);
                try (var unused = start(1, this::echo)) {
                    assertThat(request(client, message)).isEqualTo(message);
                }
            }
        }
    }

    @Test
    void timers_jobs_and_messages_wait_for_the_end_of_the_boot() throws IOException {
        List<String> events = new ArrayList<>();
        CompletableFuture<Boolean> done = new CompletableFuture<>();
        try (var unused = start(1, host -> {
            Consumer<String> actor = host.startActor("actor", List::forEach, (String result) -> {
                events.add(result);
                done.complete(true);
            });
            Timer cancelled = host.after(0, () -> events.add("cancelled"));
            cancelled.cancel();
            host.after(1_000_000, () -> host.send(1, new byte[1], "own"));
            Thread.sleep(20);
            events.add("boot " + host.incarnation());
            return (from, message) -> {
                events.add("message from " + from);
                actor.accept("result");
            };
        })) {
            done.join();
            assertThat(events).containsExactly("boot 1", "message from 1", "result");
        }
    }

    @Test
    void a_halt_stops_the_process_even_if_the_program_catches_it() throws IOException {
        try (var process = start(1, host -> {
            host.after(0, () -> assertThatThrownBy(() -> host.halt("disk error")));
            return new Requester(host);
        })) {
            assertThatThrownBy(process::await).hasMessage("process 1 has halted: disk error");
            assertThat(process.call(requester -> requester.request(new byte[1])))
                    .isCompletedExceptionally();
        }
    }

    @Test
    void an_exception_in_an_actor_stops_the_process() throws IOException {
        try (var process = start(1, host -> {
            host.<String, String>startActor("actor", (jobs, results) -> host.send(2, new byte[1], "x"), result -> {})
                    .accept("job");
            return echo(host);
        })) {
            assertThatThrownBy(process::await).hasMessageContaining("only the event loop of process 1 may send");
        }
    }

    @Test
    void a_failed_boot_releases_the_port_and_the_directory() throws IOException {
        assertThatThrownBy(() -> start(1, host -> {
                    throw new IOException("corrupt log");
                }))
                .hasRootCauseMessage("corrupt log");
        try (var unused = start(1, this::echo)) {
            assertThatThrownBy(() -> start(1, this::echo)).hasMessageStartingWith("cannot listen at 127.0.0.1:");
        }
    }

    @Test
    void malformed_addresses_are_rejected() {
        addresses = "127.0.0.1:" + port;
        assertThatThrownBy(() -> start(1, this::echo)).hasMessageContaining("must be an ID and an address");
        addresses = "1=" + addresses + ",1=" + addresses;
        assertThatThrownBy(() -> start(1, this::echo)).hasMessage("process 1 must have only one address");
    }

    @Test
    void a_connection_that_expects_another_process_delivers_nothing() throws IOException {
        try (var unused = start(1, this::echo);
                Socket socket = new Socket(InetAddress.getByName("127.0.0.1"), port)) {
            assertThat(isServed(socket, 9, 2)).isFalse();
            assertThat(echoed).hasValue(0);
        }
    }

    @Test
    void tls_requires_a_certificate_for_the_id_of_the_sender() throws Exception {
        X509Bundle authority = authority();
        SSLContext ninth = context(authority, "node-9");
        try (var unused = start(1, context(authority, "node-1"), this::echo);
                var client = start(9, ninth, Requester::new)) {
            for (int claimed : List.of(8, 9)) {
                try (SSLSocket socket = (SSLSocket) ninth.getSocketFactory().createSocket("127.0.0.1", port)) {
                    assertThat(isServed(socket, claimed, 1)).isEqualTo(claimed == 9);
                }
            }
            assertThat(request(client, new byte[] {7})).containsExactly(7);
        }
    }

    @Test
    void tls_sends_nothing_to_a_server_with_the_certificate_of_another_process() throws Exception {
        X509Bundle authority = authority();
        try (ServerSocket server = context(authority, "node-2")
                        .getServerSocketFactory()
                        .createServerSocket(port, 5, InetAddress.getByName("127.0.0.1"));
                var client = start(9, context(authority, "node-9"), Requester::new)) {
            var unused = client.call(requester -> requester.request(new byte[1]));
            try (Socket socket = server.accept()) {
                assertThat(hasData(socket)).isFalse();
            }
        }
    }

    @Test
    void a_server_or_a_client_with_the_certificate_of_another_id_does_not_start() throws Exception {
        X509Bundle authority = authority();
        X509Bundle onlyForClients = new CertificateBuilder()
                .subject("CN=node-2")
                .addExtendedKeyUsageClientAuth()
                .buildIssuedBy(authority);
        for (SSLContext second : List.of(context(authority, "node-2"), context(authority, onlyForClients))) {
            for (int id : List.of(1, 9)) {
                assertThatThrownBy(() -> start(id, second, this::echo))
                        .hasMessage(
                                "process %s has a certificate for [node-2]: pass a TLS context with a certificate for node-%s",
                                id, id);
            }
            start(2, second, this::echo).close();
        }
        assertThatThrownBy(() -> start(1, SSLContext.getDefault(), this::echo))
                .hasMessageStartingWith("process 1 has no certificate");
        assertThat(directory.resolve("n1")).doesNotExist();
    }

    @Test
    void a_client_that_only_listens_gets_messages_after_a_restart_of_its_server() throws Exception {
        Semaphore news = new Semaphore(0);
        try (var unused = start(9, host -> {
            host.send(1, new byte[1], "subscribe");
            return (from, message) -> news.release(message[0] == 2 ? 1 : 0);
        })) {
            start(1, HostRuntimeTest::publish).close();
            try (var server = start(1, HostRuntimeTest::publish)) {
                news.acquire();
                assertThat(server.droppedMessages()).isPositive();
            }
        }
    }

    private static Booted publish(Host host) {
        host.send(9, new byte[] {(byte) host.incarnation()}, "news");
        host.after(20_000_000, () -> publish(host));
        return (from, message) -> {};
    }

    private static X509Bundle authority() throws Exception {
        return new CertificateBuilder()
                .subject("CN=authority")
                .setIsCertificateAuthority(true)
                .buildSelfSigned();
    }

    /** Sends a greeting and a message, and returns whether the process responds instead of closing the connection. */
    private static boolean isServed(Socket socket, int from, int to) throws IOException {
        ByteBuffer frames = ByteBuffer.allocate(18);
        frames.putInt(9).put((byte) 'G').putInt(from).putInt(to).putInt(1).put((byte) 'M');
        socket.getOutputStream().write(frames.array());
        return hasData(socket);
    }

    private static boolean hasData(Socket socket) {
        try {
            return socket.getInputStream().read() >= 0;
        } catch (IOException reset) {
            return false;
        }
    }

    private static SSLContext context(X509Bundle authority, String name) throws Exception {
        return context(authority, new CertificateBuilder().subject("CN=" + name).buildIssuedBy(authority));
    }

    private static SSLContext context(X509Bundle authority, X509Bundle own) throws Exception {
        SSLContext context = SSLContext.getInstance("TLS");
        context.init(own.toKeyManagerFactory().getKeyManagers(), new TrustManager[] {authority.toTrustManager()}, null);
        return context;
    }
}
