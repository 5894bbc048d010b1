package dev.ariadne.raft.storage;

import java.io.Closeable;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.List;

/**
 * The storage interface of a node: one flat directory of files, with blocking calls and one owner at a time.
 *
 * <p>Only synced data survives a power failure. {@link DiskFile#sync} makes the contents and length of a file durable,
 * and {@link #syncDirectory} makes its name durable. After a failed sync, data written before it must not be relied on,
 * even if a later sync succeeds.
 *
 * <p>Creating, writing and renaming throw {@link DiskFullException} if there is no free space. No other call throws it;
 * in particular, a sync never does.
 */
public interface Disk {
    /** Creates an empty file and opens it for reading and writing. Fails if the file exists. */
    DiskFile create(String name) throws IOException;

    /** Opens an existing file for reading and writing. */
    DiskFile open(String name) throws IOException;

    /** Renames a file atomically, replacing any existing file with the new name. */
    void rename(String from, String to) throws IOException;

    void delete(String name) throws IOException;

    /** Returns the names of all files, in ascending order. */
    List<String> list() throws IOException;

    /** Makes all previous creations, renames and deletions durable. */
    void syncDirectory() throws IOException;

    /** An open file of a {@link Disk}. Positions and sizes are in bytes. */
    interface DiskFile extends Closeable {
        long size() throws IOException;

        /**
         * Reads bytes from {@code position} into the buffer, and returns their number. The read may be short. It
         * returns at least one byte, unless the position is at or beyond the end of the file or the buffer is full.
         */
        int read(long position, ByteBuffer into) throws IOException;

        /**
         * Writes bytes from the buffer at {@code position}, extending the file if necessary, and returns their number.
         * The write may be short, but writes at least one byte unless the buffer is empty.
         */
        int write(long position, ByteBuffer from) throws IOException;

        void truncate(long size) throws IOException;

        /** Makes the contents and the length durable. */
        void sync() throws IOException;

        @Override
        void close() throws IOException;
    }
}
