package dev.ariadne.raft.host;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ariadne.raft.codec.CodecException;
import dev.ariadne.raft.codec.Fuzz;
import dev.ariadne.raft.codec.MessageCodec;
import dev.ariadne.raft.codec.Mutator;
import dev.ariadne.raft.core.Message.Heartbeat;
import dev.ariadne.raft.core.Message.ReadIndex;
import dev.ariadne.raft.log.Bytes;
import dev.ariadne.raft.log.EntryId;
import dev.ariadne.raft.log.Snapshot;
import dev.ariadne.raft.membership.AddressBook;
import dev.ariadne.raft.membership.Configuration;
import dev.ariadne.raft.membership.Contact;
import dev.ariadne.raft.membership.NodeId;
import dev.ariadne.raft.storage.Identity;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.EOFException;
import java.io.IOException;
import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Fuzzes the input of the peer port. */
class IntroductionFuzzTest {
    private static final NodeId ONE = NodeId.of(1);
    private static final NodeId TWO = NodeId.of(2);
    private static final Identity PEER = new Identity(77, TWO, 22);

    @Test
    void handshakes_are_decoded_or_rejected() throws Exception {
        List<byte[]> valid =
                List.of(new Handshake(PEER, ONE, 9021, 9121, true).encode(), new Handshake(PEER, ONE, 0, 0).encode());
        new Fuzz("hellos", CodecException.class, 1 << 15, 16).run(valid, Mutator::seal, Handshake::decode);
    }

    @Test
    void rosters_are_decoded_or_rejected() throws Exception {
        AddressBook book =
                AddressBook.of(ONE, new Contact("127.0.0.1:9021", 11)).with(TWO, new Contact("b:1", 0));
        Snapshot membership = new Snapshot(new EntryId(3, 14), Configuration.of(1, 2), book);
        byte[] answer = new Roster(PEER, 8080, membership).encode();
        byte[] roster = Arrays.copyOfRange(answer, Byte.BYTES + Integer.BYTES, answer.length);
        new Fuzz("rosters", CodecException.class, 1 << 15, 64).run(List.of(roster), Mutator::seal, Roster::decode);
    }

    /** Fuzzes several consecutive frames. The stream may end at any point without counting as corrupt. */
    @Test
    void streams_are_decoded_or_rejected() throws Exception {
        ByteArrayOutputStream stream = new ByteArrayOutputStream();
        for (int i = 0; i < 3; i++) {
            stream.write(MessageCodec.encode(77, new Heartbeat(TWO, ONE, 5, i, 0, 0)));
            stream.write(MessageCodec.encode(77, new ReadIndex(TWO, ONE, Bytes.wrap(new byte[20]))));
        }
        new Fuzz("streams", CodecException.class, 4 << 20, 64)
                .run(List.of(stream.toByteArray()), Fuzz::unsealed, IntroductionFuzzTest::readAll);
    }

    private static void readAll(byte[] stream) throws IOException, CodecException {
        DataInputStream in = new DataInputStream(new ByteArrayInputStream(stream));
        try {
            while (in.available() > 0) {
                MessageCodec.decode(77, TcpTransport.readFrame(in));
            }
        } catch (EOFException end) {
            assertThat(in.available()).isZero();
        }
    }
}
