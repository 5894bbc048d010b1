package dev.ariadne.kvstore.host;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;

import dev.ariadne.raft.host.Address;
import dev.ariadne.sim.junit.OnMachine;
import java.io.IOException;
import java.net.Socket;
import java.time.Duration;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Watches over HTTP that time out or lose their client. */
@OnMachine
class WatchOverHttpTest extends KvNodeFixture {
    private static final int PROXY_MILLIS = 60_000;

    @BeforeEach
    void start_a_node_that_allows_one_watch() throws IOException {
        cluster = cluster.subList(0, 1);
        start(limited(1_000, 10, 1));
    }

    @Test
    void watch_ends_before_a_one_minute_proxy_timeout() throws Exception {
        try (Socket watch = watch("60")) {
            long start = System.nanoTime();
            assertThat(answer(watch)).startsWith("HTTP/1.1 200 ");
            assertThat(Duration.ofNanos(System.nanoTime() - start))
                    .as("the watch ended by timing out")
                    .isGreaterThan(Duration.ofSeconds(50));
        }
    }

    @Test
    void disconnecting_frees_the_watch_slot_immediately() throws Exception {
        Socket first = watch("50");
        Thread.sleep(1_000);
        try (Socket second = watch("1")) {
            assertThat(answer(second)).as("only one watch is allowed").startsWith("HTTP/1.1 503 ");
        }
        first.close();
        Thread.sleep(1_000);
        try (Socket third = watch("1")) {
            assertThat(answer(third)).startsWith("HTTP/1.1 200 ");
        }
    }

    private Socket watch(String seconds) throws IOException {
        Address server = nodes.get(1).clients();
        Socket socket = new Socket(server.host(), server.port());
        socket.setSoTimeout(PROXY_MILLIS);
        socket.getOutputStream()
                .write(("GET /v1/watch?wait=" + seconds + " HTTP/1.1\r\nHost: a\r\nConnection: close\r\n\r\n")
                        .getBytes(ISO_8859_1));
        return socket;
    }

    private static String answer(Socket socket) throws IOException {
        return new String(socket.getInputStream().readAllBytes(), ISO_8859_1);
    }
}
