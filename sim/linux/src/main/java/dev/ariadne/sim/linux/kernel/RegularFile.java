package dev.ariadne.sim.linux.kernel;

import java.io.IOException;

/** An open file that supports positions. The default implementations are those of a read-only file. */
abstract class RegularFile extends NamedFile {
    RegularFile(String path, int flags) {
        super(path, flags);
    }

    abstract byte[] readAt(long from, int most) throws IOException;

    int writeAt(long at, byte[] data) throws IOException {
        throw Errno.EBADF.failure();
    }

    void truncate(long size) throws IOException {
        throw Errno.EINVAL.failure();
    }

    @Override
    final byte[] read(int most) throws IOException {
        byte[] data = readAt(position, most);
        position += data.length;
        return data;
    }

    @Override
    final int available() throws IOException {
        return (int) Math.max(0, Math.min(Integer.MAX_VALUE, status().size() - position));
    }
}
