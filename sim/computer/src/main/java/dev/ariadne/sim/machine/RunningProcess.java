package dev.ariadne.sim.machine;
import dev.ariadne.sim.check.ProgrammingErrors;
import dev.ariadne.sim.check.ProcessAlarms;

import dev.ariadne.sim.disk.DiskCall;
import dev.ariadne.sim.hook.Guest;
import dev.ariadne.sim.socket.SocketUsage;
import dev.ariadne.sim.thread.SimThread;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.LongSupplier;
import java.util.function.Predicate;
import org.jetbrains.annotations.ApiStatus.Internal;

/** Gives the generic checks access to the current process of a machine. Reading its state does not affect the run. */
@Internal
public final class RunningProcess {
    final MachineProcess process;

    private RunningProcess(MachineProcess process) {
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

    /** Runs an operation on the current thread, and lets the generic checks watch its waits. */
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

    /**
     * Raises an alarm if the exception of an operation on the current thread wraps an assertion or is a programming error.
     *
     * @param isExpected whether the operation documents the exception, which is then not a programming error
     * @return whether the exception is an ordinary failure
     */
    public static boolean checkFailure(Throwable thrown, boolean isExpected) {
        SimThread thread = currentThread();
        return SimThread.simulate(() -> alarmsOf(thread).operationFailed(thread, thrown, isExpected));
    }

    /** Declares the exceptions that a workload of the current process expects. */
    public static void declare(Predicate<Throwable> isExpected) {
        alarmsOf(currentThread()).declare(isExpected);
    }

    /** Returns the first of the most serious failures. */
    public static Throwable worstOf(List<Throwable> failures) {
        return SimThread.simulate(() -> Collections.max(
                failures,
                Guest.of(Thread.currentThread()) instanceof SimThread thread
                        ? alarmsOf(thread).bySeverity()
                        : Comparator.comparing((Throwable failure) -> failure instanceof Error)
                                .thenComparing(failure ->
                                        ProgrammingErrors.find(failure).isPresent())));
    }

    /** Returns whether an error on the current thread is an assertion of the test, as opposed to the {@code assert} of a library. */
    public static boolean isTestAssertion(Throwable thrown) {
        return SimThread.simulate(() -> alarmsOf(currentThread()).isTestAssertion(thrown));
    }

    /** Records that an operation of the current thread has failed an assertion. The thread continues until the run ends. */
    public static void assertionFailed(AssertionError assertion) {
        SimThread.simulate(() -> alarmsOf(currentThread()).assertionFailed(currentThread(), assertion));
    }

    /** Declares a real file that the process of a thread uses outside the file system of its machine. */
    public static void addInput(SimThread thread, RealInput input) {
        ((MachineProcess) thread.owner()).machine.machines().inventory.addInput(input);
    }

    private static ProcessAlarms alarmsOf(SimThread thread) {
        return ((MachineProcess) thread.owner()).alarms;
    }

    /** Returns whether Ariadne supplies the program, as it does for a database or a broker. */
    public boolean isInfrastructure() {
        return process.entryClass().startsWith("dev.ariadne.sim.");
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

    /** Returns the number of writes to a machine's disk by all its processes. */
    public static long diskWritesOf(Machine machine) {
        return machine.process().disk().faults().calls(DiskCall.WRITE);
    }

    /** Returns the path of each open file. */
    public List<String> openFiles() {
        return process.openFiles();
    }
}
