package dev.ariadne.sim.machine;

import dev.ariadne.sim.hook.Guest;
import dev.ariadne.sim.process.ThreadedHost;
import dev.ariadne.sim.socket.Repetitions;
import dev.ariadne.sim.socket.SocketUsage;
import dev.ariadne.sim.thread.SimThread;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.LongSupplier;
import org.jetbrains.annotations.ApiStatus.Internal;
import org.jspecify.annotations.Nullable;

/** Gives other modules access to a process of a machine. Reading its state does not affect the run. */
@Internal
public final class RunningProcess {
    final MachineProcess process;

    RunningProcess(MachineProcess process) {
        this.process = process;
    }

    /** Returns nothing if the machine is down. */
    public static Optional<RunningProcess> of(Machine machine) {
        return machine.process().booted() instanceof MachineProcess process
                ? Optional.of(new RunningProcess(process))
                : Optional.empty();
    }

    /** Returns the simulated thread that calls this method. */
    public static SimThread currentThread() {
        return (SimThread) Objects.requireNonNull(Guest.of(Thread.currentThread()));
    }

    /** Runs an operation on the current thread, and reports its waits. */
    public static void runOperation(String id, Task operation) throws Exception {
        SimThread thread = currentThread();
        thread.operationWaits.enter(id);
        try {
            operation.run();
        } catch (Throwable thrown) {
            thread.operationWaits.leave(thrown);
            throw thrown;
        }
        thread.operationWaits.leave(null);
    }

    /** Declares a real file that the process of a thread uses outside the file system of its machine. */
    public static void addInput(SimThread thread, RealInput input) {
        ((MachineProcess) thread.owner()).machine.machines().inventory.addInput(input);
    }

    /** Returns whether Ariadne supplies the program, as it does for a database or a broker. */
    public boolean isInfrastructure() {
        return process.entryClass().startsWith("dev.ariadne.sim.");
    }

    public Machine machine() {
        return process.machine;
    }

    public ThreadedHost host() {
        return process.host;
    }

    /** Returns the state that the hooks keep for this process. */
    public Map<String, @Nullable Object> statics() {
        return process.statics();
    }

    /** Adds a line to the machine's log. */
    public void print(String line) {
        process.printed("out", line);
    }

    /** Returns whether a class is in the same folder as the test, or as the main class of a server. */
    public boolean isBesideEntryClass(String className) {
        return process.userClasses.isBesideEntryClass(className);
    }

    public boolean isTestCode(String className) {
        return process.body instanceof Body.Code && isBesideEntryClass(className);
    }

    /** Returns the messages of the assertions that the process should reach; see {@link AssertionCatalog#of}. */
    public Set<String> declaredAssertions(Collection<StackTraceElement> asserting) {
        return AssertionCatalog.of(process.body, process.space, process.userClasses, asserting);
    }

    /** Returns whether the program has replaced {@code System.err}. */
    public boolean capturesErrorOutput() {
        return process.capturesErrorOutput();
    }

    /** Returns whether the process runs only code of Ariadne itself. */
    public boolean isTool() {
        return process.body instanceof Body.Tool;
    }

    public Repetitions repetitions() {
        return process.sockets.repetitions();
    }

    public boolean isUnderTest() {
        return process.isUnderTest();
    }

    public List<SimThread> threads() {
        return process.threads.alive();
    }

    /** Delays each request that the process sends on a TCP connection by the supplied nanoseconds. */
    public void delayRequests(LongSupplier nanos) {
        process.sockets.delayRequests(nanos);
    }

    public SocketUsage sockets() {
        return process.sockets.usage();
    }

    /** Returns the path of each open file. */
    public List<String> openFiles() {
        return process.openFiles();
    }
}
