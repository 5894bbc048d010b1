package dev.ariadne.kvstore.internal.http;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;

import dev.ariadne.kvstore.client.Outcome;
import dev.ariadne.kvstore.command.Operation;
import dev.ariadne.kvstore.host.HttpLimits;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.embedded.EmbeddedChannel;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.yaml.snakeyaml.Yaml;

/** Requests that are rejected before routing get a JSON error under {@code /v1/} and a line of text elsewhere. */
class HttpErrorFormatTest implements EmptyBackend {
    private static final ConnectionLimits LIMITS = HttpLimits.DEFAULT.forConnections();
    private static final String HOST = " HTTP/1.1\r\nHost: a\r\n";
    private static final String CHUNKED = HOST + "Transfer-Encoding: chunked\r\n";
    private static final String OVERLONG = "a".repeat(LIMITS.lineBytesMax());

    /** @param afterPath the rest of the request, after its method and the beginning of its target */
    record BadRequest(String name, String afterPath, int status, String error) {
        @Override
        public String toString() {
            return name;
        }
    }

    static List<BadRequest> badRequests() {
        return List.of(
                new BadRequest("long path", OVERLONG + HOST + "\r\n", 414, "too-large"),
                new BadRequest("long query", "?expect=" + OVERLONG + HOST + "\r\n", 414, "too-large"),
                new BadRequest("long unterminated line", OVERLONG, 414, "too-large"),
                new BadRequest("long non-ASCII path", "\u00c3\u00a9".repeat(40_000) + HOST + "\r\n", 414, "too-large"),
                new BadRequest("long header", HOST + "A: " + OVERLONG + "\r\n\r\n", 431, "too-large"),
                new BadRequest("long trailer", CHUNKED + "\r\n0\r\nA: " + OVERLONG + "\r\n\r\n", 431, "too-large"),
                new BadRequest("long body", HOST + "Content-Length: 9000000\r\n\r\n", 413, "too-large"),
                new BadRequest("no version", "\r\n\r\n", 400, "malformed"),
                new BadRequest("malformed version", " HTTP/x\r\n\r\n", 400, "malformed"),
                new BadRequest("space in the target", " \"b\"" + HOST + "\r\n", 400, "malformed"),
                new BadRequest("target is not UTF-8", "\u00ff" + HOST + "\r\n", 400, "malformed"),
                new BadRequest("no Host header", " HTTP/1.1\r\n\r\n", 400, "malformed"),
                new BadRequest("malformed header", HOST + "A b: c\r\n\r\n", 400, "malformed"),
                new BadRequest("malformed length", HOST + "Content-Length: x\r\n\r\n", 400, "malformed"),
                new BadRequest("length and chunks", CHUNKED + "Content-Length: 1\r\n\r\n", 400, "malformed"),
                new BadRequest("malformed chunk", CHUNKED + "\r\nx\r\n", 400, "malformed"),
                new BadRequest("unknown expectation", HOST + "Expect: x\r\n\r\n", 417, "internal"),
                new BadRequest("unsupported version", " HTTP/2.0\r\n\r\n", 505, "internal"));
    }

    @ParameterizedTest
    @MethodSource("badRequests")
    void error_under_v1_is_json(BadRequest bad) {
        List<String> beginnings = List.of(
                "PUT /v1/kv/a",
                "PUT http://localhost:12380/v1/kv/a",
                "\r\n\r\nPUT /v1/kv/a",
                "GET /health" + HOST + "\r\nPUT /v1/kv/a");
        for (String beginning : beginnings) {
            for (String response : lastResponses(beginning + bad.afterPath())) {
                assertJsonError(response, bad.status(), bad.error());
            }
        }
    }

    @ParameterizedTest
    @MethodSource("badRequests")
    void error_outside_v1_is_one_line_of_text(BadRequest bad) {
        for (String beginning : List.of("PUT /a", "PUT /v1a", "GET /v1/status" + HOST + "\r\nPUT /a")) {
            for (String response : lastResponses(beginning + bad.afterPath())) {
                assertThat(response).startsWith("HTTP/1.1 " + bad.status()).contains("content-type: text/plain");
                assertThat(body(response)).hasLineCount(1);
            }
        }
    }

    @Test
    void malformed_method_under_v1_gets_a_json_error() {
        for (String response : lastResponses("G(T /v1/status" + HOST + "\r\n")) {
            assertJsonError(response, 400, "malformed");
        }
    }

    @Override
    public CompletableFuture<Outcome> execute(Operation operation) {
        throw new AssertionError("a rejected request reached the store: " + operation);
    }

    private static void assertJsonError(String response, int status, String error) {
        assertThat(response)
                .startsWith("HTTP/1.1 " + status)
                .contains("content-type: application/json\r\n", "connection: close\r\n");
        Map<String, String> json = new Yaml().load(body(response)); // JSON is a subset of YAML
        assertThat(json).containsOnlyKeys("error", "message").containsEntry("error", error);
    }

    private static String body(String response) {
        return response.substring(response.indexOf("\r\n\r\n") + 4);
    }

    /**
     * Sends the input twice, first in one piece and then with its beginning split into single bytes. Returns the last
     * response of each run.
     */
    private List<String> lastResponses(String input) {
        return List.of(lastResponse(input, 0), lastResponse(input, Math.min(100, input.length() - 1)));
    }

    private String lastResponse(String input, int singleBytes) {
        HttpConnection.Shared shared = new HttpConnection.Shared(new HttpApi(this), OPEN, LIMITS);
        EmbeddedChannel channel = ApiServer.pipeline(new EmbeddedChannel(), new HttpConnection(shared, null));
        for (int start = 0; start <= singleBytes && channel.isActive(); start++) {
            int end = start < singleBytes ? start + 1 : input.length();
            channel.writeInbound(Unpooled.copiedBuffer(input.substring(start, end), ISO_8859_1));
            channel.runPendingTasks();
        }
        String last = "";
        for (ByteBuf out = channel.readOutbound(); out != null; out = channel.readOutbound()) {
            last = out.toString(ISO_8859_1);
            out.release();
        }
        channel.finishAndReleaseAll();
        return last;
    }
}
