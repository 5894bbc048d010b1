package dev.ariadne.sim.machine;

import dev.ariadne.sim.file.SimFiles;
import dev.ariadne.sim.hook.FileHandle;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.channels.FileChannel;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** A standard stream of a process. Reads reach the end at once, and writes go to the trace. */
final class StandardStream implements FileHandle {
    private final Output output;

    private @Nullable FileChannel channel;

    StandardStream(Output output) {
        this.output = output;
    }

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
    public FileChannel channel() {
        return Objects.requireNonNull(channel);
    }

    /** Creates the channel of this stream. */
    void attach(SimFiles files, boolean isInput) {
        channel = files.standardChannel(isInput ? null : output);
    }

    OutputStream sink() {
        return output;
    }

    @Override
    public void close() {}
}
