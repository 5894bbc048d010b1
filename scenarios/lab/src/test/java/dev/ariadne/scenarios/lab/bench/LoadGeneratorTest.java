package dev.ariadne.scenarios.lab.bench;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.ariadne.raft.host.Address;
import dev.ariadne.scenarios.lab.bench.LoadGenerator.Load;
import dev.ariadne.sim.junit.OnMachine;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("live")
@OnMachine
@Tag("rotated")
class LoadGeneratorTest {
    @Test
    void each_request_gets_one_response() throws IOException {
        try (NoOpServer server = new NoOpServer();
                LoadGenerator clients = new LoadGenerator(server.address(), 3, StoreRequests.puts(10))) {
            Load load = clients.run(Long.MAX_VALUE, 1_000);
            assertThat(load.operations()).isEqualTo(1_000);
            assertThat(load.failures()).isZero();
            assertThat(clients.run(Long.MAX_VALUE, 2).operations())
                    .as("fewer than there are clients, in another run")
                    .isEqualTo(2);
        }
    }

    @Test
    void a_response_that_is_not_http_is_quoted_in_the_error() throws Exception {
        try (ServerSocket server = new ServerSocket(0, 1, InetAddress.getLoopbackAddress());
                LoadGenerator clients =
                        new LoadGenerator(new Address("127.0.0.1", server.getLocalPort()), 1, StoreRequests.puts(10));
                Socket accepted = server.accept()) {
            Thread answering = new Thread(() -> answer(accepted));
            answering.start();
            assertThatThrownBy(() -> clients.run(Long.MAX_VALUE, Long.MAX_VALUE))
                    .isInstanceOf(IOException.class)
                    .hasMessageContaining("nonsense");
        }
    }

    @Test
    void a_closed_connection_fails_every_later_run() throws IOException {
        try (ServerSocket server = new ServerSocket(0, 1, InetAddress.getLoopbackAddress());
                LoadGenerator clients =
                        new LoadGenerator(new Address("127.0.0.1", server.getLocalPort()), 1, StoreRequests.puts(10))) {
            server.accept().close();
            assertThatThrownBy(() -> clients.run(Long.MAX_VALUE, Long.MAX_VALUE))
                    .isInstanceOf(IOException.class);
            // The first run may have begun before the client noticed the closed connection.
            assertThatThrownBy(() -> clients.run(Long.MAX_VALUE, Long.MAX_VALUE))
                    .isInstanceOf(IOException.class);
        }
    }

    /** Waits for a request, then sends a response that is not HTTP. */
    private static void answer(Socket client) {
        try {
            assertThat(client.getInputStream().read()).isPositive();
            client.getOutputStream().write("nonsense ".repeat(1_000).getBytes(US_ASCII));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
