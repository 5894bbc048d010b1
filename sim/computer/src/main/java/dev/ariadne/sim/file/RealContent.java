package dev.ariadne.sim.file;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;

/** The content of a real file, which is read outside the simulation. It shares its position with the real channel. */
final class RealContent extends Content {
    private final FileChannel channel;
    private final boolean isDirectory;

    RealContent(SimFiles files, String path, FileChannel channel, boolean isDirectory) {
        super(files, path);
        this.channel = channel;
        this.isDirectory = isDirectory;
    }

    @Override
    boolean isDirectory() {
        return isDirectory;
    }

    @Override
    long position() throws IOException {
        return call(channel::position);
    }

    @Override
    void position(long next) throws IOException {
        call(() -> channel.position(next));
    }

    @Override
    long size() throws IOException {
        return isDirectory ? SimAttributes.BLOCK_BYTES : channel.size();
    }

    @Override
    int read(long from, ByteBuffer into) throws IOException {
        return Math.max(0, channel.read(into, from));
    }

    @Override
    int read(ByteBuffer into) throws IOException {
        return Math.max(0, channel.read(into));
    }

    @Override
    FileChannel realChannel() {
        return channel;
    }

    @Override
    void close() throws IOException {
        run(channel::close);
    }
}
