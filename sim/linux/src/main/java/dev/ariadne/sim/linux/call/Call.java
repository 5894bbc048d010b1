package dev.ariadne.sim.linux.call;

import dev.ariadne.sim.linux.abi.OpenFlags;
import dev.ariadne.sim.linux.file.Description;
import dev.ariadne.sim.linux.file.Inode;
import dev.ariadne.sim.linux.file.Location;
import dev.ariadne.sim.linux.file.NamedFile;
import dev.ariadne.sim.linux.process.Kernel;
import dev.ariadne.sim.linux.process.LinuxProcess;
import dev.ariadne.sim.linux.process.Task;
import dev.ariadne.sim.linux.time.Clock;
import dev.ariadne.sim.linux.tracer.Memory;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** One system call of a task. */
final class Call {
    final Task task;
    final LinuxProcess process;
    final Kernel kernel;
    private final long[] arguments;

    /** The files that this call uses. They stay open until it ends, even if another thread closes their descriptors. */
    private final List<Description> used = new ArrayList<>(1);

    private final List<NamedFile> locked = new ArrayList<>(0);

    /** The last path that this call has resolved, and the directory at which it starts. */
    private String path = "";

    private @Nullable Inode pathStart;

    Call(Task task, long[] arguments) {
        this.task = task;
        this.arguments = arguments;
        process = task.process;
        kernel = task.kernel;
    }

    Argument argument(int index) {
        return of(arguments[index]);
    }

    /** Returns an argument with a value from a structure, or with a constant that expresses an old call through its successor. */
    Argument of(long value) {
        return new Argument(this, value);
    }

    Memory memory() {
        task.checkAlive();
        return process.memory;
    }

    /** Resolves a path, and remembers it for {@link #absolutePath}. */
    Location resolve(Inode start, String text, boolean follows) throws IOException {
        pathStart = start;
        path = text;
        return kernel.files.mounts.resolve(process.id, start, text, follows);
    }

    /** Returns the last path that this call has resolved, or null. */
    @Nullable
    String absolutePath() {
        if (pathStart == null || path.isEmpty()) {
            return null;
        }
        return path.startsWith("/") ? path : (pathStart.describe() + "/" + path).replaceFirst("^//", "/");
    }

    /** Keeps a file open until this call ends. */
    <T extends Description> T hold(T file) {
        file.retain();
        used.add(file);
        return file;
    }

    /** Waits until no other call uses the position of a file, and reserves that position until this call ends. */
    void lockPosition(Description file) throws IOException {
        if (file instanceof NamedFile named && !locked.contains(named)) {
            task.await(() -> !named.isPositionLocked, Clock.NEVER, null, List.of(named.changes));
            named.isPositionLocked = true;
            locked.add(named);
        }
    }

    /** Gives a new file the lowest free descriptor. The flags may include O_NONBLOCK and O_CLOEXEC. */
    int install(Description file, int flags) throws IOException {
        hold(file);
        task.checkAlive();
        file.flags |= flags & OpenFlags.O_NONBLOCK;
        return process.descriptors.add(file, 0, (flags & OpenFlags.O_CLOEXEC) != 0);
    }

    /** Installs the two ends of a pipe or a socket pair, and stores their descriptors. */
    long installPair(Description first, Description second, int flags, Argument descriptors) throws IOException {
        hold(first);
        hold(second);
        process.descriptors.checkFree(2);
        descriptors.store(Memory.struct(8)); // an invalid address must not leave descriptors behind
        return descriptors.store(Memory.struct(8).putInt(install(first, flags)).putInt(install(second, flags)));
    }

    void end() {
        for (NamedFile file : locked) {
            file.isPositionLocked = false;
            file.changes.signal();
        }
        used.forEach(Description::release);
    }
}
