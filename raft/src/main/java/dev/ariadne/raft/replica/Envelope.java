package dev.ariadne.raft.replica;

import com.google.common.hash.Hashing;
import dev.ariadne.raft.codec.ByteReader;
import dev.ariadne.raft.codec.ByteWriter;
import dev.ariadne.raft.codec.CodecException;
import dev.ariadne.raft.log.Bytes;
import dev.ariadne.raft.node.RaftNode;
import org.jspecify.annotations.Nullable;

/**
 * A command in a log entry of {@linkplain Formats format 1} or higher. An entry that starts with {@link #MAGIC} is an
 * envelope or a {@link ClusterClock.Report}, and any other entry is a bare command. A command without an ID needs an envelope only if it happens to start
 * with the same bytes.
 *
 * @param header null if the command has no ID
 */
record Envelope(@Nullable Header header, Bytes command) {
    /**
     * The part of an envelope that deduplication needs.
     *
     * @param commandHash reveals an ID that is reused for another command
     * @param sessionsMax the proposer's limit. It is in the log so that nodes with different settings stay identical.
     */
    record Header(RequestId id, int commandHash, int sessionsMax) {}

    /** The longest command that fits into an entry together with any header. */
    static final int COMMAND_BYTES_MAX = RaftNode.PROPOSAL_BYTES_MAX - 2 * RequestId.CLIENT_BYTES_MAX;

    static final long MAGIC = 0xff41_5249_454e_5601L;

    static boolean hasMagic(Bytes data) {
        return data.length() >= Long.BYTES && data.buffer().getLong() == MAGIC;
    }

    /** Returns a hash that is never 0. Unlike the hash in the header, it does not collide for similar commands. */
    static long fingerprint(Bytes command) {
        return Hashing.farmHashFingerprint64().hashBytes(command.toByteArray()).asLong() | 1;
    }

    Bytes encode() {
        ByteWriter out = new ByteWriter(command.length() + 2 * RequestId.CLIENT_BYTES_MAX);
        out.int64(MAGIC).int8(header == null ? 0 : 1);
        if (header != null) {
            write(out, header.id());
            out.int32(header.commandHash()).int32(header.sessionsMax());
        }
        return Bytes.wrap(out.raw(command).toByteArray());
    }

    static Envelope decode(Bytes data) throws CodecException {
        if (!hasMagic(data)) {
            return new Envelope(null, data);
        }
        ByteReader in = new ByteReader(data.toByteArray(), Long.BYTES, data.length());
        Header header = in.bool("has an ID") ? new Header(readId(in), in.int32("hash"), in.int32("limit")) : null;
        return new Envelope(header, in.rest());
    }

    static void write(ByteWriter out, RequestId id) {
        out.bytes(Bytes.utf8(id.client())).int64(id.sequence()).int64(id.createdMillis());
    }

    static RequestId readId(ByteReader in) throws CodecException {
        try {
            return new RequestId(in.bytes("client").toUtf8(), in.int64("sequence"), in.int64("time"));
        } catch (IllegalArgumentException e) {
            throw new CodecException("invalid request ID: " + e.getMessage());
        }
    }
}
