package dev.ariadne.sim.file;

import dev.ariadne.sim.disk.DiskFile;
import dev.ariadne.sim.disk.SharedMemory;
import java.io.Closeable;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.function.Function;

/** A file or directory that {@link PosixFiles} has opened. The caller keeps the position and checks the access mode. */
public final class PosixFile {
    private final OpenFile open;
    private final Content content;

    /** The memory behind the shared mappings of a file. It is closed when the machine's process ends. */
    public interface Mapped extends SharedMemory, Closeable {}

    PosixFile(OpenFile open) {
        this.open = open;
        content = open.file;
    }

    /** Returns whether the file is on the simulated disk, and therefore is neither a device nor an installed file. */
    public boolean isOnDisk() {
        return content instanceof DiskContent;
    }

    public boolean isDirectory() {
        return content.isDirectory();
    }

    public PosixFiles.Status status() throws IOException {
        return PosixFiles.Status.of(
                content instanceof DiskContent disk
                        ? new SimAttributes(open.files, Volume.DISK, disk.file.attributes())
                        : open.files.attributes(open.path, true));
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
        run(() -> content.truncate(size));
    }

    public void sync(boolean isDataOnly) throws IOException {
        run(() -> content.sync(isDataOnly ? OpenMode.Sync.DATA : OpenMode.Sync.ALL));
    }

    private void run(SimFiles.IoRun call) throws IOException {
        content.call(() -> {
            call.run();
            return this;
        });
    }

    /**
     * Keeps a file on the disk consistent with memory until the machine's process ends.
     *
     * @param factory receives a handle that stays open for that time
     */
    public <M extends Mapped> M share(Function<DiskFile, M> factory) throws IOException {
        DiskFile file = ((DiskContent) content).file.duplicate();
        M memory = factory.apply(file);
        file.share(memory);
        open.files.nativeMappings.add(() -> {
            try (memory) {
                file.collect(0, Long.MAX_VALUE);
                file.share(null);
            }
        });
        return memory;
    }

    /** Opens a file on the disk again. */
    public PosixFile duplicate() {
        DiskContent disk = (DiskContent) content;
        return new PosixFile(
                new OpenFile(new DiskContent(open.files, disk.file.duplicate(), disk.path), open.path, open.mode));
    }

    public void close() throws IOException {
        open.close();
    }
}
