package dev.ariadne.scenarios.machines;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;

import dev.ariadne.raft.log.Bytes;
import java.util.Objects;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class HttpMessageTest {
    /** Adds one byte at a time, and requires that only the last byte completes the message. */
    private static HttpMessage parse(byte[] stream) {
        HttpMessage.Parser parser = HttpMessage.Parser.ofResponses(/* omitsBodies= */ false);
        for (int i = 0; i < stream.length - 1; i++) {
            assertThat(parser.add(new byte[] {stream[i]}, 1)).isNull();
        }
        return Objects.requireNonNull(parser.add(new byte[] {stream[stream.length - 1]}, 1));
    }

    @Test
    void encoded_message_keeps_its_headers_and_binary_body() {
        Bytes body = Bytes.wrap(new byte[] {-1, 0, '\r', '\n', '\r', '\n'});
        HttpMessage message = parse(new HttpMessage("HTTP/1.1 200 OK\r\nRevision: 17\r\n", body).encode());

        assertThat(message.startLine()).containsExactly("HTTP/1.1", "200", "OK");
        assertThat(message.number("revision")).isEqualTo(17);
        assertThat(message.body()).isEqualTo(body);
    }

    @Test
    void pipelined_responses_are_returned_in_order() {
        byte[] both = "HTTP/1.1 200 OK\r\nTransfer-Encoding: chunked\r\n\r\n1\r\na\r\n0\r\n\r\nHTTP/1.1 204 -\r\n\r\n"
                .getBytes(ISO_8859_1);
        HttpMessage.Parser parser = HttpMessage.Parser.ofResponses(/* omitsBodies= */ false);

        assertThat(Objects.requireNonNull(parser.add(both, both.length)).body()).isEqualTo(Bytes.utf8("a"));
        HttpMessage second = Objects.requireNonNull(parser.add(both, 0));
        assertThat(second.status()).isEqualTo(204);
        assertThat(second.body()).isEqualTo(Bytes.EMPTY);
        assertThat(parser.add(both, 0)).isNull();
    }

    @Test
    void response_to_head_ends_with_its_headers() {
        byte[] bytes = "HTTP/1.1 200 OK\r\nContent-Length: 5\r\n\r\n".getBytes(ISO_8859_1);
        HttpMessage.Parser parser = HttpMessage.Parser.ofResponses(/* omitsBodies= */ true);

        assertThat(Objects.requireNonNull(parser.add(bytes, bytes.length)).number("content-length"))
                .isEqualTo(5);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "Content-Length: 12\r\n\r\nhello, world",
                "Transfer-Encoding: chunked\r\n\r\n2\r\nhe\r\na\r\nllo, world\r\n0\r\n\r\n",
                "Transfer-Encoding: chunked\r\n\r\nc\r\nhello, world\r\n0\r\nGrpc-Trailer: x\r\n\r\n"
            })
    void response_is_complete_only_with_its_last_byte(String rest) {
        HttpMessage response = parse(("HTTP/1.1 503 Service Unavailable\r\n" + rest).getBytes(ISO_8859_1));

        assertThat(response.status()).isEqualTo(503);
        assertThat(response.body().toUtf8()).isEqualTo("hello, world");
    }

    @Test
    void start_line_can_contain_a_large_value() {
        String target = "/key?expect=" + "v".repeat(100_000);
        byte[] request = ("PUT " + target + " HTTP/1.1\r\n\r\n").getBytes(ISO_8859_1);

        assertThat(HttpMessage.Parser.ofRequests().add(request, request.length).startLine())
                .contains(target);
    }
}
