package dev.ariadne.sim.linux.process;

import dev.ariadne.sim.linux.abi.Signal;
import dev.ariadne.sim.linux.abi.Stat;
import dev.ariadne.sim.linux.file.Caller;
import dev.ariadne.sim.linux.file.Description;
import dev.ariadne.sim.linux.file.Descriptors;
import dev.ariadne.sim.linux.file.Inode;
import dev.ariadne.sim.linux.file.Location;
import dev.ariadne.sim.linux.net.Tap;
import dev.ariadne.sim.linux.time.IntervalTimer;
import dev.ariadne.sim.linux.time.ProcessorClock;
import dev.ariadne.sim.linux.time.WaitQueue;
import dev.ariadne.sim.linux.tracer.Memory;
import dev.ariadne.sim.linux.tracer.Region;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** A process of a Linux program. Its ID is simulated, because real IDs differ between runs. */
public final class LinuxProcess implements Caller {
    public final Kernel kernel;
    public final int id;
    public final int realId;
    public final List<Task> tasks = new ArrayList<>();
    /** Observes the connection that this process has used last. */
    public @Nullable Tap tap;

    public final Descriptors descriptors;
    public final PendingSignals signals = new PendingSignals();
    public final SignalActions actions;
    public final Limits limits;
    public final ProcessorClock processorClock = new ProcessorClock();
    final long startNanos;

    /** Signals a new pending signal, a change of a child's state, and this process's {@code execve} or exit. */
    public final WaitQueue changes = new WaitQueue();

    /** The interval timers by their IDs. {@code setitimer} uses negative IDs. */
    public final Map<Integer, IntervalTimer> timers = new TreeMap<>();

    /** The options of {@code prctl} that are only stored. */
    public final Map<Integer, Long> settings = new TreeMap<>();

    public Memory memory;

    /** Null for the first process, and after the parent has exited. */
    @Nullable
    public LinuxProcess parent;

    public int group;
    public int session;
    public int umask = 022;
    public Inode directory;
    public Program program;

    /** The signal that this process gets when its parent exits, or 0. */
    public int parentDeathSignal;

    /** The number of programs that this process has executed. */
    public int executions;

    /** The processor time of the children that this process has waited for. */
    public long childrenCpuNanos;

    /** Whether this process may have mapped a file of the disk. */
    boolean mapsDiskFiles;

    /** The exit, stop or continuation that the parent has not waited for yet. */
    @Nullable
    public Signal unreportedChange;

    /** The number of times that a signal has stopped this process. */
    int stops;

    private boolean hasExited;
    private boolean isStopped;

    /**
     * The program that a process runs.
     *
     * @param name the last name of the path that was executed
     */
    public record Program(Inode file, String name, List<String> arguments, List<String> environment) {}

    public LinuxProcess(Kernel kernel, int id, int realId, @Nullable LinuxProcess parent) {
        this.kernel = kernel;
        this.id = id;
        this.realId = realId;
        this.parent = parent;
        memory = new Memory(realId);
        startNanos = kernel.clock.now();
        descriptors = parent == null ? new Descriptors() : parent.descriptors.copy();
        actions = parent == null ? new SignalActions() : parent.actions.copy();
        // The first process is in the group of an imaginary parent, so it can start a session of its own.
        group = parent == null ? id - 1 : parent.group;
        session = parent == null ? id - 1 : parent.session;
        directory = parent == null ? kernel.files.mounts.root : parent.directory;
        program = parent == null ? new Program(directory, "", List.of(), List.of()) : parent.program;
        if (parent != null) {
            umask = parent.umask;
            settings.putAll(parent.settings);
            mapsDiskFiles = parent.mapsDiskFiles;
        }
        limits = new Limits(parent == null ? null : parent.limits, processorClock, this::send);
        kernel.processes.put(id, this);
    }

    @Override
    public int id() {
        return id;
    }

    @Override
    public Location resolve(String path, boolean follows) throws IOException {
        return kernel.files.mounts.resolve(id, directory, path, follows);
    }

    @Override
    public int masked(int permissions) {
        return permissions & ~umask & Stat.PERMISSIONS;
    }

    public String name() {
        return program.name();
    }

    public int parentId() {
        return parent == null ? 1 : parent.id;
    }

    public boolean hasExited() {
        return hasExited;
    }

    boolean isStopped() {
        return isStopped;
    }

    public List<LinuxProcess> children() {
        return kernel.processes.values().stream()
                .filter(other -> other.parent == this)
                .toList();
    }

    /** Returns the mappings. The real kernel tracks them, because it implements most of the calls that change them. */
    List<Region> regions() throws IOException {
        return hasExited ? List.of() : Region.of(realId);
    }

    /** Sends a signal that any thread may handle. */
    public void send(Signal signal) {
        send(signal, signals);
    }

    /** Adds a signal to the pending signals of this process or of one of its threads. */
    public void send(Signal signal, PendingSignals receiver) {
        if (signal.number() == Signal.SIGCONT) {
            discardSignals(Signal.STOPPING);
            if (isStopped) {
                isStopped = false;
                report(Signal.CLD_CONTINUED, Signal.SIGCONT);
            }
        } else if ((Signal.bit(signal.number()) & Signal.STOPPING) != 0) {
            discardSignals(Signal.bit(Signal.SIGCONT));
        }
        (signal.number() == Signal.SIGKILL ? signals : receiver).add(signal);
        boolean concernsAll =
                receiver == signals || signal.number() == Signal.SIGKILL || signal.number() == Signal.SIGCONT;
        tasks.stream().filter(task -> concernsAll || task.signals == receiver).forEach(Task::wake);
        changes.signal();
    }

    public void discardSignals(long set) {
        signals.discard(set);
        tasks.forEach(task -> task.signals.discard(set));
    }

    /** Stops all threads until SIGCONT arrives. */
    void stop(int signal) {
        isStopped = true;
        stops++;
        report(Signal.CLD_STOPPED, signal);
    }

    private void report(int code, int value) {
        Signal change = new Signal(Signal.SIGCHLD, code, id, value);
        unreportedChange = change;
        if (parent != null && (hasExited || parent.actions.reportsStoppedChildren())) {
            parent.send(change);
        } else if (parent != null) {
            parent.changes.signal();
        }
    }

    public void close(Description file) {
        kernel.locks.closed(this, file);
        file.release();
    }

    /** Ends all threads with an exit code, and returns the error that unwinds the current task. */
    public Error exit(Task current, int code) {
        return end(current, Signal.CLD_EXITED, code & 0xff);
    }

    /** Like {@link #exit}, for a fatal signal. */
    public Error kill(Task current, int signal) {
        return end(current, Signal.CLD_KILLED, signal);
    }

    private Error end(Task current, int reason, int value) {
        tasks.forEach(RobustList::release);
        kernel.tracer.endProcess(realId);
        closeMemory();
        List.copyOf(tasks).forEach(Task::end);
        timers.values().forEach(IntervalTimer::cancel);
        descriptors.removeIf(number -> true).forEach(this::close);
        hasExited = true;
        children().forEach(LinuxProcess::orphan);
        report(reason, value);
        if (parent == null || parent.actions.discardsChildren()) {
            kernel.processes.remove(id);
        }
        changes.signal();
        kernel.ended(this, current, reason == Signal.CLD_EXITED ? value : 128 + value);
        return current.end();
    }

    private void orphan() {
        parent = null;
        if (hasExited) {
            kernel.processes.remove(id);
        } else if (parentDeathSignal != 0) {
            send(new Signal(parentDeathSignal, Signal.SI_USER, 0, 0));
        }
    }

    void closeMemory() {
        try {
            memory.close();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
