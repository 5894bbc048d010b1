package dev.ariadne.sim.machine;

import dev.ariadne.sim.file.OpenFile;
import dev.ariadne.sim.hook.FileHandle;
import java.io.IOException;
import java.nio.channels.FileChannel;

/** Adapts an open file for the hooks. The file classes cannot depend on the hooks, because they are also used without the agent. */
record OpenHandle(OpenFile file) implements FileHandle {
    @Override
    public int read() throws IOException {
        return file.read();
    }

    @Override
    public int read(byte[] into, int offset, int length) throws IOException {
        return file.read(into, offset, length);
    }

    @Override
    public void write(int value) throws IOException {
        file.write(value);
    }

    @Override
    public void write(byte[] from, int offset, int length) throws IOException {
        file.write(from, offset, length);
    }

    @Override
    public int available() throws IOException {
        return file.available();
    }

    @Override
    public long position() throws IOException {
        return file.position();
    }

    @Override
    public void seek(long position) throws IOException {
        file.seek(position);
    }

    @Override
    public long skip(long count) throws IOException {
        return file.skip(count);
    }

    @Override
    public long length() throws IOException {
        return file.length();
    }

    @Override
    public void setLength(long length) throws IOException {
        file.setLength(length);
    }

    @Override
    public void sync() throws IOException {
        file.sync();
    }

    @Override
    public FileChannel channel() {
        return file.channel();
    }

    @Override
    public void close() throws IOException {
        file.close();
    }

    @Override
    public boolean isRegular() {
        return file.isRegular();
    }
}
