package dev.ariadne.sim.file;

import java.io.IOException;
import java.nio.MappedByteBuffer;
import java.nio.file.Path;
import java.util.concurrent.locks.LockSupport;

/** The services that files need from their process, apart from the disk. The defaults suit code that runs without the agent. */
public interface ProcessServices {
    /** The services of a thread that is not simulated. */
    ProcessServices NONE = new ProcessServices() {};

    /** Runs a call outside the simulation. The call reaches the real operating system, takes no simulated time and switches no threads. */
    default <T> T outside(IoCall<T> call) throws IOException {
        return call.run();
    }

    /** Reports that the program looked for a file, or tried to list a directory, that is not on its disk. */
    default void notFound(Path path, boolean isDirectory) {}

    /** Reports that the program has mapped a file of its disk for writing. The call runs outside the simulation. */
    default void mappedForWriting() {}

    /** Returns the address of a mapping, or zero if it is unknown. */
    default long address(MappedByteBuffer buffer) {
        return 0;
    }

    /** Returns the buffer that the program gets for a real mapping. The action runs when the program unmaps it. */
    default MappedByteBuffer expose(MappedByteBuffer real, Runnable unmapped) {
        return real;
    }

    /** Runs an action after a delay, unless the process has ended by then. */
    default void after(long nanos, Runnable action) {}

    default long nanoTime() {
        return System.nanoTime();
    }

    /** Wakes a parked thread of the process. */
    default void unpark(Thread thread) {
        LockSupport.unpark(thread);
    }
}
