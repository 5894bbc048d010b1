package dev.ariadne.sim.harness;

import dev.ariadne.sim.check.Alarm;
import dev.ariadne.sim.check.OperationFailures;
import dev.ariadne.sim.machine.Machine;
import dev.ariadne.sim.machine.RunningProcess;
import dev.ariadne.sim.machine.Services;
import dev.ariadne.sim.machine.Task;
import dev.ariadne.sim.thread.AwaitedTasks;
import dev.ariadne.sim.thread.SimThread;
import dev.ariadne.sim.thread.Stacks;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;

/** The handle through which test code on a client machine identifies itself and runs operations. Call its methods only from that code. */
public final class Client {
    private static final long FIRST_PAUSE_MILLIS = 20;
    private static final long PAUSE_MAX_MILLIS = 500;

    private final int id;
    private final String name;
    private final Machine machine;
    private final WorkloadHarness harness;
    private boolean isFinished;
    private @Nullable SimThread thread;
    private long succeeded;
    private long failed;
    private long pauseMillis = FIRST_PAUSE_MILLIS;

    /** The exception of the last operation, or null if that operation succeeded. */
    private @Nullable Exception lastFailure;

    /** Ordinary blocking code that runs on a client's machine. */
    @FunctionalInterface
    public interface Code {
        void run(Client client) throws Exception;
    }

    /** Blocking code that runs on a client's machine and returns a result. */
    @FunctionalInterface
    public interface Query<T extends @Nullable Object> {
        T call(Client client) throws Exception;
    }

    Client(int id, String name, Machine machine, WorkloadHarness harness) {
        this.id = id;
        this.name = name;
        this.machine = machine;
        this.harness = harness;
    }

    /** Returns this client's number. The clients of a run are numbered from 1, in the order in which the test added them. */
    public int id() {
        return id;
    }

    /** Returns the host name of this client's machine. If the test itself runs on a machine, the result is the name of the client's thread. */
    public String name() {
        return name;
    }

    /** Returns whether faults can still begin. A loop on this condition keeps the client working for the whole fault window. */
    public boolean faultsAreActive() {
        return harness.faultsAreActive();
    }

    /**
     * Runs an operation once, and returns whether it completed. If the operation throws an exception, this method writes it to the client's log and
     * pauses for 20 to 500 ms. The pause keeps a loop from using up all its operations during one outage. A failed operation may still have taken
     * effect. A programming error, such as a {@code NullPointerException}, fails the run, and so does an exception that wraps a failed
     * assertion.
     */
    public boolean attempt(Task operation) throws InterruptedException {
        Services.checkOnMachine("Client.attempt and Client.retry");
        try {
            RunningProcess.runOperation("", operation);
            succeeded++;
            SimThread.simulate(harness::operationSucceeded);
            lastFailure = null;
            pauseMillis = FIRST_PAUSE_MILLIS;
            return true;
        } catch (InterruptedException e) {
            throw e;
        } catch (Exception e) {
            failed++;
            lastFailure = e;
            var unused = OperationFailures.check(e, false);
            Services.logAndSleep("operation failed: " + e, pauseMillis);
            pauseMillis = Math.min(2 * pauseMillis, PAUSE_MAX_MILLIS);
            return false;
        }
    }

    /** {@linkplain #attempt Attempts} an operation until it completes. */
    public void retry(Task operation) throws InterruptedException {
        boolean isDone;
        do {
            isDone = attempt(operation);
        } while (!isDone);
    }

    /** {@linkplain #attempt Attempts} an operation until it completes, and returns its result. */
    public <T extends @Nullable Object> T retryAndGet(Callable<T> operation) throws InterruptedException {
        List<T> result = new ArrayList<>();
        retry(() -> result.add(operation.call()));
        return result.get(0);
    }

    Machine machine() {
        return machine;
    }

    void run(Code code) throws Exception {
        thread = RunningProcess.currentThread();
        try {
            code.run(this);
        } finally {
            thread = null; // the result of a run must not retain the objects of its programs
        }
        isFinished = true;
    }

    /** Returns the tasks for which the client's code is waiting, if there are any. */
    Optional<AwaitedTasks> unfinishedTasks() {
        return Optional.ofNullable(thread).map(own -> own.awaitedTasks).filter(tasks -> !tasks.areFinished());
    }

    /** Returns an exception with the current stack of the client's code, if that code is running. */
    Optional<Throwable> stack() {
        return Optional.ofNullable(thread).map(own -> new Alarm(name() + " is here", Stacks.of(own.thread()), null));
    }

    boolean isFinished() {
        return isFinished;
    }

    long succeeded() {
        return succeeded;
    }

    long failed() {
        return failed;
    }

    @Nullable
    Exception lastFailure() {
        return lastFailure;
    }
}
