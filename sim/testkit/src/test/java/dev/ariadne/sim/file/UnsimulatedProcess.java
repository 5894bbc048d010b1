package dev.ariadne.sim.file;

import dev.ariadne.sim.disk.SimDisk;
import dev.ariadne.sim.world.Draws;
import java.io.IOException;
import java.nio.MappedByteBuffer;
import java.nio.file.Path;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Predicate;

/** Lets a test use the files of a simulated disk from its own thread, without a machine. */
final class UnsimulatedProcess implements ProcessServices {
    private UnsimulatedProcess() {}

    /** Returns the file state of a process that runs as root. */
    static SimFiles files(
            SimDisk disk, DiskAccess access, String workingDirectory, Draws names, Predicate<Path> readableOutside) {
        return new SimFiles(
                disk,
                access,
                workingDirectory,
                names,
                readableOutside,
                new UnsimulatedProcess(),
                new SystemFiles(),
                true);
    }

    @Override
    public <T> T outside(IoCall<T> call) throws IOException {
        return call.run();
    }

    @Override
    public void notFound(Path path, boolean isDirectory) {}

    @Override
    public void mappedForWriting() {}

    @Override
    public long address(MappedByteBuffer buffer) {
        return 0;
    }

    @Override
    public MappedByteBuffer expose(MappedByteBuffer real, Runnable unmapped) {
        return real;
    }

    @Override
    public void after(long nanos, Runnable action) {}

    @Override
    public long nanoTime() {
        return System.nanoTime();
    }

    @Override
    public void unpark(Thread thread) {
        LockSupport.unpark(thread);
    }
}
