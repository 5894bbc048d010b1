package dev.ariadne.kvstore.host;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;

import dev.ariadne.raft.host.Address;
import dev.ariadne.raft.host.FreePorts;
import dev.ariadne.sim.junit.OnMachine;
import java.io.IOException;
import java.net.Socket;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Watches over HTTP that time out or lose their client. */
@Tag("live")
class WatchOverHttpTest {
    private static final int PROXY_MILLIS = 60_000;

    private KvNode node;

    @TempDir
    Path temporary;

    /** Starts a node that allows one watch at a time. */
    @BeforeEach
    void start() throws IOException {
        HttpLimits usual = HttpLimits.DEFAULT;
        HttpLimits limits = new HttpLimits(
                usual.connectionsMax(),
                usual.lineBytesMax(),
                usual.headersBytesMax(),
                usual.bodyBytesMax(),
                usual.bodiesBytesMax(),
                usual.pipelinedMax(),
                usual.operationsMax(),
                1,
                usual.requestNanos(),
                usual.answerNanos(),
                usual.idleNanos());
        Address own = new Address("127.0.0.1", FreePorts.choose(1).get(0));
        node = KvNode.start(
                new KvNodeConfig(
                        1,
                        own,
                        List.of(own),
                        false,
                        new Address("127.0.0.1", 0),
                        temporary.resolve("node-1"),
                        KvNodeFixture.RAFT,
                        KvNodeConfig.SERVER,
                        Security.NONE,
                        limits),
                new Events());
    }

    @AfterEach
    void stop() throws IOException {
        node.close();
    }

    @Test
    @OnMachine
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
    @OnMachine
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
        Socket socket = new Socket(node.clients().host(), node.clients().port());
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
