package dev.ariadne.raft.host;

import dev.ariadne.raft.codec.ByteReader;
import dev.ariadne.raft.codec.ByteWriter;
import dev.ariadne.raft.codec.CodecException;
import dev.ariadne.raft.codec.RecordCodec;
import dev.ariadne.raft.storage.Identity;
import java.io.DataInputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.OutputStream;
import java.net.SocketException;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;
import javax.net.ssl.SSLException;
import org.jetbrains.annotations.ApiStatus.Internal;

/**
 * An exchange of two nodes' {@linkplain DigestHistory digests}. It follows a {@link Roster} request. The query and the response
 * both have a count, the sender's identity, pairs of an index and a digest, and a CRC-32C. A node that has no digests or
 * runs an older version closes the connection instead of responding.
 *
 * <p>Two further pairs carry {@link Digests#origin} and {@link Digests#agreed}. No entry has their indexes, so version 0.6
 * ignores them.
 */
@Internal
public final class DigestQuery {
    static final int OPENING = 'A' << 24 | 'G' << 16 | 1;

    private static final long ORIGIN_KEY = 0;
    private static final long AGREED_KEY = Long.MAX_VALUE;

    /**
     * The digests of one node.
     *
     * @param origin an index after which the sender has applied every entry itself, instead of restoring a snapshot
     * @param agreed the highest index at which the sender has seen the same digest on the receiver, or 0
     */
    public record Digests(Identity from, NavigableMap<Long, Long> byIndex, long origin, long agreed) {
        /** Creates the digests of a node that has applied the whole log itself. */
        public Digests(Identity from, NavigableMap<Long, Long> byIndex) {
            this(from, byIndex, 0, 0);
        }

        /** Returns the index of the sender's last applied entry. */
        public long applied() {
            return byIndex.isEmpty() ? 0 : byIndex.lastKey();
        }
    }

    private DigestQuery() {}

    /**
     * Sends this node's digests to the node at an address, and returns that node's digests. Returns nothing if the node
     * responds to the roster request, but has no digests.
     *
     * @throws IOException if the node is unreachable or too busy to respond, or if its response is invalid
     */
    public static Optional<Digests> ask(Address address, Wire wire, int millisMax, Digests own) throws IOException {
        return Roster.ask(address, wire, millisMax, (roster, talk) -> {
            try {
                talk.getOutputStream().write(encode(new ByteWriter().int32(OPENING), own));
                return Optional.of(read(new DataInputStream(talk.getInputStream())));
            } catch (EOFException | SocketException | SSLException closed) {
                // An older version does not read the whole query, so it may reset the connection.
                return Optional.empty();
            }
        });
    }

    static void answer(DataInputStream in, OutputStream out, Receiver receiver) throws IOException {
        Digests own = receiver.exchangeDigests(read(in));
        if (own != null) {
            out.write(encode(new ByteWriter(), own));
        }
    }

    static byte[] encode(ByteWriter out, Digests digests) {
        NavigableMap<Long, Long> pairs = new TreeMap<>(digests.byIndex());
        pairs.put(ORIGIN_KEY, digests.origin());
        pairs.put(AGREED_KEY, digests.agreed());
        int start = out.int8(pairs.size()).length();
        Identity from = digests.from();
        out.int64(from.clusterId()).int64(from.nodeId().value()).int64(from.incarnation());
        pairs.forEach((index, digest) -> out.int64(index).int64(digest));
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
            Long origin = byIndex.remove(ORIGIN_KEY);
            Long agreed = byIndex.remove(AGREED_KEY);
            if (origin == null
                    || agreed == null) { // version 0.6 keeps no digest from before its last restored snapshot
                return new Digests(from, byIndex, byIndex.isEmpty() ? 0 : byIndex.firstKey(), 0);
            }
            return new Digests(from, byIndex, origin, agreed);
        } catch (CodecException e) {
            throw new IOException(e.getMessage(), e);
        }
    }
}
