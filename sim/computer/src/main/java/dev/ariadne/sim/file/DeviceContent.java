package dev.ariadne.sim.file;

import java.io.IOException;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** A character device or a standard stream. It has no size, and its position is always zero. */
final class DeviceContent extends Content {
    private final @Nullable Consumer<byte[]> source;
    private final OutputStream sink;

    DeviceContent(SimFiles files, String path, @Nullable Consumer<byte[]> source, OutputStream sink) {
        super(files, path);
        this.source = source;
        this.sink = sink;
    }

    @Override
    boolean isRegular() {
        return false;
    }

    @Override
    void position(long next) {}

    @Override
    long size() {
        return 0;
    }

    @Override
    int read(long from, ByteBuffer into) {
        if (source == null) {
            return 0;
        }
        byte[] bytes = new byte[into.remaining()];
        source.accept(bytes);
        into.put(bytes);
        return bytes.length;
    }

    @Override
    int write(long at, ByteBuffer from) throws IOException {
        byte[] bytes = new byte[from.remaining()];
        from.get(bytes);
        sink.write(bytes);
        return bytes.length;
    }
}
