package dev.ariadne.raft.host;

import dev.ariadne.raft.codec.ByteWriter;
import dev.ariadne.raft.membership.NodeId;
import dev.ariadne.raft.node.Promised;
import dev.ariadne.raft.storage.Identity;
import java.io.DataInputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.OutputStream;
import java.net.Socket;
import org.jspecify.annotations.Nullable;

/**
 * A query for the last vote or acknowledgement that a peer has seen from this node. A starting node sends the query
 * after its {@link Roster} request. The query contains the node's identity. The response is a term and an index,
 * followed by the bitwise complements of both. A peer that runs an older version closes the connection instead of
 * responding.
 */
final class PromiseQuery {
    private static final int QUESTION = 'A' << 24 | 'P' << 16 | 1;

    private PromiseQuery() {}

    /** @return null if the peer does not respond to the query */
    static @Nullable Promised ask(Socket talk, Identity self) {
        try {
            talk.getOutputStream()
                    .write(new ByteWriter()
                            .int32(QUESTION)
                            .int64(self.clusterId())
                            .int64(self.nodeId().value())
                            .int64(self.incarnation())
                            .toByteArray());
            DataInputStream in = new DataInputStream(talk.getInputStream());
            long term = in.readLong();
            long index = in.readLong();
            boolean isWhole = in.readLong() == ~term && in.readLong() == ~index;
            return isWhole && term >= 0 && index >= 0 ? new Promised(term, index) : null;
        } catch (IOException silent) {
            return null;
        }
    }

    /** Responds to the query, if the peer sends one. The peer may send a {@link Notice} or another query instead. */
    static void answer(DataInputStream in, OutputStream out, Receiver receiver) throws IOException {
        int opening;
        try {
            opening = in.readInt();
        } catch (EOFException none) {
            return;
        }
        switch (opening) {
            case Notice.REGISTRATION -> Notice.receive(in, receiver::registrationRequested);
            case Notice.UNWRITABLE -> Notice.receive(in, receiver::unwritableReported);
            case QuorumTrial.OPENING -> QuorumTrial.answer(in, out, receiver);
            case QuorumTrial.ECHO -> QuorumTrial.echo(in, out, receiver);
            case FormatQuery.OPENING -> FormatQuery.answer(out, receiver);
            case SettingsQuery.OPENING -> SettingsQuery.answer(out, receiver);
            case DigestQuery.OPENING -> DigestQuery.answer(in, out, receiver);
            case QUESTION -> answerPromise(in, out, receiver);
            default -> {} // a query of a newer version
        }
    }

    private static void answerPromise(DataInputStream in, OutputStream out, Receiver receiver) throws IOException {
        long clusterId = in.readLong();
        long node = in.readLong();
        long incarnation = in.readLong();
        if (node <= 0 || incarnation < 0) {
            return;
        }
        Promised promised = receiver.promisedBy(new Identity(clusterId, NodeId.of(node), incarnation));
        if (promised != null) {
            out.write(new ByteWriter()
                    .int64(promised.term())
                    .int64(promised.index())
                    .int64(~promised.term())
                    .int64(~promised.index())
                    .toByteArray());
        }
    }
}
