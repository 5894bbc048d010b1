package dev.ariadne.sim.machine;

import dev.ariadne.sim.file.IoCall;
import dev.ariadne.sim.file.ProcessServices;
import dev.ariadne.sim.hook.Guest;
import dev.ariadne.sim.hook.file.MappingHooks;
import dev.ariadne.sim.process.ThreadedHost;
import java.io.IOException;
import java.nio.MappedByteBuffer;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.regex.Pattern;

/** The services that the files of a process get from its simulated threads. */
final class ThreadServices implements ProcessServices {
    /** Matches the files of the operating system, which libraries probe, and everything at the top level. */
    private static final Pattern OF_SYSTEM =
            Pattern.compile("/[^/]*|/(etc|proc|sys|dev|(var/)?run|(usr/)?(s?bin|lib|lib64)|usr/share/zoneinfo)(/.*)?");

    private final ThreadedHost host;
    private final Machine machine;

    ThreadServices(ThreadedHost host, Machine machine) {
        this.host = host;
        this.machine = machine;
    }

    @Override
    public <T> T outside(IoCall<T> call) throws IOException {
        Guest.beginOutside();
        try {
            return call.run();
        } finally {
            Guest.endOutside();
        }
    }

    /** Reports a path that exists on the real computer, because the test then probably expects the program to see it. */
    @Override
    public void notFound(Path path, boolean isDirectory) {
        Guest.beginOutside();
        try {
            if (!OF_SYSTEM.matcher(path.toString()).matches()
                    && (isDirectory ? Files.isDirectory(path) : Files.isRegularFile(path))) {
                machine.machines()
                        .listener()
                        .differs(
                                machine.name() + ": " + path + " exists on this computer, but not on the machine."
                                        + " Share it or its directory with JavaProgram.withFiles, or create it with Machine.write.");
            }
        } catch (InvalidPathException e) {
            // The host does not permit this name, so it has no such file.
        } finally {
            Guest.endOutside();
        }
    }

    @Override
    public void mappedForWriting() {
        MachineProcess process = machine.machines().lastProcess(host.id());
        if (process != null) {
            process.listener().mapsFileForWriting();
        }
    }

    @Override
    public long address(MappedByteBuffer buffer) {
        return MappingHooks.address(buffer);
    }

    @Override
    public MappedByteBuffer expose(MappedByteBuffer real, Runnable unmapped) {
        return MappingHooks.expose(real, unmapped);
    }

    @Override
    public void after(long nanos, Runnable action) {
        host.after(nanos, action);
    }

    @Override
    public long nanoTime() {
        return host.now();
    }

    @Override
    public void unpark(Thread thread) {
        Guest guest = Guest.of(thread);
        if (guest != null) {
            guest.unpark();
        }
    }
}
