package dev.ariadne.raft.storage;

import dev.ariadne.raft.storage.Disk.DiskFile;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Arrays;

/** Reads and writes whole files. */
final class WholeFile {
    private static final int SIZE_MAX = Integer.MAX_VALUE - 8;

    private WholeFile() {}

    static byte[] read(Disk disk, String name) throws IOException {
        try (DiskFile file = disk.open(name)) {
            long size = file.size();
            if (size > SIZE_MAX) {
                throw new CorruptException(name, "cannot have " + size + " bytes");
            }
            byte[] contents = new byte[(int) size];
            int bytes = WholeTransfer.read(file, 0, ByteBuffer.wrap(contents));
            if (bytes < size) {
                throw new CorruptException(name, "has " + size + " bytes, of which " + bytes + " can be read");
            }
            return contents;
        }
    }

    /** Returns whether a file has exactly the given contents. It reads them through a buffer, which saves an array for each call. */
    static boolean matches(Disk disk, String name, byte[] expected, byte[] buffer) throws IOException {
        try (DiskFile file = disk.open(name)) {
            boolean isEqual = file.size() == expected.length;
            for (int at = 0; isEqual && at < expected.length; at += buffer.length) {
                int length = Math.min(buffer.length, expected.length - at);
                int read = WholeTransfer.read(file, at, ByteBuffer.wrap(buffer, 0, length));
                isEqual = Arrays.equals(buffer, 0, read, expected, at, at + length);
            }
            return isEqual;
        }
    }

    /**
     * Atomically creates or replaces a file with synced contents. The change is durable only after the caller has
     * synced the directory. Until then, a power failure may restore the previous state.
     */
    static void replace(Disk disk, String name, ByteBuffer contents) throws IOException {
        String temporary = name + FileNames.TEMPORARY;
        try (DiskFile file = disk.create(temporary)) {
            WholeTransfer.write(file, 0, contents);
            file.sync();
        }
        disk.rename(temporary, name);
    }

    /**
     * Writes a prefix of a file again, removes the rest, and syncs the file. This needs no free space. A power failure
     * cannot corrupt the prefix, because each of its bytes is overwritten with the same value.
     */
    static void rewritePrefix(Disk disk, String name, ByteBuffer prefix) throws IOException {
        try (DiskFile file = disk.open(name)) {
            file.truncate(prefix.remaining());
            WholeTransfer.write(file, 0, prefix);
            file.sync();
        }
    }
}
