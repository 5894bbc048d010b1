package dev.ariadne.sim.disk;

import static com.google.common.base.Preconditions.checkArgument;

import java.io.IOException;
import java.nio.ByteBuffer;
import org.jetbrains.annotations.ApiStatus.Internal;
import org.jspecify.annotations.Nullable;

/** An open file of a {@link SimDisk}, or a directory opened to be synced. Positions and sizes count bytes. */
public final class DiskFile implements dev.ariadne.host.DiskFile {
    private final DiskCalls calls;
    private final Node node;
    private final String name;
    private final int incarnation;
    private final long bytesMax;
    private boolean closed;

    DiskFile(DiskCalls calls, Node node, String name, long bytesMax) {
        this.bytesMax = bytesMax;
        this.calls = calls;
        this.node = node;
        this.name = name;
        incarnation = calls.incarnation();
        node.openCount++;
    }

    /** Returns the file's ID, which is unique within its disk and independent of its names. */
    public long id() {
        return node.id;
    }

    public boolean isDirectory() {
        return node instanceof Folder;
    }

    /** Returns the length of the file, or the nominal size of a directory. */
    @Override
    public long size() throws IOException {
        check();
        calls.metaCall("size", name);
        return node instanceof SimFile file ? file.size() : Folder.BYTES;
    }

    /**
     * Reads into the buffer, starting at {@code position}. Returns the number of bytes read, which is at least one
     * unless the position is at or beyond the end of the file. Only a fault causes a short read.
     */
    @Override
    public int read(long position, ByteBuffer into) throws IOException {
        return calls.transfers.read(file(), name, position, into);
    }

    /**
     * Writes the buffer's remaining bytes, and extends the file if necessary. Returns the number of bytes written,
     * which is at least one unless the buffer is empty. Only a fault causes a short write.
     *
     * @throws DiskFullException if no byte fits
     */
    @Override
    public int write(long position, ByteBuffer from) throws IOException {
        checkArgument(
                position <= bytesMax - from.remaining(),
                "write of %s bytes at %s of %s",
                from.remaining(),
                position,
                name);
        return calls.transfers.write(file(), name, position, from);
    }

    /** Like {@link #write}, but writes at the current end of the file. Returns the new end. */
    public long append(ByteBuffer from) throws IOException {
        SimFile file = file();
        long end = file.size();
        return end + write(end, from);
    }

    /** Gives a new file the contents of an image. Call this in {@link SimDisk#aside}, and sync the file before simulated time passes. */
    @Internal
    public void install(FileImage image) throws IOException {
        calls.transfers.install(file(), name, image);
    }

    /** Sets the length. Bytes beyond it are discarded, and added bytes are zero. */
    @Override
    public void truncate(long size) throws IOException {
        checkArgument(size <= bytesMax, "length %s of %s", size, name);
        calls.transfers.truncate(file(), name, size);
    }

    /**
     * Makes the contents and length of a file, or the entries of a directory, durable. After a failure, it is
     * undetermined which writes since the last sync are durable.
     */
    @Override
    public void sync() throws IOException {
        sync(0, Long.MAX_VALUE, false);
    }

    /** Syncs as {@code fdatasync} does. On ext4 and XFS, the journal commits only if recovery needs the changed metadata to find the data. */
    public void syncData() throws IOException {
        sync(0, Long.MAX_VALUE, true);
    }

    /** Syncs like {@link #syncData()}, but ignores writes to memory-mapped pages outside the given range. */
    public void sync(long from, long to) throws IOException {
        sync(from, to, true);
    }

    private void sync(long from, long to, boolean dataOnly) throws IOException {
        check();
        collect(from, to);
        if (node instanceof Folder folder) {
            calls.sync(folder, name, name);
        } else {
            calls.sync(file(), name, dataOnly);
        }
    }

    /** Keeps the given memory consistent with this file's contents from now on. Passing null ends the sharing. */
    @Internal
    public void share(@Nullable SharedMemory memory) throws IOException {
        file().memory = memory;
    }

    /** Records the program's writes to memory-mapped pages in the given range as unsynced file writes. This takes no simulated time. */
    public void collect(long from, long to) {
        if (node instanceof SimFile file) {
            calls.collect(file, from, to);
        }
    }

    /** Returns true if the page at a position is known to hold only zeros. This takes no simulated time. */
    public boolean isHole(long position) {
        return node instanceof SimFile file && file.visible().isHole(position);
    }

    /** Returns the node of this file. The given absolute path is the one by which the file was opened. */
    @Internal
    public DiskNode node(String path) {
        return new DiskNode(calls, node, path);
    }

    /** Opens the same file again. */
    public DiskFile duplicate() {
        return new DiskFile(calls, node, name, bytesMax);
    }

    /** Like {@link #read}, but without a disk call. Returns the bytes that a memory mapping of the file shows. */
    public int peek(long position, ByteBuffer into) throws IOException {
        SimFile file = file();
        int count = (int) Math.min(into.remaining(), Math.max(0, file.size() - position));
        if (count > 0) {
            file.visible().read(position, into, count);
        }
        return count;
    }

    @Override
    public void close() {
        if (!closed && node instanceof SimFile file) {
            calls.closed(file, incarnation);
        }
        closed = true;
    }

    private SimFile file() throws IOException {
        check();
        if (node instanceof SimFile file) {
            return file;
        }
        throw new IOException("Is a directory");
    }

    private void check() throws IOException {
        if (closed) {
            throw new IOException(name + " is closed");
        }
        calls.checkIncarnation(incarnation, name);
    }
}
