package dev.ariadne.raft.host;

import dev.ariadne.raft.codec.ByteReader;
import dev.ariadne.raft.codec.ByteWriter;
import dev.ariadne.raft.codec.CodecException;
import dev.ariadne.raft.codec.RecordCodec;
import dev.ariadne.raft.membership.NodeId;
import dev.ariadne.raft.storage.Identity;

/**
 * The handshake with which a node identifies itself. It has a fixed size and contains: magic and version, cluster ID,
 * from, to, incarnation, peer port, client port, flags, and a CRC-32C of these fields.
 *
 * @param to the node that the sender expects at the other end
 * @param peerPort the sender's port for peers, on the host that it connects from; 0 if the receiver need not connect
 *     back
 * @param clientPort the sender's port for clients, on the host of its peer address; 0 if it serves no clients
 * @param leads whether the sender is currently the leader
 * @param acceptsPings whether the sender understands {@link PeerInput#PING}. Only the response to a handshake may have this flag, because older
 *     nodes treat any flag in an incoming handshake as {@code leads}.
 */
record Handshake(Identity from, NodeId to, int peerPort, int clientPort, boolean leads, boolean acceptsPings) {
    static final int BYTES = Integer.BYTES + 4 * Long.BYTES + 4 * Integer.BYTES;

    private static final int MAGIC = 'A' << 24 | 'H' << 16;
    private static final int VERSION = 3;
    private static final int LEADS = 1;
    private static final int ACCEPTS_PINGS = 2;
    private static final int PORT_MAX = 0xffff;
    private static final int CRC_AT = BYTES - Integer.BYTES;

    byte[] encode() {
        ByteWriter out = new ByteWriter(BYTES);
        out.int32(MAGIC | VERSION).int64(from.clusterId());
        RecordCodec.write(out, from.nodeId());
        RecordCodec.write(out, to);
        out.int64(from.incarnation())
                .int32(peerPort)
                .int32(clientPort)
                .int32((leads ? LEADS : 0) | (acceptsPings ? ACCEPTS_PINGS : 0));
        return out.int32(Checksums.of(out.array(), 0, CRC_AT)).toByteArray();
    }

    static Handshake decode(byte[] bytes) throws CodecException {
        ByteReader in = new ByteReader(bytes);
        int opening = in.int32("hello");
        if ((opening & 0xffff0000) != MAGIC) {
            throw new CodecException("invalid handshake magic " + Integer.toHexString(opening));
        }
        if ((opening & 0xffff) != VERSION) {
            throw new CodecException("unsupported handshake version " + (opening & 0xffff) + ", expected " + VERSION);
        }
        long clusterId = in.int64("cluster id");
        NodeId from = RecordCodec.readNodeId(in);
        NodeId to = RecordCodec.readNodeId(in);
        long incarnation = in.natural("incarnation");
        int peerPort = port(in, "peer port");
        int clientPort = port(in, "client port");
        int flags = in.int32("flags");
        if (in.int32("checksum") != Checksums.of(bytes, 0, CRC_AT)) {
            throw new CodecException("the handshake does not match its checksum");
        }
        in.end();
        return new Handshake(
                new Identity(clusterId, from, incarnation),
                to,
                peerPort,
                clientPort,
                (flags & LEADS) != 0,
                (flags & ACCEPTS_PINGS) != 0);
    }

    /** Creates the handshake of a node that is not the leader. */
    Handshake(Identity from, NodeId to, int peerPort, int clientPort) {
        this(from, to, peerPort, clientPort, false);
    }

    Handshake(Identity from, NodeId to, int peerPort, int clientPort, boolean leads) {
        this(from, to, peerPort, clientPort, leads, false);
    }

    /** Returns this handshake as the response to a peer's handshake. */
    Handshake asResponse() {
        return new Handshake(from, to, peerPort, clientPort, leads, true);
    }

    private static int port(ByteReader in, String name) throws CodecException {
        int port = in.int32(name);
        if (port < 0 || port > PORT_MAX) {
            throw new CodecException("the handshake has an invalid " + name + " " + port);
        }
        return port;
    }
}
