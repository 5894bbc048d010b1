package dev.ariadne.sim.machine;

import dev.ariadne.sim.hook.FileHandle;
import java.io.IOException;
import java.nio.channels.FileChannel;

/** A standard stream of a process. Reads reach the end at once, and writes go to the trace. */
record StandardStream(Output output, FileChannel channel) implements FileHandle {
    @Override
    public int read() {
        return -1;
    }

    @Override
    public int read(byte[] into, int offset, int length) {
        return length == 0 ? 0 : -1;
    }

    @Override
    public void write(int value) {
        output.write(value);
    }

    @Override
    public void write(byte[] from, int offset, int length) throws IOException {
        output.write(from, offset, length);
    }

    @Override
    public int available() {
        return 0;
    }

    @Override
    public long position() throws IOException {
        throw notSeekable();
    }

    @Override
    public void seek(long position) throws IOException {
        throw notSeekable();
    }

    @Override
    public long skip(long count) throws IOException {
        throw notSeekable();
    }

    @Override
    public long length() throws IOException {
        throw notSeekable();
    }

    @Override
    public void setLength(long length) throws IOException {
        throw notSeekable();
    }

    private static IOException notSeekable() {
        return new IOException("Illegal seek");
    }

    @Override
    public void sync() {}

    @Override
    public void close() {}
}
