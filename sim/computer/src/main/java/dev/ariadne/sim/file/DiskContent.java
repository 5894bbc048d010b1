package dev.ariadne.sim.file;

import dev.ariadne.sim.disk.DiskFile;
import dev.ariadne.sim.disk.FileTree;
import dev.ariadne.sim.world.Activity;
import java.io.IOException;
import java.nio.ByteBuffer;

/** The content of a file on the simulated disk. */
final class DiskContent extends Content {
    final DiskFile file;

    DiskContent(SimFiles files, DiskFile file, String path) {
        super(files, path);
        this.file = file;
    }

    @Override
    Object key() {
        return file.id();
    }

    @Override
    <T> T call(IoCall<T> call) throws IOException {
        return files.call(call);
    }

    @Override
    boolean isDirectory() {
        return file.isDirectory();
    }

    @Override
    long size() throws IOException {
        return file.size();
    }

    @Override
    int read(long from, ByteBuffer into) throws IOException {
        return file.read(from, into);
    }

    @Override
    int write(long at, ByteBuffer from) throws IOException {
        checkSize(at, from.remaining());
        int count = file.write(at, from);
        files.changed("write", path);
        files.activities.written(file, at, from, count);
        return count;
    }

    @Override
    void append(ByteBuffer from) throws IOException {
        int start = from.position();
        long end = file.append(from);
        int count = from.position() - start;
        files.changed("write", path);
        files.activities.written(file, end - count, from, count);
        position(end);
    }

    @Override
    void truncate(long size) throws IOException {
        checkSize(size, 0);
        file.truncate(size);
        files.changed("truncate", path);
        files.activities.record(Activity.Kind.TRUNCATE, file, size, 0);
    }

    @Override
    void sync(OpenMode.Sync kind) throws IOException {
        if (kind == OpenMode.Sync.NONE) {
            return;
        }
        if (kind == OpenMode.Sync.DATA) {
            file.syncData();
        } else {
            file.sync();
        }
        synced();
    }

    void synced() {
        files.changed("sync", path);
        files.activities.record(Activity.Kind.SYNC, file, 0, 0);
    }

    @Override
    void close() {
        file.close();
    }

    private static void checkSize(long position, int length) throws IOException {
        if (position > FileTree.FILE_BYTES_MAX - length) {
            throw new IOException("File too large");
        }
    }
}
