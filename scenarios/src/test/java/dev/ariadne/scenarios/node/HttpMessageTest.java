package dev.ariadne.scenarios.node;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;

import dev.ariadne.raft.log.Bytes;
import java.util.Objects;
import org.junit.jupiter.api.Test;

class HttpMessageTest {
    /** Adds one byte at a time, and requires that only the last byte completes the message. */
    private static HttpMessage parse(byte[] stream) {
        HttpMessage.Parser parser = new HttpMessage.Parser();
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
    void chunks_are_joined() {
        String stream = "HTTP/1.1 200 OK\r\ntransfer-encoding: chunked\r\n\r\n2\r\nab\r\na\r\n0123456789\r\n0\r\n\r\n";

        assertThat(parse(stream.getBytes(ISO_8859_1)).body().toUtf8()).isEqualTo("ab0123456789");
    }
}
