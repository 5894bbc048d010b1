package dev.ariadne.sim.file;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;

/**
 * The bytes and the position behind an {@link OpenFile}. Callers read, write and sync inside {@link #call}. The default
 * implementations behave like a read-only file.
 */
abstract class Content {
    final SimFiles files;

    /** The path by which the file was opened. */
    final String path;

    private long position;

    Content(SimFiles files, String path) {
        this.files = files;
        this.path = path;
    }

    /** Identifies the file. Two open files with equal keys share their locks. */
    Object key() {
        return path;
    }

    /** Runs operations on this content, and returns when they have finished. */
    <T> T call(IoCall<T> call) throws IOException {
        return files.services.outside(call);
    }

    /** Like {@link #call}, for operations without a result. */
    final void run(SimFiles.IoRun call) throws IOException {
        call(() -> {
            call.run();
            return this;
        });
    }

    boolean isDirectory() {
        return false;
    }

    /** Returns false for devices and pipes, whose size does not indicate how much can be read. */
    boolean isRegular() {
        return true;
    }

    long position() throws IOException {
        return position;
    }

    void position(long next) throws IOException {
        position = next;
    }

    /** Advances the position after a read or a write. */
    void advance(int count) throws IOException {
        position(position() + count);
    }

    abstract long size() throws IOException;

    /** Returns the number of bytes read, which is zero at the end of the file. */
    abstract int read(long from, ByteBuffer into) throws IOException;

    /** Reads at the position and advances it. */
    int read(ByteBuffer into) throws IOException {
        int count = read(position(), into);
        advance(count);
        return count;
    }

    int write(long at, ByteBuffer from) throws IOException {
        throw new IOException("Bad file descriptor");
    }

    /** Writes at the position and advances it. */
    int write(ByteBuffer from) throws IOException {
        int count = write(position(), from);
        advance(count);
        return count;
    }

    /** Writes at the end of the file, and moves the position there. */
    void append(ByteBuffer from) throws IOException {
        write(from);
    }

    void truncate(long size) throws IOException {
        throw new IOException("Invalid argument");
    }

    void sync(OpenMode.Sync kind) throws IOException {}

    /** Returns the real channel that holds the bytes of this file, if this is a real file outside the simulation. */
    FileChannel realChannel() throws IOException {
        throw new IOException("No such device");
    }

    void close() throws IOException {}
}
