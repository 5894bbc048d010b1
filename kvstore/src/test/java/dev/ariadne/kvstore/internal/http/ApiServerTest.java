package dev.ariadne.kvstore.internal.http;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.ariadne.kvstore.client.Outcome;
import dev.ariadne.kvstore.command.KvOperation.Get;
import dev.ariadne.kvstore.command.KvOperation.Put;
import dev.ariadne.kvstore.command.KvReply;
import dev.ariadne.kvstore.command.Operation;
import dev.ariadne.kvstore.command.Result;
import dev.ariadne.kvstore.host.KvNodeFixture;
import dev.ariadne.raft.host.Address;
import dev.ariadne.raft.log.Bytes;
import dev.ariadne.sim.junit.OnMachine;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelOutboundHandlerAdapter;
import io.netty.channel.embedded.EmbeddedChannel;
import java.io.Closeable;
import java.io.DataInputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.Socket;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Tests the HTTP server over raw sockets, with a fake store whose responses the test controls. */
class ApiServerTest implements EmptyBackend {
    private static final int BODY_MAX = 1000;

    private static final ConnectionLimits LIMITS =
            new ConnectionLimits(4, 256, 512, BODY_MAX, 3 * BODY_MAX, 3, seconds(6), seconds(20), seconds(30));

    private record Asked(Operation operation, CompletableFuture<Outcome> outcome) {}

    private final BlockingQueue<Asked> asked = new LinkedBlockingQueue<>();
    private final List<Closeable> open = new ArrayList<>();
    private final HttpConnection.Shared shared = new HttpConnection.Shared(new HttpApi(this), OPEN, LIMITS);
    private ApiServer front;

    /** Whether the fake store responds automatically. */
    private volatile boolean prompt = true;

    /** The value that an automatic response returns for a read. */
    private volatile Bytes value = Bytes.utf8("value");

    private static long seconds(long seconds) {
        return TimeUnit.SECONDS.toNanos(seconds);
    }

    /** Starts the server for the first client, so that the tests with embedded channels need no thread or socket. */
    private int port() throws IOException {
        if (front == null) {
            front = new ApiServer(new Address("127.0.0.1", 0), LIMITS, OPEN, 500_000, line -> {});
            front.start(new HttpApi(this));
        }
        return front.port();
    }

    @AfterEach
    void stop() throws IOException {
        for (Closeable each : open) {
            each.close();
        }
        if (front != null) {
            front.close();
        }
    }

    @Test
    @Tag("live")
    @OnMachine
    void connection_is_kept_alive() throws IOException {
        Client client = new Client();
        client.send("PUT /a HTTP/1.1\r\nContent-Length: 1\r\n\r\nx");
        assertThat(client.answer())
                .startsWith("HTTP/1.1 204 No Content\r\n")
                .contains("Revision: 7")
                .endsWith("\r\n\r\n");
        client.send("GET /a HTTP/1.1\r\n\r\n");
        assertThat(client.answer())
                .startsWith("HTTP/1.1 200 OK\r\n")
                .contains("content-length: 5\r\n", "content-type: application/octet-stream\r\n")
                .containsPattern("date: [A-Z][a-z]{2}, \\d\\d [A-Z][a-z]{2} 20\\d\\d \\d\\d:\\d\\d:\\d\\d GMT\r\n")
                .endsWith("\r\n\r\nvalue");
        client.send("GET /a HTTP/1.1\r\nConnection: close\r\n\r\n");
        assertThat(client.answer()).contains("connection: close").endsWith("value");
        assertThat(client.isClosed()).isTrue();
    }

    @Test
    @Tag("live")
    @OnMachine
    void http_1_0_connection_serves_one_request() throws IOException {
        Client client = new Client();
        client.send("GET /a HTTP/1.0\r\nConnection: keep-alive\r\n\r\n");
        assertThat(client.answer()).contains("connection: close").endsWith("value");
        assertThat(client.isClosed()).isTrue();
    }

    @Test
    @Tag("live")
    @OnMachine
    void pipelined_requests_are_executed_and_answered_in_order() throws Exception {
        prompt = false;
        Client client = new Client();
        client.send("PUT /1 HTTP/1.1\r\nContent-Length: 1\r\n\r\nxGET /2 HTTP/1.1\r\n\r\n"
                + "GET /3 HTTP/1.1\r\n\r\nGET /4 HTTP/1.1\r\n\r\nGET /5 HTTP/1.1\r\n\r\nGET /6 HTTP/1.1\r\n\r\n");
        Asked first = asked.take();
        assertThat(first.operation()).isEqualTo(new Put(Bytes.utf8("/1"), Bytes.utf8("x")));
        assertThat(asked.poll(100, TimeUnit.MILLISECONDS))
                .as("the next request waits for the first")
                .isNull();
        first.outcome().complete(new Outcome.Done(new Result.Written(1)));
        assertThat(client.answer()).startsWith("HTTP/1.1 204 ");
        for (int i = 2; i <= 6; i++) {
            Asked next = asked.take();
            assertThat(next.operation()).isEqualTo(new Get(Bytes.utf8("/" + i)));
            next.outcome().complete(new Outcome.Done(new Result.Value(Bytes.utf8("v" + i), 1)));
            assertThat(client.answer()).endsWith("v" + i);
        }
    }

    @Test
    @Tag("live")
    @OnMachine
    void a_body_may_come_in_pieces() throws Exception {
        prompt = false;
        Client client = new Client();
        client.send("PUT /a HTTP/1.1\r\nTransfer-Encoding: chunked\r\n\r\n3\r\nabc\r\n");
        client.send("2\r\nde\r\n0\r\n\r\n");
        assertThat(asked.take().operation()).isEqualTo(new Put(Bytes.utf8("/a"), Bytes.utf8("abcde")));
    }

    @Test
    @Tag("live")
    @OnMachine
    void expect_100_continue_is_supported() throws IOException {
        Client client = new Client();
        client.send("PUT /a HTTP/1.1\r\nContent-Length: 1\r\nExpect: 100-continue\r\n\r\n");
        assertThat(client.head()).startsWith("HTTP/1.1 100 Continue\r\n");
        client.send("x");
        assertThat(client.answer()).startsWith("HTTP/1.1 204 ");
        client.send("PUT /a HTTP/1.1\r\nContent-Length: 1001\r\nExpect: 100-continue\r\n\r\n");
        assertThat(client.answer()).startsWith("HTTP/1.1 413 ").endsWith("the body exceeds 1000 bytes\n");
    }

    @Test
    @Tag("live")
    @OnMachine
    void request_target_is_decoded_as_utf8() throws Exception {
        prompt = false;
        Client client = new Client();
        client.send("GET /\u00e9?\u20ac HTTP/1.1\r\n\r\n");
        Asked get = asked.take();
        assertThat(get.operation()).isEqualTo(new Get(Bytes.utf8("/\u00e9?\u20ac")));
        get.outcome().complete(new Outcome.Refused(KvReply.Reason.BUSY));
        assertThat(client.answer()).startsWith("HTTP/1.1 503 ").contains("Retry-After: 1\r\n");
        client.send("GET /\u00e9 HTTP/1.1\r\nHost: a\r\n\r\n".getBytes(ISO_8859_1));
        assertThat(client.answer())
                .startsWith("HTTP/1.1 400 ")
                .endsWith("must begin with a slash and be valid UTF-8\n");
    }

    @Test
    @Tag("live")
    @OnMachine
    void malformed_request_gets_a_one_line_error_and_the_connection_closes() throws Exception {
        refused("nonsense\r\n\r\n", "400 Bad Request", "malformed HTTP/1.1 request: ");
        refused("GET a HTTP/1.1\r\n\r\n", "400 Bad Request", "the request target must begin with a slash");
        refused(
                "GET /a HTTP/2.0\r\n\r\n",
                "505 HTTP Version Not Supported",
                "this server supports HTTP/1.1, not HTTP/2.0");
        refused("GET /a HTTP/1.1\r\nExpect: miracles\r\n\r\n", "417 Expectation Failed", "the only supported Expect");
        refused("GET /" + "a".repeat(300) + " HTTP/1.1\r\n\r\n", "414 ", "the request line exceeds 256 bytes");
        refused("GET /a HTTP/1.1\r\nA: " + "b".repeat(600) + "\r\n\r\n", "431 ", "the headers exceed 512 bytes");
        refused("PUT /a HTTP/1.1\r\nContent-Length: -1\r\n\r\n", "400 Bad Request", "malformed HTTP/1.1 request");
        refused(
                "PUT /a HTTP/1.1\r\nTransfer-Encoding: chunked\r\n\r\nx\r\n",
                "400 Bad Request",
                "malformed HTTP/1.1 request");
        assertThat(asked).isEmpty();
    }

    private void refused(String request, String status, String line) throws Exception {
        try (Client client = new Client()) {
            client.send(request);
            assertThat(client.answer())
                    .as(request)
                    .startsWith("HTTP/1.1 " + status)
                    .contains("connection: close\r\n")
                    .contains("\r\n\r\n" + line);
            assertThat(client.isClosed()).isTrue();
        }
        Thread.sleep(1_000); // A closed connection counts towards the limit until the server notices the close.
    }

    @Test
    @Tag("live")
    @OnMachine
    void error_follows_the_responses_to_earlier_requests() throws Exception {
        prompt = false;
        Client client = new Client();
        client.send("GET /1 HTTP/1.1\r\n\r\nnonsense\r\n\r\n");
        asked.take().outcome().complete(new Outcome.Done(new Result.Value(Bytes.utf8("v"), 1)));
        assertThat(client.answer()).startsWith("HTTP/1.1 200 ").endsWith("v");
        assertThat(client.answer()).startsWith("HTTP/1.1 400 ");
    }

    @Test
    @Tag("live")
    @OnMachine
    @Tag("rotated")
    void client_that_sends_an_oversized_body_can_still_read_the_error() throws IOException {
        for (String form : new String[] {"Content-Length: 9000000", "Transfer-Encoding: chunked"}) {
            Client client = new Client();
            client.send(
                    "PUT /v1/kv/a HTTP/1.1\r\n" + form + "\r\n\r\n" + (form.contains("chunked") ? "895440\r\n" : ""));
            client.send("x".repeat(9_000_000));
            assertThat(client.answer())
                    .startsWith("HTTP/1.1 413 ")
                    .endsWith("{\"error\":\"too-large\",\"message\":\"the body exceeds 1000 bytes\"}\n");
            assertThat(client.isClosed()).isTrue();
        }
        assertThat(asked).isEmpty();
    }

    @Test
    @Tag("live")
    @OnMachine
    void slow_and_idle_clients_are_disconnected() throws IOException {
        Client head = new Client();
        Client body = new Client();
        Client idle = new Client();
        Client headOfV1 = new Client();
        headOfV1.send("GET /a HTTP/1.1\r\n\r\nGET /v1/kv/a HTT");
        assertThat(headOfV1.answer()).endsWith("value");
        head.send("GET /a HTT");
        body.send("PUT /a HTTP/1.1\r\nContent-Length: 3\r\n\r\nx");
        for (Client slow : List.of(head, body)) {
            assertThat(slow.answer()).startsWith("HTTP/1.1 408 ").endsWith("the request took too long to arrive\n");
            assertThat(slow.isClosed()).isTrue();
        }
        assertThat(headOfV1.answer())
                .startsWith("HTTP/1.1 408 ")
                .endsWith("{\"error\":\"too-slow\",\"message\":\"the request took too long to arrive\"}\n");
        idle.send("GET /a HTTP/1.1\r\n\r\n");
        assertThat(idle.answer()).endsWith("value");
        assertThat(idle.isClosed())
                .as("an idle connection is closed without a response")
                .isTrue();
    }

    @Test
    @Tag("live")
    @OnMachine
    void client_that_does_not_read_its_response_is_disconnected() throws Exception {
        value = Bytes.wrap(new byte[16 << 20]);
        Client client = new Client();
        client.send("GET /a HTTP/1.1\r\n\r\nGET /b HTTP/1.1\r\n\r\n");
        asked.take();
        assertThat(asked.poll(35, TimeUnit.SECONDS))
                .as("the next request waits until the first response is read")
                .isNull();
        assertThat(client.in.readAllBytes().length)
                .as("the response is truncated")
                .isLessThan(16 << 20);
    }

    @Test
    @Tag("live")
    @OnMachine
    void connection_beyond_the_limit_gets_503() throws Exception {
        List<Client> clients = new ArrayList<>();
        for (int i = 0; i < 4; i++) {
            clients.add(new Client());
            clients.get(i).send("GET /a HTTP/1.1\r\n\r\n");
            assertThat(clients.get(i).answer()).endsWith("value");
        }
        Client fifth = new Client();
        assertThat(fifth.answer())
                .startsWith("HTTP/1.1 503 ")
                .contains("Retry-After: 1\r\n")
                .endsWith("too many connections: the limit is 4\n");
        assertThat(fifth.isClosed()).isTrue();
        Client sixth = new Client();
        sixth.send("GET /v1/kv/a HTTP/1.1\r\n\r\n");
        assertThat(sixth.answer())
                .startsWith("HTTP/1.1 503 ")
                .contains("Retry-After: 1\r\n")
                .endsWith("{\"error\":\"not-done\",\"message\":\"too many connections: the limit is 4\"}\n");
        assertThat(asked).hasSize(4);
        fifth.close();
        sixth.close();
        clients.get(0).close();
        KvNodeFixture.eventually("a new connection is accepted", () -> {
            try (Client again = new Client()) {
                again.send("GET /a HTTP/1.1\r\n\r\n");
                return again.answer().startsWith("HTTP/1.1 200 ");
            }
        });
    }

    @Test
    @Tag("live")
    @OnMachine
    void total_size_of_pending_bodies_is_limited() throws Exception {
        prompt = false;
        String put = "PUT /a HTTP/1.1\r\nContent-Length: 1000\r\n\r\n" + "x".repeat(1000);
        for (int i = 0; i < 3; i++) {
            new Client().send(put);
        }
        List<Asked> first = List.of(asked.take(), asked.take(), asked.take());
        Client fourth = new Client();
        fourth.send(put);
        assertThat(fourth.answer()).startsWith("HTTP/1.1 503 ").contains("nothing was done: the total size of pending");
        first.forEach(each -> each.outcome().complete(new Outcome.Done(new Result.Written(1))));
        fourth.close();
        prompt = true;
        KvNodeFixture.eventually("a new body is accepted", () -> {
            try (Client again = new Client()) {
                again.send(put);
                return again.answer().startsWith("HTTP/1.1 204 ");
            }
        });
    }

    @Test
    @Tag("live")
    @OnMachine
    void disconnecting_releases_the_connection_and_its_body() throws Exception {
        prompt = false;
        String put = "PUT /a HTTP/1.1\r\nContent-Length: 1000\r\n\r\n" + "x".repeat(1000);
        for (int i = 0; i < 10; i++) {
            KvNodeFixture.eventually("the previous connection is released", () -> {
                try (Client client = new Client()) {
                    client.send(put);
                    Asked here = asked.poll(1, TimeUnit.SECONDS);
                    client.socket.close();
                    return here != null && here.outcome().complete(new Outcome.Done(new Result.Written(1)));
                }
            });
        }
        prompt = true;
        KvNodeFixture.eventually("the last connection is released", () -> {
            try (Client client = new Client()) {
                client.send(put);
                return client.answer().startsWith("HTTP/1.1 204 ");
            }
        });
    }

    @Test
    void body_of_a_disconnected_client_counts_until_its_operation_ends() {
        prompt = false;
        String partial = "PUT /a HTTP/1.1\r\nHost: a\r\nContent-Length: 1000\r\n\r\n" + "x".repeat(999);
        for (int i = 0; i < 4; i++) {
            receive(partial).finishAndReleaseAll();
            receive(partial + "x").finishAndReleaseAll();
        }
        assertThat(asked).hasSize(3);
        asked.element().outcome().complete(new Outcome.Unknown());
        receive(partial + "x").finishAndReleaseAll();
        assertThat(asked).hasSize(4);
    }

    @Test
    void rejected_body_does_not_block_other_requests() {
        prompt = false;
        String put = "PUT /a HTTP/1.1\r\nHost: a\r\nTransfer-Encoding: chunked\r\n\r\n";
        String large = put + ("c8\r\n" + "x".repeat(200) + "\r\n").repeat(4) + "0\r\n\r\n";
        for (int i = 0; i < 3; i++) {
            receive(large).finishAndReleaseAll();
        }
        EmbeddedChannel rejected = receive("");
        rejected.pipeline().addFirst(new UnreadOutput());
        rejected.writeInbound(Unpooled.copiedBuffer(large, ISO_8859_1));
        assertThat(asked).hasSize(3);
        receive(put + "1\r\nx\r\n0\r\n\r\n").finishAndReleaseAll();
        assertThat(asked).hasSize(4);
        rejected.finishAndReleaseAll();
    }

    @Test
    void total_size_of_unread_responses_is_limited() {
        value = Bytes.utf8("x".repeat(20_000));
        String get = "GET /a HTTP/1.1\r\nHost: a\r\n\r\n";
        EmbeddedChannel slow = receive("");
        slow.pipeline().addFirst(new UnreadOutput());
        slow.writeInbound(Unpooled.copiedBuffer(get, ISO_8859_1));
        assertThat(response(receive(get))).startsWith("HTTP/1.1 503 ").contains("unread responses");
        slow.finishAndReleaseAll();
        assertThat(response(receive(get))).startsWith("HTTP/1.1 200 ");
    }

    /** Keeps writes pending, like a client that does not read. */
    private static final class UnreadOutput extends ChannelOutboundHandlerAdapter {
        @Override
        public void flush(ChannelHandlerContext context) {}
    }

    private EmbeddedChannel receive(String input) {
        EmbeddedChannel channel = ApiServer.pipeline(new EmbeddedChannel(), new HttpConnection(shared, null));
        channel.writeInbound(Unpooled.copiedBuffer(input, ISO_8859_1));
        return channel;
    }

    private static String response(EmbeddedChannel channel) {
        String text = ((ByteBuf) channel.outboundMessages().element()).toString(ISO_8859_1);
        channel.finishAndReleaseAll();
        return text;
    }

    @Test
    @Tag("live")
    @OnMachine
    void internal_error_gets_500() throws Exception {
        prompt = false;
        Client client = new Client();
        client.send("GET /a HTTP/1.1\r\n\r\n");
        asked.take().outcome().completeExceptionally(new IllegalStateException("oh"));
        assertThat(client.answer()).startsWith("HTTP/1.1 500 ").contains("internal error: ");
    }

    @Test
    @Tag("live")
    @OnMachine
    void in_flight_responses_are_sent_before_the_server_stops() throws Exception {
        prompt = false;
        Client client = new Client();
        Client idle = new Client();
        client.send("GET /a HTTP/1.1\r\n\r\n");
        Asked last = asked.take();
        CompletableFuture<Void> closing = CompletableFuture.runAsync(() -> front.close());
        assertThat(idle.isClosed()).isTrue();
        last.outcome().complete(new Outcome.Done(new Result.Value(Bytes.utf8("last"), 1)));
        assertThat(client.answer()).endsWith("last");
        assertThat(client.isClosed()).isTrue();
        closing.get(20, TimeUnit.SECONDS);
    }

    @Test
    void last_response_before_a_stop_closes_the_connection_and_drops_pipelined_requests() throws Exception {
        prompt = false;
        for (boolean stops : new boolean[] {false, true}) {
            EmbeddedChannel channel = receive("GET /a HTTP/1.1\r\nHost: a\r\n\r\nGET /b HTTP/1.1\r\nHost: a\r\n\r\n");
            Asked first = asked.take();
            if (stops) {
                channel.pipeline().fireUserEventTriggered(HttpConnection.LAST_ANSWER);
            }
            first.outcome().complete(new Outcome.Done(new Result.Value(Bytes.utf8("v"), 1)));
            channel.runPendingTasks();
            ByteBuf answer = channel.readOutbound();
            assertThat(answer.toString(ISO_8859_1).contains("connection: close"))
                    .isEqualTo(stops);
            assertThat(channel.isActive()).isNotEqualTo(stops);
            assertThat(asked.poll() != null).as("the next request is started").isNotEqualTo(stops);
            answer.release();
            channel.finishAndReleaseAll();
        }
    }

    @Override
    public CompletableFuture<Outcome> execute(Operation operation) {
        Asked now = new Asked(operation, new CompletableFuture<>());
        asked.add(now);
        if (prompt) {
            now.outcome()
                    .complete(new Outcome.Done(
                            operation instanceof Get ? new Result.Value(value, 7) : new Result.Written(7)));
        }
        return now.outcome();
    }

    /** A socket with just enough HTTP parsing to separate the responses. */
    private final class Client implements Closeable {
        private final Socket socket = new Socket(InetAddress.getLoopbackAddress(), port());
        private final OutputStream out = socket.getOutputStream();
        private final DataInputStream in = new DataInputStream(socket.getInputStream());

        Client() throws IOException {
            open.add(this);
            socket.setTcpNoDelay(true);
            socket.setSoTimeout(60_000); // a missing response fails the test
        }

        void send(String text) throws IOException {
            send(text.replace(" HTTP/1.1\r\n", " HTTP/1.1\r\nHost: a\r\n").getBytes(UTF_8));
        }

        void send(byte[] bytes) throws IOException {
            out.write(bytes);
        }

        /** Reads the status line and headers, including the empty line that ends them. */
        String head() throws IOException {
            StringBuilder head = new StringBuilder();
            while (head.indexOf("\r\n\r\n") < 0) {
                head.append((char) in.readUnsignedByte());
            }
            return head.toString();
        }

        /** Reads a whole response, including its body. */
        String answer() throws IOException {
            String head = head();
            int at = head.toLowerCase(Locale.ROOT).indexOf("content-length: ");
            int length = at < 0 ? 0 : Integer.parseInt(head.substring(at + 16, head.indexOf("\r\n", at)));
            return head + new String(in.readNBytes(length), UTF_8);
        }

        boolean isClosed() throws IOException {
            return in.read() < 0;
        }

        @Override
        public void close() throws IOException {
            socket.close();
        }
    }
}
