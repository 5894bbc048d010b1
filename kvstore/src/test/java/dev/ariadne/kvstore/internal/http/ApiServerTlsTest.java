package dev.ariadne.kvstore.internal.http;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;

import dev.ariadne.kvstore.host.Access;
import dev.ariadne.kvstore.host.HttpLimits;
import dev.ariadne.kvstore.host.Security;
import dev.ariadne.raft.host.Address;
import dev.ariadne.raft.host.TestAuthority;
import dev.ariadne.raft.host.TestAuthority.Signed;
import dev.ariadne.sim.junit.OnMachine;
import io.netty.bootstrap.Bootstrap;
import io.netty.buffer.Unpooled;
import io.netty.channel.Channel;
import io.netty.handler.ssl.SslHandler;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import javax.net.ssl.SSLEngine;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests the HTTPS client port, including clients that use the wrong protocol. */
@Tag("live")
@OnMachine
class ApiServerTlsTest implements EmptyBackend {
    private final List<String> complaints = new CopyOnWriteArrayList<>();
    private ApiServer front;

    @TempDir
    Path temporary;

    @BeforeEach
    void start() throws IOException {
        Signed own = new TestAuthority(temporary, "ours").sign("node-1");
        Security security = Security.of(
                new Security.Files(null, null, null, own.certificate(), own.key(), null, null, null, null, false));
        front = new ApiServer(
                new Address("127.0.0.1", 0),
                HttpLimits.DEFAULT.forConnections(),
                security.forServerAt(new Address("127.0.0.1", 0)),
                0,
                complaints::add);
        front.start(new HttpApi(this));
    }

    @AfterEach
    void stop() {
        front.close();
    }

    @Test
    void plain_http_gets_an_explanatory_error_and_a_rate_limited_warning() throws Exception {
        for (int i = 0; i < 5; i++) {
            assertThat(say("GET /v1/kv/a HTTP/1.1\r\nHost: a\r\n\r\n"))
                    .startsWith("HTTP/1.1 400 Bad Request\r\n")
                    .contains("content-type: application/json", "connection: close\r\n")
                    .endsWith("\"this port speaks HTTPS, not plain HTTP: use https://\"}\n");
        }
        String line = "a client at 127.0.0.1 sent plain HTTP to the client port, which requires HTTPS (--tls-cert)";
        assertThat(complaints).containsExactly(line);
        Thread.sleep(10_000);
        assertThat(say("PUT /a HTTP/1.1\r\nHost: a\r\nContent-Length: 100000\r\n\r\n" + "x".repeat(100_000)))
                .as("even after a large request body")
                .startsWith("HTTP/1.1 400 ")
                .endsWith("\r\n\r\nthis port speaks HTTPS, not plain HTTP: use https://\n");
        assertThat(complaints).containsExactly(line, line);
        assertThat(say("\r\n\r\n")).as("the input is neither TLS nor HTTP").doesNotContain("HTTP");
    }

    @Test
    void final_response_ends_with_a_tls_close_notify() throws Exception {
        SSLEngine engine =
                Access.of(temporary.resolve("ours.pem"), null).tls().createSSLEngine("127.0.0.1", front.port());
        engine.setUseClientMode(true);
        SslHandler tls = new SslHandler(engine);
        Channel client = new Bootstrap()
                .group(front.loops())
                .channel(Sockets.BEST.client())
                .handler(tls)
                .connect(InetAddress.getLoopbackAddress(), front.port())
                .sync()
                .channel();
        client.writeAndFlush(Unpooled.copiedBuffer("nonsense\r\n\r\n", ISO_8859_1))
                .sync();
        client.closeFuture().sync();
        assertThat(tls.sslCloseFuture().await().cause())
                .as("without close_notify, the response may have been truncated")
                .isNull();
    }

    /** Sends a request and returns everything that the server writes. */
    private String say(String request) throws IOException {
        try (Socket socket = new Socket(InetAddress.getLoopbackAddress(), front.port())) {
            socket.getOutputStream().write(request.getBytes(ISO_8859_1));
            return new String(socket.getInputStream().readAllBytes(), ISO_8859_1);
        }
    }
}
