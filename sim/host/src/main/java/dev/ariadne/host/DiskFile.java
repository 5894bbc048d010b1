package dev.ariadne.host;

import java.io.Closeable;
import java.io.IOException;
import java.nio.ByteBuffer;

/**
 * An open file of a {@link Disk}. Positions and sizes count bytes, and a negative one causes an {@link IllegalArgumentException}. Once the file is
 * closed, every call other than {@code close} throws an {@link IOException}.
 */
public interface DiskFile extends Closeable {
    long size() throws IOException;

    /** Reads into the buffer, and returns the number of bytes read. The read may be short, but returns 0 only at the end of the file or the buffer. */
    int read(long position, ByteBuffer into) throws IOException;

    /**
     * Writes from the buffer, extends the file if necessary, and returns the number of bytes written. The write may be short.
     *
     * @throws DiskFullException if no byte fits
     */
    int write(long position, ByteBuffer from) throws IOException;

    /** Sets the length. Bytes beyond it are discarded, and added bytes are zero. */
    void truncate(long size) throws IOException;

    /** Makes the contents and the length durable. After a failure, it is undetermined which writes since the last sync are durable. */
    void sync() throws IOException;
}
