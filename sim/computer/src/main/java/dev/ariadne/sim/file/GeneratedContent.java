package dev.ariadne.sim.file;

import java.io.IOException;
import java.nio.ByteBuffer;
import org.jspecify.annotations.Nullable;

/** The content of a virtual file, as it was when the file was opened. */
final class GeneratedContent extends Content {
    /** Null for a directory. */
    private final byte @Nullable [] bytes;

    GeneratedContent(SimFiles files, String path, byte @Nullable [] bytes) {
        super(files, path);
        this.bytes = bytes;
    }

    @Override
    boolean isDirectory() {
        return bytes == null;
    }

    @Override
    long size() {
        return bytes == null ? SimAttributes.BLOCK_BYTES : bytes.length;
    }

    @Override
    int read(long from, ByteBuffer into) throws IOException {
        if (bytes == null) {
            throw new IOException("Is a directory");
        }
        int start = (int) Math.min(from, bytes.length);
        int count = Math.min(into.remaining(), bytes.length - start);
        into.put(bytes, start, count);
        return count;
    }
}
