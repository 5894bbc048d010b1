package dev.ariadne.raft.storage;

import dev.ariadne.raft.codec.ByteReader;
import dev.ariadne.raft.codec.ByteWriter;
import dev.ariadne.raft.codec.CodecException;
import dev.ariadne.raft.codec.RecordCodec;
import dev.ariadne.raft.core.HardState;
import dev.ariadne.raft.log.EntryId;

/**
 * The first frame of a segment. With this header, recovery can start at this segment if the earlier segments have been
 * deleted.
 *
 * @param isReset whether the log is empty after {@code before}, regardless of the contents of earlier segments
 * @param before the last entry of the log when the segment was created
 * @param state the hard state when the segment was created
 */
record SegmentHeader(Identity identity, boolean isReset, EntryId before, HardState state) {
    private static final long MAGIC = 0x415249_57414cL << 16;
    private static final int VERSION = 1;

    /**
     * Returns the format of the first frame. Its salt excludes the identity, which is unknown until the frame is read.
     */
    static FrameFormat headerFormat(long sequence) {
        return new FrameFormat(sequence);
    }

    /** Returns the format of all other frames. */
    static FrameFormat dataFormat(Identity identity, long sequence) {
        return new FrameFormat(identity.clusterId(), identity.nodeId().value(), identity.incarnation(), sequence);
    }

    /** Encodes this header as the first frame of a file. */
    ByteWriter toFrame(long sequence) {
        ByteWriter out = new ByteWriter();
        FrameFormat.begin(out);
        out.int64(MAGIC | VERSION).int64(identity.clusterId());
        RecordCodec.write(out, identity.nodeId());
        out.int64(identity.incarnation());
        out.int8(isReset ? 1 : 0);
        RecordCodec.write(out, before);
        RecordCodec.write(out, state);
        headerFormat(sequence).seal(out, 0, 0);
        return out;
    }

    /** Decodes a header from the payload of a frame. */
    static SegmentHeader read(ByteReader in) throws CodecException {
        long opening = in.int64("magic");
        if (opening != (MAGIC | VERSION)) {
            throw new CodecException(
                    "segment begins with " + Long.toHexString(opening) + ", not " + Long.toHexString(MAGIC | VERSION));
        }
        Identity identity = new Identity(in.int64("cluster id"), RecordCodec.readNodeId(in), in.natural("incarnation"));
        SegmentHeader header = new SegmentHeader(
                identity, in.bool("reset"), RecordCodec.readEntryId(in), RecordCodec.readHardState(in));
        in.end();
        return header;
    }
}
