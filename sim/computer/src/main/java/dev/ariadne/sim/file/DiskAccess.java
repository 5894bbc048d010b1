package dev.ariadne.sim.file;

import java.io.IOException;

/** Gives a program's threads access to the disk of their machine. */
@FunctionalInterface
public interface DiskAccess {
    /** Runs the call immediately, and returns when the disk has completed it. If the machine is down, this method always throws. */
    <T> T call(IoCall<T> call) throws IOException;
}
