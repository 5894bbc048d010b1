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

    /** Returns the number of bytes after the current position. */
    int available() throws IOException;

    long position() throws IOException;

    void seek(long position) throws IOException;

    /** Moves the position, possibly beyond the end of the file, and returns the distance. */
    long skip(long count) throws IOException;

    long length() throws IOException;

    void setLength(long length) throws IOException;

    void sync() throws IOException;

    /** Returns the channel of the file. Every call returns the same object. */
    FileChannel channel();

    void close() throws IOException;

    /** Returns false for a device or a standard stream. */
    default boolean isRegular() {
        return false;
    }
}
