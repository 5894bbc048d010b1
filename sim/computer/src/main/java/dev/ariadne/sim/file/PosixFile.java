package dev.ariadne.sim.file;

import dev.ariadne.sim.disk.DiskFile;
import dev.ariadne.sim.disk.DiskNode;
import dev.ariadne.sim.disk.SharedMemory;
import java.io.Closeable;
import java.io.IOException;
import java.nio.ByteBuffer;
import org.jspecify.annotations.Nullable;

/** A file or directory that {@link PosixFiles} has opened. The caller keeps the position and checks the access mode. */
public final class PosixFile {
    private final OpenFile open;
    private final Content content;

    /** The memory behind the shared mappings of a file. */
    public interface Mapped extends SharedMemory, Closeable {}

    PosixFile(OpenFile open) {
        this.open = open;
        content = open.file;
    }

    /** Returns the file's node, or null if the file is not on the simulated disk. */
    public @Nullable DiskNode node() {
        return content instanceof DiskContent disk ? disk.file.node(disk.path) : null;
    }

    /** Returns the number of bytes read, which is 0 at the end of the file. */
    public int read(long position, ByteBuffer into) throws IOException {
        return content.call(() -> content.read(position, into));
    }

    /** Returns the number of bytes written. */
    public int write(long position, ByteBuffer from) throws IOException {
        return content.call(() -> content.write(position, from));
    }

    /** Writes at the end of the file, and returns the position after the written bytes. */
    public long append(ByteBuffer from) throws IOException {
        return content.call(() -> {
            content.append(from);
            return content.position();
        });
    }

    public void truncate(long size) throws IOException {
        content.run(() -> content.truncate(size));
    }

    public void sync(boolean isDataOnly) throws IOException {
        content.run(() -> content.sync(isDataOnly ? OpenMode.Sync.DATA : OpenMode.Sync.ALL));
    }

    /** Syncs as {@code fdatasync} does, but ignores writes to mapped pages outside the given range. */
    public void sync(long from, long to) throws IOException {
        DiskContent disk = (DiskContent) content;
        content.run(() -> {
            disk.file.sync(from, to);
            disk.synced();
        });
    }

    /**
     * Keeps this file, which must be on the disk, consistent with memory.
     *
     * @return an action that ends the sharing and closes the memory; it also runs when the machine's process ends
     */
    public Closeable share(Mapped memory) throws IOException {
        DiskFile file = ((DiskContent) content).file.duplicate();
        file.share(memory);
        SimFiles.IoRun release = () -> {
            try (memory) {
                file.collect(0, Long.MAX_VALUE);
                file.share(null);
            }
        };
        open.files.nativeMappings.add(release);
        return () -> {
            if (open.files.nativeMappings.remove(release)) {
                release.run();
            }
        };
    }

    public void close() throws IOException {
        open.close();
    }
}
