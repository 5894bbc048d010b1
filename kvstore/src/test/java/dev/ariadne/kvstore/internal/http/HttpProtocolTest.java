package dev.ariadne.kvstore.internal.http;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;

import dev.ariadne.kvstore.client.Outcome;
import dev.ariadne.kvstore.command.KvOperation.Get;
import dev.ariadne.kvstore.command.KvOperation.Put;
import dev.ariadne.kvstore.command.KvOperation.Range;
import dev.ariadne.kvstore.command.KvOperation.Read;
import dev.ariadne.kvstore.command.Operation;
import dev.ariadne.kvstore.command.Result;
import dev.ariadne.kvstore.host.HttpLimits;
import dev.ariadne.raft.log.Bytes;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.embedded.EmbeddedChannel;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Checks that requests from clients and proxies are interpreted as RFC 9112 requires. */
class HttpProtocolTest implements EmptyBackend {
    private static final String MET = "HTTP/1.1 ";

    private @Nullable Operation asked;
    private @Nullable CompletableFuture<Void> watching;

    @Override
    public CompletableFuture<Outcome> execute(Operation operation) {
        asked = operation;
        Result result = operation instanceof Put ? new Result.Written(1) : new Result.Value(Bytes.utf8("blue"), 7);
        return CompletableFuture.completedFuture(new Outcome.Done(result));
    }

    @Override
    public CompletableFuture<Outcome> readHere(Read read, CompletableFuture<Void> gone) {
        watching = gone;
        return new CompletableFuture<>();
    }

    @Override
    public CompletableFuture<Optional<HttpApi.Download>> snapshot() {
        List<Bytes> parts = List.of(Bytes.utf8("seventeen letters"), Bytes.EMPTY, Bytes.utf8("!"));
        return CompletableFuture.completedFuture(
                Optional.of(new HttpApi.Download(7, new HttpParts(parts.iterator(), () -> {}))));
    }

    @Test
    void streamed_response_is_chunked_only_for_http_1_1() {
        assertThat(say("GET /v1/snapshot HTTP/1.1\r\nHost: a\r\n\r\n"))
                .contains("\r\ntransfer-encoding: chunked\r\n")
                .doesNotContain("content-length")
                .endsWith("\r\n\r\n11\r\nseventeen letters\r\n1\r\n!\r\n0\r\n\r\n");
        assertThat(say("GET /v1/snapshot HTTP/1.0\r\n\r\n"))
                .doesNotContain("transfer-encoding", "content-length")
                .endsWith("\r\nconnection: close\r\n\r\nseventeen letters!");
        assertThat(say("HEAD /v1/snapshot HTTP/1.1\r\nHost: a\r\n\r\n"))
                .doesNotContain("content-length")
                .endsWith("\r\nRevision: 7\r\n\r\n");
    }

    @Test
    void plus_in_a_query_is_a_space() {
        say("GET /v1/kv?prefix=a+b%2Bc HTTP/1.1\r\nHost: a\r\n\r\n");
        assertThat(asked).isEqualTo(new Range(Bytes.utf8("a b+c"), null, 100));
        say("GET /v1/kv/a+b HTTP/1.1\r\nHost: a\r\n\r\n");
        assertThat(asked).as("a plus in a path is literal").isEqualTo(new Get(Bytes.utf8("a+b")));
    }

    @Test
    void head_is_get_without_the_body() {
        assertThat(say("HEAD /v1/kv/colour HTTP/1.1\r\nHost: a\r\n\r\n"))
                .startsWith(MET + "200 ")
                .containsIgnoringCase("\r\ncontent-length: 4\r\n")
                .contains("Revision: 7")
                .endsWith("\r\n\r\n");
        assertThat(asked).isEqualTo(new Get(Bytes.utf8("colour")));
    }

    @ParameterizedTest
    @ValueSource(strings = {"HEAD /a HTTP/1.1\r\n\r\n", "HEAD /a HTTP/1.1\r\nHost a\r\n\r\n", "HEAD /a b c\r\n\r\n"})
    void error_for_a_head_request_has_no_body(String request) {
        assertThat(say(request)).startsWith(MET + "400 ").endsWith("\r\n\r\n");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            Transfer-Encoding: gzip, chunked                  | 501
            Content-Encoding: gzip                            | 415
            Content-Range: bytes 0-0/2                        | 400
            If-Match: 7                                       | 400
            If-Match: "7" "8"                                 | 400
            If-None-Match: *, "7"                             | 400
            If-Match:                                         | 400
            """)
    void header_that_the_store_would_misread_is_rejected(String header, int status) {
        assertThat(say("PUT /v1/kv/a HTTP/1.1\r\nHost: a\r\n" + header + "\r\n\r\n"))
                .startsWith(MET + status + " ")
                .contains(header.substring(0, header.indexOf(':')));
        assertThat(asked).isNull();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "Idempotency-Key: \"a\"",
                "If-Unmodified-Since: Sat, 29 Oct 1994 19:43:31 GMT",
                "If: ([\"7\"])",
                "X-HTTP-Method-Override: DELETE"
            })
    void header_that_http_lets_a_server_ignore_has_no_effect(String header) {
        assertThat(say("PUT /v1/kv/a HTTP/1.1\r\nHost: a\r\n" + header + "\r\n\r\n"))
                .startsWith(MET + "204 ");
        assertThat(asked).isEqualTo(new Put(Bytes.utf8("a"), Bytes.EMPTY));
    }

    @Test
    void conditional_get_has_no_body_if_the_tag_matches() {
        String get = "GET /v1/kv/a HTTP/1.1\r\nHost: a\r\nIf-None-Match: ";
        assertThat(say(get + "\"7\"\r\n\r\n"))
                .startsWith(MET + "304 ")
                .contains("ETag: \"7\"")
                .doesNotContain("content-length")
                .endsWith("\r\n\r\n");
        assertThat(say(get + "\"6\"\r\n\r\n")).startsWith(MET + "200 ").endsWith("blue");
    }

    @Test
    void flag_can_be_false_and_query_can_be_empty() {
        for (String query : List.of("?absent=false", "?")) {
            assertThat(say("PUT /v1/kv/a" + query + " HTTP/1.1\r\nHost: a\r\n\r\n"))
                    .startsWith(MET + "204 ");
            assertThat(asked).isEqualTo(new Put(Bytes.utf8("a"), Bytes.EMPTY));
        }
        assertThat(say("PUT /v1/kv/a?absent=perhaps HTTP/1.1\r\nHost: a\r\n\r\n"))
                .startsWith(MET + "400 ");
    }

    @Test
    void dot_segment_key_can_be_passed_as_a_parameter() {
        say("GET /v1/kv/?key=.. HTTP/1.1\r\nHost: a\r\n\r\n");
        assertThat(asked).isEqualTo(new Get(Bytes.utf8("..")));
        say("PUT /v1/kv/?key=%2E HTTP/1.1\r\nHost: a\r\nContent-Length: 1\r\n\r\nx");
        assertThat(asked).isEqualTo(new Put(Bytes.utf8("."), Bytes.utf8("x")));
        say("GET /v1/kv/%2E HTTP/1.1\r\nHost: a\r\n\r\n");
        assertThat(asked).isEqualTo(new Get(Bytes.utf8(".")));
    }

    @Test
    void request_needs_exactly_one_host_header() {
        assertThat(say("GET /a HTTP/1.1\r\n\r\n")).startsWith(MET + "400 ");
        assertThat(say("GET /a HTTP/1.1\r\nHost: a\r\nHost: b\r\n\r\n")).startsWith(MET + "400 ");
        assertThat(say("GET /a HTTP/1.0\r\n\r\n")).startsWith(MET + "200 ");
    }

    @Test
    void absolute_form_target_is_accepted() {
        assertThat(say("GET http://a:9121/v1/kv/colour?consistency=stale HTTP/1.1\r\nHost: a\r\n\r\n"))
                .startsWith(MET + "200 ");
        say("GET HTTP://a/colour HTTP/1.1\r\nHost: a\r\n\r\n");
        assertThat(asked).isEqualTo(new Get(Bytes.utf8("/colour")));
        AccessControl access = new AccessControl(Tokens.NONE, Tokens.NONE, true, true);
        assertThat(say(access, "GET http://a/v1/snapshot HTTP/1.1\r\nHost: a\r\n\r\n"))
                .as("authorization uses the path of the target")
                .startsWith(MET + "401 ");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "https://page.example",
                "null",
                "",
                "http://127.0.0.1:8080",
                "https://127.0.0.1:9121",
                "http://127.0.0.1:9121.page.example"
            })
    void request_from_a_web_page_has_no_effect(String origin) {
        String request = "PUT /v1/kv/a HTTP/1.1\r\nHost: 127.0.0.1:9121\r\nOrigin: %s\r\n\r\n";
        assertThat(say(request.formatted(origin))).startsWith(MET + "403 ").contains("\"forbidden\"");
        assertThat(asked).isNull();
        assertThat(say(request.formatted("http://127.0.0.1:9121"))).startsWith(MET + "204 ");
    }

    @ParameterizedTest
    @CsvSource({
        "page.example, 403",
        "page.example:9121, 403",
        "127.0.0.1.page.example:9121, 403",
        "localhost.page.example, 403",
        "page:9121, 403",
        "192.0.2.1:9121, 403",
        "0.0.0.0:9121, 403",
        "[::1, 403",
        "127.0.0.1:9121, 200",
        "127.1.2.3, 200",
        "[::1]:9121, 200",
        "LocalHost:1, 200",
        "store.localhost:1, 200"
    })
    void loopback_server_accepts_only_its_own_names(String host, int status) {
        String own = "GET /a HTTP/1.1\r\nHost: localhost\r\n\r\n";
        assertThat(say(own + "GET /v1/snapshot HTTP/1.1\r\nHost: " + host + "\r\n\r\n"))
                .contains("blue" + MET + status);
    }

    @ParameterizedTest
    @CsvSource({
        "GET, /a",
        "HEAD, /v1/kv/a",
        "PUT, /a",
        "DELETE, /4",
        "GET, /v1/snapshot",
        "GET, /metrics",
        "GET, /ready"
    })
    void request_from_another_site_is_rejected_without_an_origin(String method, String path) {
        for (String site : List.of("cross-site", "same-site", "a-future-value")) {
            assertThat(say(method + " " + path + " HTTP/1.1\r\nHost: a\r\nSec-Fetch-Site: " + site + "\r\n\r\n"))
                    .startsWith(MET + "403 ");
        }
        assertThat(asked).isNull();
    }

    /** A browser omits Sec-Fetch-Site for this address, because it does not recognize the address as loopback. */
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            /a       | Referer: http://page.example/                     | 403
            /a       | Referer: http://[::ffff:7f00:1]:9121.example/     | 403
            /a       | Authorization: Bearer guess                       | 403
            /a       | Accept: */*                                       | 403
            /a       | Referer: http://[::ffff:7f00:1]:9121/dashboard    | 200
            /a       | Origin: http://[::ffff:7f00:1]:9121               | 200
            /a       | Sec-Fetch-Site: none                              | 200
            /a       | Sec-Fetch-Site: same-origin                       | 200
            /health  | Accept: */*                                       | 503
            """)
    void browser_must_show_that_no_other_site_has_caused_its_request(String path, String header, int status) {
        String browser = "User-Agent: Mozilla/5.0 (X11; Linux x86_64) Chrome/140.0\r\nAccept-Language: en\r\n";
        assertThat(say("GET " + path + " HTTP/1.1\r\nHost: [::ffff:7f00:1]:9121\r\n" + browser + header + "\r\n\r\n"))
                .startsWith(MET + status + " ");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "User-Agent: Mozilla/5.0 (Windows NT 10.0) PowerShell/7.4",
                "User-Agent: Mozilla/5.0\r\nAccept-Language: en-US,*",
                "User-Agent: node\r\nAccept-Language: *\r\nSec-Fetch-Mode: cors",
                "User-Agent: Go-http-client/1.1\r\nReferer: http://balancer.example/a"
            })
    void client_with_some_headers_of_a_browser_is_accepted(String headers) {
        assertThat(say("GET /a HTTP/1.1\r\nHost: a\r\n" + headers + "\r\n\r\n")).startsWith(MET + "200 ");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            GET /a           | Accept: */*                | 200
            HEAD /a          | Accept: */*                | 200
            PUT /a           | Accept: */*                | 204
            GET /v1/snapshot | Accept: */*                | 200
            GET /a           | If-None-Match: "7"         | 304
            GET /v1/nothing  | Accept: */*                | 404
            GET /a           | Sec-Fetch-Site: cross-site | 403
            GET /a b         | Accept: */*                | 400
            """)
    void every_response_forbids_its_use_by_another_site(String line, String header, int status) {
        assertThat(say(line + " HTTP/1.1\r\nHost: a\r\n" + header + "\r\n\r\n"))
                .startsWith(MET + status + " ")
                .containsOnlyOnce("\r\ncross-origin-resource-policy: same-origin\r\n");
    }

    @ParameterizedTest
    @ValueSource(strings = {"/health", "/ready", "/ready?probe=1"})
    void probe_for_another_host_name_reveals_only_its_status(String path) {
        String request = "GET %s HTTP/1.1\r\nHost: %s\r\n\r\n";
        String foreign = request.formatted(path, "store.example");
        assertThat(say(foreign)).startsWith(MET + "503 ").doesNotContain("not responding");
        assertThat(say(foreign + request.formatted(path, "localhost"))).containsOnlyOnce("not responding");
        for (String other : List.of("/a", "/metrics", "/v1/status", "/ready/a", "/ready/../a")) {
            assertThat(say(foreign + request.formatted(other, "store.example"))).contains(MET + "403 ");
        }
        assertThat(say(foreign.replace("GET", "PUT"))).startsWith(MET + "403 ");
        assertThat(asked).isNull();
    }

    @Test
    void only_a_valid_token_permits_another_host_name(@TempDir Path directory) throws IOException {
        Tokens administrators = Tokens.read(Files.writeString(directory.resolve("tokens"), "0123456789abcdef"));
        AccessControl access = new AccessControl(Tokens.NONE, administrators, false, true);
        String request = "GET /a HTTP/1.1\r\nHost: proxy.example\r\nAuthorization: Bearer %s\r\n\r\n";
        assertThat(say(access, request.formatted("0123456789abcdef") + request.formatted("guess")))
                .startsWith(MET + "200 ")
                .contains("blue" + MET + "403 ");
    }

    @Test
    void ambiguous_body_length_is_rejected() {
        String chunks = "Transfer-Encoding: chunked\r\n\r\n1\r\nx\r\n0\r\n\r\n";
        assertThat(say("PUT /a HTTP/1.1\r\nHost: a\r\n" + chunks)).startsWith(MET + "204 ");
        assertThat(say("PUT /a HTTP/1.0\r\n" + chunks)).startsWith(MET + "400 ");
        assertThat(say("PUT /a HTTP/1.1\r\nHost: a\r\nContent-Length: 3\r\n" + chunks))
                .startsWith(MET + "400 ");
    }

    @Test
    void watch_ends_when_its_client_disconnects() {
        EmbeddedChannel channel = channel(OPEN.access());
        channel.writeInbound(bytes("GET /v1/watch?wait=60 HTTP/1.1\r\nHost: a\r\n\r\n"));
        assertThat(watching).isNotNull().isNotDone();
        var unused = channel.close();
        assertThat(watching).isDone();
        channel.finishAndReleaseAll();
    }

    private String say(String request) {
        return say(OPEN.access(), request);
    }

    /** Sends a request and returns everything that the server writes. */
    private String say(AccessControl access, String request) {
        EmbeddedChannel channel = channel(access);
        StringBuilder answer = new StringBuilder();
        channel.writeInbound(bytes(request));
        channel.runPendingTasks();
        for (ByteBuf out = channel.readOutbound(); out != null; out = channel.readOutbound()) {
            answer.append(out.toString(ISO_8859_1));
            out.release();
        }
        channel.finishAndReleaseAll();
        return answer.toString();
    }

    private EmbeddedChannel channel(AccessControl access) {
        HttpConnection.Shared shared = new HttpConnection.Shared(
                new HttpApi(this),
                new ServerSecurity(null, false, access, OPEN.browsers()),
                HttpLimits.DEFAULT.forConnections());
        return ApiServer.pipeline(new EmbeddedChannel(), new HttpConnection(shared, null));
    }

    private static ByteBuf bytes(String text) {
        return Unpooled.wrappedBuffer(text.getBytes(ISO_8859_1));
    }
}
