package dev.ariadne.raft.storage;

import dev.ariadne.raft.codec.ByteReader;
import dev.ariadne.raft.codec.ByteWriter;
import dev.ariadne.raft.codec.CodecException;
import dev.ariadne.raft.codec.RecordCodec;
import dev.ariadne.raft.log.Bytes;
import dev.ariadne.raft.log.EntryId;
import dev.ariadne.raft.log.Snapshot;

/**
 * The frames of a snapshot file: a header with the cluster ID and the snapshot metadata, the pieces from the state
 * machine, and a trailer that counts the pieces. A file can therefore be verified on its own, and truncation is
 * detected.
 */
final class SnapshotFormat {
    /** The salt of the first frame. */
    static final long HEADER_SALT = 0x41525f534e415031L;

    static final int PIECE = 1;
    static final int TRAILER = 2;

    private SnapshotFormat() {}

    record Header(long clusterId, Snapshot snapshot) {}

    /**
     * The last frame.
     *
     * @param bytes the total size of all pieces
     */
    record Trailer(long pieces, long bytes) {}

    static FrameFormat headerFormat() {
        return new FrameFormat(HEADER_SALT);
    }

    /** Returns the format of all frames after the header. */
    static FrameFormat dataFormat(long clusterId, EntryId last) {
        return new FrameFormat(HEADER_SALT, clusterId, last.term(), last.index());
    }

    static void write(ByteWriter out, Header header) {
        out.int64(header.clusterId());
        RecordCodec.write(out, header.snapshot());
    }

    static Header readHeader(ByteReader in) throws CodecException {
        Header header = new Header(in.int64("cluster id"), RecordCodec.readSnapshot(in));
        in.end();
        return header;
    }

    static void write(ByteWriter out, Bytes piece) {
        out.int8(PIECE).raw(piece);
    }

    static void write(ByteWriter out, Trailer trailer) {
        out.int8(TRAILER).int64(trailer.pieces()).int64(trailer.bytes());
    }

    /** Reads the fields that follow the kind byte. */
    static Trailer readTrailer(ByteReader in) throws CodecException {
        Trailer trailer = new Trailer(in.natural("pieces"), in.natural("bytes"));
        in.end();
        return trailer;
    }
}
