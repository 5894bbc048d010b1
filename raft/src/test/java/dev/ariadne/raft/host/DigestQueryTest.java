package dev.ariadne.raft.host;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.ariadne.raft.codec.ByteWriter;
import dev.ariadne.raft.host.DigestQuery.Digests;
import dev.ariadne.raft.membership.NodeId;
import dev.ariadne.raft.storage.Identity;
import java.io.ByteArrayInputStream;
import java.io.DataInputStream;
import java.io.IOException;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

class DigestQueryTest {
    @Test
    void corrupt_response_cannot_look_like_another_digest() throws IOException {
        Digests digests = new Digests(new Identity(-7, NodeId.of(2), 3), new TreeMap<>(Map.of(4L, -1L, 5L, 6L)), 2, 3);
        byte[] bytes = DigestQuery.encode(new ByteWriter(), digests);
        assertThat(read(bytes)).isEqualTo(digests);

        for (int bit = 0; bit < 8 * bytes.length; bit++) {
            byte[] corrupt = bytes.clone();
            corrupt[bit / 8] ^= (byte) (1 << (bit % 8));
            assertThatThrownBy(() -> read(corrupt)).isInstanceOf(IOException.class);
        }
    }

    @Test
    void first_digest_of_an_older_version_may_come_from_a_snapshot() throws IOException {
        ByteWriter out = new ByteWriter().int8(2);
        int start = out.length();
        LongStream.of(-7, 2, 3, 4, -1, 5, 6).forEach(out::int64);
        out.int32(Checksums.of(out.array(), start, out.length()));

        assertThat(read(out.toByteArray()))
                .isEqualTo(
                        new Digests(new Identity(-7, NodeId.of(2), 3), new TreeMap<>(Map.of(4L, -1L, 5L, 6L)), 4, 0));
    }

    private static Digests read(byte[] bytes) throws IOException {
        return DigestQuery.read(new DataInputStream(new ByteArrayInputStream(bytes)));
    }
}
