package dev.ariadne.sim.hook;

import java.io.IOException;
import java.nio.channels.FileChannel;

/** An open file of the simulation, behind a stream or a {@code RandomAccessFile} of the JDK. */
public interface FileHandle {
    /** The next byte, or −1 at the end of the file. */
    int read() throws IOException;

    /** Reads the next bytes; returns how many, or −1 at the end of the file. */
    int read(byte[] into, int offset, int length) throws IOException;

    void write(int value) throws IOException;

    /** Writes all of the bytes. */
    void write(byte[] from, int offset, int length) throws IOException;

    /** How many bytes there are from the position on. */
    int available() throws IOException;

    long position() throws IOException;

    void seek(long position) throws IOException;

    /** Moves the position, beyond the end if need be. Returns by how much. */
    long skip(long count) throws IOException;

    long length() throws IOException;

    void setLength(long length) throws IOException;

    void sync() throws IOException;

    /** The channel of the file, the same one each time. */
    FileChannel channel();

    void close() throws IOException;

    /** Returns false for a device or a standard stream. */
    default boolean isRegular() {
        return false;
    }
}
