package dev.ariadne.raft.host;

import dev.ariadne.raft.codec.ByteWriter;
import dev.ariadne.raft.membership.NodeId;
import dev.ariadne.raft.storage.Identity;
import java.io.DataInputStream;
import java.io.IOException;
import java.util.function.Consumer;

/**
 * A message about a member, which follows a {@link Roster} request. It contains the member's identity and the bitwise
 * complements of its ID and incarnation. There is no response, so the member repeats the notice for as long as it
 * applies. A peer ignores a kind of notice that its version does not know.
 */
final class Notice {
    /** Asks the leader to commit the member's incarnation. */
    static final int REGISTRATION = 'A' << 24 | 'I' << 16 | 1;

    /** Reports that the member has a full or hung disk. */
    static final int UNWRITABLE = 'A' << 24 | 'D' << 16 | 1;

    private Notice() {}

    static void send(int opening, Identity self, Address address, Wire wire, int millisMax) throws IOException {
        Roster.ask(address, wire, millisMax, (roster, talk) -> {
            talk.getOutputStream().write(encode(opening, self));
            return roster;
        });
    }

    private static byte[] encode(int opening, Identity self) {
        long node = self.nodeId().value();
        return new ByteWriter()
                .int32(opening)
                .int64(self.clusterId())
                .int64(node)
                .int64(self.incarnation())
                .int64(~node)
                .int64(~self.incarnation())
                .toByteArray();
    }

    /** Reads the part that follows the opening, and passes the sender of a valid notice to the receiver. */
    static void receive(DataInputStream in, Consumer<Identity> receiver) throws IOException {
        long clusterId = in.readLong();
        long node = in.readLong();
        long incarnation = in.readLong();
        if (in.readLong() == ~node && in.readLong() == ~incarnation && node > 0 && incarnation > 0) {
            receiver.accept(new Identity(clusterId, NodeId.of(node), incarnation));
        }
    }
}
