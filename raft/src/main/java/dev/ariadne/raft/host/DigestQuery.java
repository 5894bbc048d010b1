package dev.ariadne.raft.host;

import dev.ariadne.raft.codec.ByteReader;
import dev.ariadne.raft.codec.ByteWriter;
import dev.ariadne.raft.codec.CodecException;
import dev.ariadne.raft.codec.RecordCodec;
import dev.ariadne.raft.storage.Identity;
import java.io.DataInputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.util.NavigableMap;
import java.util.TreeMap;
import org.jetbrains.annotations.ApiStatus.Internal;

/**
 * An exchange of two nodes' {@linkplain DigestHistory digests}. It follows a {@link Roster} request. The query and the response
 * both have a count, the sender's identity, pairs of an index and a digest, and a CRC-32C. A node that has no digests or
 * runs an older version closes the connection instead of responding.
 */
@Internal
public final class DigestQuery {
    static final int OPENING = 'A' << 24 | 'G' << 16 | 1;

    /** The digests of one node. */
    public record Digests(Identity from, NavigableMap<Long, Long> byIndex) {}

    private DigestQuery() {}

    /**
     * Sends this node's digests to the node at an address, and returns that node's digests.
     *
     * @throws IOException if there is no valid response
     */
    public static Digests ask(Address address, Wire wire, int millisMax, Digests own) throws IOException {
        return Roster.ask(address, wire, millisMax, (roster, talk) -> {
            talk.getOutputStream().write(encode(new ByteWriter().int32(OPENING), own));
            return read(new DataInputStream(talk.getInputStream()));
        });
    }

    static void answer(DataInputStream in, OutputStream out, Receiver receiver) throws IOException {
        Digests own = receiver.exchangeDigests(read(in));
        if (own != null) {
            out.write(encode(new ByteWriter(), own));
        }
    }

    static byte[] encode(ByteWriter out, Digests digests) {
        int start = out.int8(digests.byIndex().size()).length();
        Identity from = digests.from();
        out.int64(from.clusterId()).int64(from.nodeId().value()).int64(from.incarnation());
        digests.byIndex().forEach((index, digest) -> out.int64(index).int64(digest));
        return out.int32(Checksums.of(out.array(), start, out.length())).toByteArray();
    }

    static Digests read(DataInputStream stream) throws IOException {
        int count = stream.readUnsignedByte();
        int end = (3 + 2 * count) * Long.BYTES;
        byte[] bytes = new byte[end + Integer.BYTES];
        stream.readFully(bytes);
        try {
            ByteReader in = new ByteReader(bytes);
            Identity from = new Identity(in.int64("cluster id"), RecordCodec.readNodeId(in), in.natural("incarnation"));
            NavigableMap<Long, Long> byIndex = new TreeMap<>();
            for (int i = 0; i < count; i++) {
                byIndex.put(in.natural("index"), in.int64("digest"));
            }
            if (in.int32("checksum") != Checksums.of(bytes, 0, end)) {
                throw new CodecException("the digests do not match their checksum");
            }
            return new Digests(from, byIndex);
        } catch (CodecException e) {
            throw new IOException(e.getMessage(), e);
        }
    }
}
