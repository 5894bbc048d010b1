package dev.ariadne.scenarios.etcd;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class HttpResponseTest {
    @ParameterizedTest
    @ValueSource(
            strings = {
                "Content-Length: 12\r\n\r\nhello, world",
                "Transfer-Encoding: chunked\r\n\r\n2\r\nhe\r\na\r\nllo, world\r\n0\r\n\r\n",
                "Transfer-Encoding: chunked\r\n\r\nc\r\nhello, world\r\n0\r\nGrpc-Trailer: x\r\n\r\n"
            })
    void response_is_complete_only_with_its_last_byte(String rest) {
        String stream = "HTTP/1.1 503 Service Unavailable\r\n" + rest;
        for (int length = 0; length < stream.length(); length++) {
            assertThat(HttpResponse.parse(stream.substring(0, length))).isNull();
        }
        assertThat(HttpResponse.parse(stream)).isEqualTo(new HttpResponse(503, "hello, world"));
    }
}
