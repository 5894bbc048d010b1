package dev.ariadne.sim.linux.file;

import static dev.ariadne.sim.linux.tracer.Memory.PAGE;

import dev.ariadne.sim.disk.DiskFile;
import dev.ariadne.sim.disk.DiskNode;
import dev.ariadne.sim.file.PosixFile;
import dev.ariadne.sim.linux.tracer.MemoryFile;
import dev.ariadne.sim.linux.tracer.Tracer;
import java.io.Closeable;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** The real memory behind the mappings of a file on the simulated disk. The disk keeps both consistent. */
public final class MappedFile implements PosixFile.Mapped {
    public final MemoryFile memory;
    private final DiskNode node;
    private final DiskFile file;
    private final PosixFile handle;
    private final ByteBuffer page = ByteBuffer.allocate(PAGE);
    private @Nullable Closeable sharing;

    /** The end of the furthest mapping. Memory is filled only up to here. */
    private long mappedEnd;

    /** The size of the memory. It follows the size of the file, so that an access beyond the end raises SIGBUS. */
    private long size;

    private boolean isWritable;

    private MappedFile(DiskInode inode, MemoryFile memory) {
        this.memory = memory;
        node = inode.node;
        file = node.open();
        handle = inode.handle();
    }

    public static MappedFile share(DiskInode inode, Tracer tracer) throws IOException {
        // The disk collects the last writes when the machine's process ends, and the tracer may have ended by then.
        MappedFile mapped = new MappedFile(inode, tracer.newMemoryFile().outliveTracer());
        mapped.sharing = mapped.handle.share(mapped);
        return mapped;
    }

    /** Prepares the memory for a mapping that ends at the given position. */
    public void extend(long end, boolean mayWrite) throws IOException {
        isWritable |= mayWrite;
        long loaded = mappedEnd;
        mappedEnd = Math.max(mappedEnd, (end + PAGE - 1) & -PAGE);
        copy(loaded, mappedEnd, true);
    }

    public boolean isWritable() {
        return isWritable;
    }

    /** Makes a range durable, as {@code msync} does. */
    public void sync(long from, long to) throws IOException {
        handle.sync(from, to);
    }

    /** Passes the changed pages to the disk as unsynced writes. */
    public void collectAll() {
        file.collect(0, Long.MAX_VALUE);
    }

    /** Ends the sharing after the last mapping is gone. */
    public void release() throws IOException {
        Objects.requireNonNull(sharing).close();
        handle.close();
    }

    @Override
    public void refresh(long from, long to) {
        try {
            copy(from, to, false);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private void copy(long from, long to, boolean isMemoryEmpty) throws IOException {
        if (size != node.size()) {
            size = node.size();
            memory.resize(size);
        }
        long end = Math.min(Math.min(to, mappedEnd), size);
        for (long at = from; at < end; at = (at + PAGE) & -PAGE) {
            int length = (int) Math.min(end - at, PAGE - at % PAGE);
            if (!isMemoryEmpty || !file.isHole(at)) {
                memory.write(at, expected(at, length).array(), length);
            }
        }
    }

    @Override
    public void collect(long from, long to, Pages dirty) {
        try {
            long end = isWritable ? Math.min(Math.min(to, mappedEnd), size) : 0;
            for (long at = from; at < end; at = (at + PAGE) & -PAGE) {
                ByteBuffer actual = ByteBuffer.wrap(memory.read(at, (int) Math.min(end - at, PAGE - at % PAGE)));
                if (!actual.equals(expected(at, actual.capacity()))) {
                    dirty.add(at, actual);
                }
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Returns the bytes that the file has at a position. */
    private ByteBuffer expected(long position, int length) throws IOException {
        file.peek(position, page.clear().limit(length));
        return page.rewind();
    }

    @Override
    public void close() {
        memory.close();
    }
}
