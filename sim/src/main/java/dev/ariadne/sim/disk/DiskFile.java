package dev.ariadne.sim.disk;

import static com.google.common.base.Preconditions.checkArgument;

import java.io.Closeable;
import java.io.IOException;
import java.nio.ByteBuffer;
import org.jspecify.annotations.Nullable;

/** An open file of a {@link SimDisk}, or a directory opened to be synced. Positions and sizes count bytes. */
public final class DiskFile implements Closeable {
    private final DiskCalls calls;
    private final Transfers transfers;
    private final Node node;
    private final String name;
    private final int incarnation;
    private final long bytesMax;
    private boolean closed;

    DiskFile(DiskCalls calls, Transfers transfers, Node node, String name, long bytesMax) {
        this.bytesMax = bytesMax;
        this.calls = calls;
        this.transfers = transfers;
        this.node = node;
        this.name = name;
        incarnation = calls.incarnation();
    }

    /** Tells the file from all others of its disk, whatever its names are. */
    public long id() {
        return node.id;
    }

    public boolean isDirectory() {
        return node instanceof Folder;
    }

    /** How long the file is, or what a directory says of itself. */
    public long size() throws IOException {
        check();
        return transfers.size(node, name);
    }

    /**
     * Reads into what remains of the buffer, from {@code position} on. Returns how many bytes were read, at least one unless the file
     * ends before; fewer than there are only while a fault has it so.
     */
    public int read(long position, ByteBuffer into) throws IOException {
        return transfers.read(file(), name, position, into);
    }

    /**
     * Writes what remains in the buffer, extending the file where needed. Returns how many bytes were written, at least one unless the
     * buffer is empty; not all of them only while a fault has it so.
     *
     * @throws DiskFullException if there is no room for any
     */
    public int write(long position, ByteBuffer from) throws IOException {
        checkArgument(
                position <= bytesMax - from.remaining(),
                "write of %s bytes at %s of %s",
                from.remaining(),
                position,
                name);
        return transfers.write(file(), name, position, from);
    }

    /** As {@link #write}, at the end of the file, wherever that is. Returns the end after it. */
    public long append(ByteBuffer from) throws IOException {
        SimFile file = file();
        long end = file.size();
        return end + write(end, from);
    }

    /** Sets the length; bytes cut off are gone, bytes won are zero. */
    public void truncate(long size) throws IOException {
        checkArgument(size <= bytesMax, "length %s of %s", size, name);
        transfers.truncate(file(), name, size);
    }

    /**
     * Makes the contents and the length durable, or of a directory the names, or fails and leaves the fate of all that was written
     * since the last sync open.
     */
    public void sync() throws IOException {
        sync(0, Long.MAX_VALUE, false);
    }

    /** Syncs as {@code fdatasync} does: on ext4 and XFS, the journal commits only if the data cannot be found otherwise. */
    public void syncData() throws IOException {
        sync(0, Long.MAX_VALUE, true);
    }

    /** Syncs like {@link #syncData()}, but leaves out the stores to mapped pages outside a range. */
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

    /** Keeps memory coherent with this file from now on, or stops doing so if it is null. */
    public void share(@Nullable SharedMemory memory) throws IOException {
        file().memory = memory;
    }

    /** Turns the stores to the mapped pages of a range into unsynced writes. It takes no time. */
    public void collect(long from, long to) {
        if (node instanceof SimFile file) {
            calls.collect(file, from, to);
        }
    }

    /** Returns true if the page at a position is known to hold only zeros. It takes no time. */
    public boolean isHole(long position) {
        return node instanceof SimFile file && file.visible().isHole(position);
    }

    /** The same file, open once more. */
    public DiskFile duplicate() {
        return new DiskFile(calls, transfers, node, name, bytesMax);
    }

    /** As {@link #read}, without a call of the disk: what a mapping of the file into memory shows. */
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
