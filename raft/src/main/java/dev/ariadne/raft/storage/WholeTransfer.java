package dev.ariadne.raft.storage;

import dev.ariadne.raft.storage.Disk.DiskFile;
import java.io.IOException;
import java.nio.ByteBuffer;

/** Repeats short reads and writes until the whole buffer has been transferred. */
final class WholeTransfer {
    private WholeTransfer() {}

    /**
     * Fills the buffer from {@code position}. Returns the number of bytes read, which is smaller only at the end of the
     * file.
     */
    static int read(DiskFile file, long position, ByteBuffer into) throws IOException {
        int done = 0;
        while (into.hasRemaining()) {
            int bytes = file.read(position + done, into);
            if (bytes <= 0) {
                break;
            }
            done += bytes;
        }
        return done;
    }

    /** Writes all remaining bytes of the buffer. After an exception, some of them may have been written. */
    static void write(DiskFile file, long position, ByteBuffer from) throws IOException {
        for (long at = position; from.hasRemaining(); ) {
            int bytes = file.write(at, from);
            if (bytes <= 0) {
                throw new IOException("the disk takes none of " + from.remaining() + " bytes at byte " + at);
            }
            at += bytes;
        }
    }
}
