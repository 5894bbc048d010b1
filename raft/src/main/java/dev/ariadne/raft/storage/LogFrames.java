package dev.ariadne.raft.storage;

import dev.ariadne.raft.codec.ByteReader;
import dev.ariadne.raft.codec.CodecException;
import dev.ariadne.raft.codec.RecordCodec;
import dev.ariadne.raft.core.HardState;
import dev.ariadne.raft.log.Entry;
import dev.ariadne.raft.log.EntryId;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import org.jetbrains.annotations.ApiStatus.Internal;
import org.jspecify.annotations.Nullable;

/**
 * Lists the frames of a write-ahead log, for diagnostic tools. It only reads, and continues after corruption where it
 * can. Use {@link Recovered} to determine whether a log is usable.
 */
@Internal
public final class LogFrames {
    private LogFrames() {}

    /** An item found in a segment. */
    public sealed interface Found {
        String file();

        /** The position in bytes from the start of the file. */
        long offset();
    }

    /**
     * The first frame of a segment.
     *
     * @param isReset whether the log is empty after {@code before}, regardless of the contents of earlier segments
     * @param before the last entry of the log when the segment was created
     * @param state the hard state when the segment was created
     */
    public record Header(String file, long offset, Identity identity, boolean isReset, EntryId before, HardState state)
            implements Found {}

    /** An intact frame. Each frame is written and synced as a unit. */
    public record Frame(String file, long offset, HardState state, List<Entry> entries) implements Found {
        public Frame {
            entries = List.copyOf(entries);
        }
    }

    /**
     * The rest of a segment, from a position at which there is no valid frame. The cause is either a write that a power
     * failure tore, or corruption.
     */
    public record Unreadable(String file, long offset, long bytes, String reason) implements Found {}

    /** Visits the contents of all segments in order. */
    public static void walk(Disk disk, Consumer<Found> visitor) throws IOException {
        for (long sequence : FileNames.segments(disk.list())) {
            String file = FileNames.segment(sequence);
            walk(file, sequence, WholeFile.read(disk, file), visitor);
        }
    }

    private static void walk(String file, long sequence, byte[] bytes, Consumer<Found> visitor) {
        FrameFormat format = SegmentHeader.headerFormat(sequence);
        int at = 0;
        try {
            ByteReader in = payload(format, bytes, 0);
            if (in == null) {
                visitor.accept(new Unreadable(file, 0, bytes.length, "no valid segment header"));
                return;
            }
            int first = FrameFormat.HEADER_BYTES + in.remaining();
            SegmentHeader header = SegmentHeader.read(in);
            visitor.accept(new Header(file, 0, header.identity(), header.isReset(), header.before(), header.state()));
            format = SegmentHeader.dataFormat(header.identity(), sequence);
            for (at = first; at < bytes.length; ) {
                in = payload(format, bytes, at);
                if (in == null) {
                    visitor.accept(new Unreadable(file, at, bytes.length - at, "no intact frame"));
                    return;
                }
                int next = at + FrameFormat.HEADER_BYTES + in.remaining();
                visitor.accept(frame(file, at, in));
                at = next;
            }
        } catch (CodecException e) {
            visitor.accept(new Unreadable(file, at, bytes.length - at, String.valueOf(e.getMessage())));
        }
    }

    private static Frame frame(String file, int at, ByteReader in) throws CodecException {
        HardState state = RecordCodec.readHardState(in);
        List<Entry> entries = new ArrayList<>();
        while (in.remaining() > 0) {
            entries.add(RecordCodec.readEntry(in));
        }
        return new Frame(file, at, state, entries);
    }

    private static @Nullable ByteReader payload(FrameFormat format, byte[] bytes, int at) {
        int length = format.length(bytes, at, at);
        if (length < 0 || !format.isIntact(bytes, at, length, at)) {
            return null;
        }
        int start = at + FrameFormat.HEADER_BYTES;
        return new ByteReader(bytes, start, start + length);
    }
}
