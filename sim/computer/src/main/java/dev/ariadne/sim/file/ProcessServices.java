package dev.ariadne.sim.file;

import java.io.IOException;
import java.nio.MappedByteBuffer;
import java.nio.file.Path;

/** The services that files need from their process, apart from the disk. */
public interface ProcessServices {
    /** Runs a call outside the simulation. The call reaches the real operating system, takes no simulated time and switches no threads. */
    <T> T outside(IoCall<T> call) throws IOException;

    /** Reports that the program looked for a file, or tried to list a directory, that is not on its disk. */
    void notFound(Path path, boolean isDirectory);

    /** Reports that the program has mapped a file of its disk for writing. The call runs outside the simulation. */
    void mappedForWriting();

    /** Returns the address of a mapping, or zero if it is unknown. */
    long address(MappedByteBuffer buffer);

    /** Returns the buffer that the program gets for a real mapping. The action runs when the program unmaps it. */
    MappedByteBuffer expose(MappedByteBuffer real, Runnable unmapped);

    /** Runs an action after a delay, unless the process has ended by then. */
    void after(long nanos, Runnable action);

    long nanoTime();

    /** Wakes a parked thread of the process. */
    void unpark(Thread thread);
}
