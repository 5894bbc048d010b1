package dev.ariadne.sim.disk;

import java.nio.ByteBuffer;
import org.jetbrains.annotations.ApiStatus.Internal;

/**
 * The memory behind the mappings of a file. It holds the file's bytes, except where the program has written bytes that the disk has not
 * collected yet.
 */
@Internal
public interface SharedMemory {
    /** Copies a range of the file into memory, because the file has changed there. */
    void refresh(long from, long to);

    /** Reports the pages of a range in which memory differs from the file. */
    void collect(long from, long to, Pages dirty);

    /** Receives dirty pages. */
    @FunctionalInterface
    interface Pages {
        void add(long position, ByteBuffer page);
    }
}
