package dev.ariadne.scenarios.lab.bench;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ariadne.raft.log.Bytes;
import dev.ariadne.scenarios.lab.bench.Dialect.Answer;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Frames are written in hexadecimal: length (3 bytes), type, flags, stream ID (4 bytes) and payload. */
class GrpcDialectTest {
    private static final String SETTINGS = "000000 04 00 00000000";
    private static final String PING = "000008 06 00 00000000 0102030405060708";
    private static final String HEADERS = "000001 01 04 00000001 88";
    private static final String MESSAGE = "000005 00 00 00000001 0000000000";
    private static final String TRAILERS = "000001 01 05 00000001 88";

    /** The frames that the client sent, in hexadecimal. */
    private final List<String> sent = new ArrayList<>();

    private final GrpcDialect dialect = new GrpcDialect(
            frames -> sent.add(HexFormat.of().formatHex(Bytes.copyOf(frames).toByteArray())));

    @Test
    void a_call_succeeds_when_its_stream_ends_after_a_message() throws IOException {
        dialect.prepare(ByteBuffer.wrap(GrpcDialect.call("/a.B/C", new byte[3])));

        assertThat(dialect.read(bytes(SETTINGS + HEADERS + MESSAGE + "0000"))).isEqualTo(Answer.UNDER_WAY);
        assertThat(dialect.read(bytes(TRAILERS.substring(4)))).isEqualTo(Answer.DONE);
    }

    @Test
    void a_call_that_ends_without_a_message_has_failed() throws IOException {
        dialect.prepare(ByteBuffer.wrap(GrpcDialect.call("/a.B/C", new byte[0])));

        assertThat(dialect.read(bytes(TRAILERS))).isEqualTo(Answer.FAILED);
    }

    @Test
    void each_call_has_the_next_odd_stream_in_both_frames() throws IOException {
        ByteBuffer call = ByteBuffer.wrap(GrpcDialect.call("/a.B/C", new byte[3]));
        dialect.prepare(call);
        dialect.prepare(call);

        int data = call.limit() - 8 - 9;
        assertThat(call.getInt(5)).isEqualTo(3);
        assertThat(call.getInt(data + 5)).isEqualTo(3);
        assertThat(call.get(data + 4)).as("ends the stream").isEqualTo((byte) 1);
    }

    @Test
    void pings_are_acknowledged_with_their_payload() throws IOException {
        dialect.read(bytes(PING));

        assertThat(sent).last().isEqualTo("000008" + "06" + "01" + "00000000" + "0102030405060708");
    }

    private static ByteBuffer bytes(String hex) {
        return ByteBuffer.wrap(HexFormat.of().parseHex(hex.replace(" ", "")));
    }
}
