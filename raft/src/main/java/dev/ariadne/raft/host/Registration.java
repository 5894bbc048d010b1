package dev.ariadne.raft.host;

import dev.ariadne.raft.codec.ByteWriter;
import dev.ariadne.raft.membership.NodeId;
import dev.ariadne.raft.storage.Identity;
import java.io.DataInputStream;
import java.io.IOException;

/**
 * A request to commit the incarnation of a member, which follows a {@link Roster} request. It contains the member's
 * identity and the bitwise complements of its ID and incarnation. There is no response: the member repeats the request
 * until the membership shows its incarnation.
 */
final class Registration {
    static final int OPENING = 'A' << 24 | 'I' << 16 | 1;

    private Registration() {}

    static byte[] encode(Identity self) {
        long node = self.nodeId().value();
        return new ByteWriter()
                .int32(OPENING)
                .int64(self.clusterId())
                .int64(node)
                .int64(self.incarnation())
                .int64(~node)
                .int64(~self.incarnation())
                .toByteArray();
    }

    /** Reads the part that follows the opening, and passes a valid request to the receiver. */
    static void receive(DataInputStream in, Receiver receiver) throws IOException {
        long clusterId = in.readLong();
        long node = in.readLong();
        long incarnation = in.readLong();
        if (in.readLong() == ~node && in.readLong() == ~incarnation && node > 0 && incarnation > 0) {
            receiver.registrationRequested(new Identity(clusterId, NodeId.of(node), incarnation));
        }
    }
}
