package dev.ariadne.raft.storage;

import static com.google.common.base.Preconditions.checkArgument;

import com.google.common.collect.AbstractIterator;
import com.google.common.collect.ImmutableSet;
import dev.ariadne.raft.codec.ByteReader;
import dev.ariadne.raft.codec.CodecException;
import dev.ariadne.raft.log.Bytes;
import dev.ariadne.raft.log.EntryId;
import dev.ariadne.raft.log.Snapshot;
import dev.ariadne.raft.storage.Disk.DiskFile;
import dev.ariadne.raft.storage.SnapshotFormat.Header;
import dev.ariadne.raft.storage.SnapshotFormat.Trailer;
import java.io.Closeable;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.util.Iterator;
import java.util.List;
import java.util.Set;
import org.jetbrains.annotations.ApiStatus.Internal;
import org.jspecify.annotations.Nullable;

/** A snapshot file that is open for reading, either as pieces for a state machine or as raw bytes for a follower. */
@Internal
public final class SnapshotFile implements Closeable {

    private final String name;
    private final DiskFile file;
    private final long size;
    private final long clusterId;
    private final Snapshot meta;
    private final FrameFormat format;

    /** The offset of the first frame after the header. */
    private final long dataStart;

    /** Tracks how much of the file has been verified for raw reads. */
    private @Nullable Pieces verified;

    /** @param expected the required cluster ID, or null to accept any cluster */
    private SnapshotFile(String name, DiskFile file, @Nullable Long expected) throws IOException {
        this.name = name;
        this.file = file;
        size = file.size();
        ByteReader in = readFrame(SnapshotFormat.headerFormat(), 0);
        dataStart = (long) FrameFormat.HEADER_BYTES + in.remaining();
        Header header;
        try {
            header = SnapshotFormat.readHeader(in);
        } catch (CodecException e) {
            throw new CorruptException(name, e);
        }
        clusterId = header.clusterId();
        if (expected != null && expected != clusterId) {
            throw new CorruptException(name, "belongs to cluster " + clusterId + ", not " + expected);
        }
        meta = header.snapshot();
        format = SnapshotFormat.dataFormat(clusterId, meta.last());
    }

    /**
     * Opens the snapshot that ends at {@code last}, and verifies its header. Pieces are verified when they are read.
     */
    public static SnapshotFile open(Disk disk, long clusterId, EntryId last) throws IOException {
        SnapshotFile snapshot = open(disk, clusterId, FileNames.snapshot(last));
        if (!snapshot.meta.last().equals(last)) {
            snapshot.close();
            throw new CorruptException(snapshot.name, "holds the snapshot up to " + snapshot.meta.last());
        }
        return snapshot;
    }

    /** Whether the snapshot that ends at {@code last} exists. Old snapshots are deleted as new ones are written. */
    public static boolean exists(Disk disk, EntryId last) throws IOException {
        return disk.list().contains(FileNames.snapshot(last));
    }

    /** Opens a snapshot file with any name and from any cluster, for offline tools. */
    public static SnapshotFile openAny(Disk disk, String name) throws IOException {
        return open(disk, null, name);
    }

    static SnapshotFile open(Disk disk, @Nullable Long clusterId, String name) throws IOException {
        DiskFile file = disk.open(name);
        try {
            return new SnapshotFile(name, file, clusterId);
        } catch (IOException | RuntimeException e) {
            file.close();
            throw e;
        }
    }

    /** Deletes all snapshots except the newest two. The second newest may still be in transit to a follower. */
    public static void purge(Disk disk) throws IOException {
        purge(disk, ImmutableSet.of());
    }

    /** Like {@link #purge(Disk)}, but also keeps the snapshots that end at the given entries. */
    public static void purge(Disk disk, Set<EntryId> inTransit) throws IOException {
        purge(disk, 2, inTransit);
    }

    /** Deletes all snapshots except the newest, to free space. Returns whether any was deleted. */
    public static boolean purgeToNewest(Disk disk) throws IOException {
        return purge(disk, 1, ImmutableSet.of());
    }

    private static boolean purge(Disk disk, int kept, Set<EntryId> inTransit) throws IOException {
        List<EntryId> snapshots = FileNames.snapshots(disk.list());
        List<EntryId> old = snapshots.subList(0, Math.max(0, snapshots.size() - kept)).stream()
                .filter(last -> !inTransit.contains(last))
                .toList();
        for (EntryId last : old) {
            disk.delete(FileNames.snapshot(last));
        }
        return !old.isEmpty();
    }

    public long clusterId() {
        return clusterId;
    }

    public Snapshot meta() {
        return meta;
    }

    /** Size of the file in bytes. */
    public long size() {
        return size;
    }

    /**
     * Reads {@code max} raw bytes at {@code offset}, or fewer at the end of the file, for a snapshot chunk. The file is
     * first verified up to the end of the chunk. Verification restarts if {@code offset} is zero, and otherwise
     * continues from its previous position.
     */
    public Bytes read(long offset, int max) throws IOException {
        checkArgument(offset >= 0 && offset <= size && max >= 0, "no %s bytes at %s of %s", max, offset, size);
        Pieces walk = verified == null || offset == 0 ? new Pieces() : verified;
        verified = walk;
        while (walk.offset < Math.min(size, offset + max)) {
            walk.read();
        }
        byte[] chunk = new byte[(int) Math.min(max, size - offset)];
        readFully(offset, chunk);
        return Bytes.wrap(chunk);
    }

    /**
     * Returns the pieces. Each piece is verified as it is read, and their number is verified at the end. The iterator
     * throws {@link UncheckedIOException}, whose cause may be a {@link CorruptException}.
     */
    public Iterator<Bytes> pieces() {
        return new Pieces();
    }

    /** Reads and verifies the whole file. */
    public void verify() throws IOException {
        Pieces pieces = new Pieces();
        while (pieces.read() != null) {
            // read() verifies each piece
        }
    }

    /** Replaces this file with a durable copy, verifies each piece while copying it, and closes this file. */
    void rewrite(Disk disk, long clusterId) throws IOException {
        SnapshotWriter copy = SnapshotWriter.create(disk, clusterId, meta);
        Pieces pieces = new Pieces();
        try {
            for (Bytes piece = pieces.read(); piece != null; piece = pieces.read()) {
                copy.append(piece);
            }
            close(); // Windows cannot replace an open file
            copy.commit();
        } catch (DiskFullException e) {
            copy.abort();
            throw e;
        }
    }

    /** Makes this file durable without using free space: it overwrites each verified frame with the same bytes. */
    void rewriteInPlace() throws IOException {
        long offset = 0;
        while (offset < size) {
            byte[] frame = verifiedFrame(offset == 0 ? SnapshotFormat.headerFormat() : format, offset);
            WholeTransfer.write(file, offset, ByteBuffer.wrap(frame));
            offset += frame.length;
        }
        file.sync();
    }

    @Override
    public void close() throws IOException {
        file.close();
    }

    private void readFully(long offset, byte[] into) throws IOException {
        int bytes = WholeTransfer.read(file, offset, ByteBuffer.wrap(into));
        if (bytes < into.length) {
            throw new CorruptException(name, "ends at byte " + (offset + bytes) + ", not at byte " + size);
        }
    }

    private ByteReader readFrame(FrameFormat format, long offset) throws IOException {
        byte[] frame = verifiedFrame(format, offset);
        return new ByteReader(frame, FrameFormat.HEADER_BYTES, frame.length);
    }

    private byte[] verifiedFrame(FrameFormat format, long offset) throws IOException {
        byte[] header = new byte[(int) Math.min(FrameFormat.HEADER_BYTES, size - offset)];
        readFully(offset, header);
        int length = format.length(header, 0, offset);
        if (length < 0 || length > size - offset - FrameFormat.HEADER_BYTES) {
            throw damaged(offset);
        }
        byte[] frame = new byte[FrameFormat.HEADER_BYTES + length];
        readFully(offset, frame);
        if (!format.isIntact(frame, 0, length, offset)) {
            throw damaged(offset);
        }
        return frame;
    }

    private CorruptException damaged(long offset) {
        return new CorruptException(name, "the frame at byte " + offset + " is damaged");
    }

    /** Iterates over the pieces of the file. */
    private final class Pieces extends AbstractIterator<Bytes> {
        /** The offset of the next frame; {@link #size} after the trailer has been read. */
        private long offset = dataStart;

        private long pieces;
        private long bytes;

        @Override
        protected @Nullable Bytes computeNext() {
            try {
                Bytes piece = read();
                return piece == null ? endOfData() : piece;
            } catch (IOException e) {
                throw new UncheckedIOException(e.getMessage(), e);
            }
        }

        /** Returns the next piece, or null after verifying the trailer. */
        @Nullable
        Bytes read() throws IOException {
            long start = offset;
            ByteReader in = readFrame(format, start);
            offset += (long) FrameFormat.HEADER_BYTES + in.remaining();
            try {
                int kind = in.uint8("kind");
                if (kind == SnapshotFormat.PIECE) {
                    Bytes piece = in.rest();
                    pieces++;
                    bytes += piece.length();
                    return piece;
                }
                Trailer trailer = SnapshotFormat.readTrailer(in);
                if (kind != SnapshotFormat.TRAILER || !trailer.equals(new Trailer(pieces, bytes)) || offset != size) {
                    throw damaged(start);
                }
                return null;
            } catch (CodecException e) {
                throw new CorruptException(name, e);
            }
        }
    }
}
