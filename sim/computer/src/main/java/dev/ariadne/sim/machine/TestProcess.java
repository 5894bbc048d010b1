package dev.ariadne.sim.machine;

import dev.ariadne.sim.file.ProjectFolder;
import dev.ariadne.sim.loading.ProgramSpace;
import dev.ariadne.sim.socket.RequestFailure;
import dev.ariadne.sim.thread.SimThread;
import dev.ariadne.sim.thread.Stacks;
import java.util.List;
import org.jetbrains.annotations.ApiStatus.Internal;

/**
 * A process that behaves like the JVM in which a build tool runs an ordinary test. An exception in another thread than the main thread
 * does not end the run, because further tests follow. The caller {@linkplain #takeFailures takes} such failures after each test.
 *
 * @param testClass the name of the test class, which takes the place of the main class
 * @param task starts the test framework, and finds the test through the context class loader
 * @param project the real folder that the process may use
 */
@Internal
public record TestProcess(String testClass, Task task, ProjectFolder project, String workingDirectory, int processors)
        implements Body {
    public void startOn(Machine machine) {
        machine.install(this);
        machine.start();
    }

    /** Returns a number that grows whenever the latest process of a machine starts or runs a thread other than its main thread. */
    public static long backgroundActivity(Machine machine) {
        MachineProcess process = machine.lastProcess();
        return process == null ? 0 : process.threads.backgroundActivity();
    }

    /** Returns the simulated processor time of a machine's latest process. */
    public static long cpuNanos(Machine machine) {
        MachineProcess process = machine.lastProcess();
        return process == null ? 0 : process.threads.cpuNanos();
    }

    /** Returns a sentence about the source line that the main thread of a machine's latest process has reached, or an empty string. */
    public static String placeOfMainThread(Machine machine) {
        MachineProcess process = machine.lastProcess();
        List<SimThread> threads = process == null ? List.of() : process.threads.alive();
        return threads.isEmpty()
                ? ""
                : "Thread " + threads.get(0) + " is at "
                        + Stacks.place(threads.get(0).thread()) + ".";
    }

    /** Returns the stack of the main thread of a machine's latest process. It is empty if that process has ended. */
    public static List<StackTraceElement> stackOfMainThread(Machine machine) {
        MachineProcess process = machine.lastProcess();
        List<SimThread> threads = process == null ? List.of() : process.threads.alive();
        return threads.isEmpty() ? List.of() : List.of(Stacks.of(threads.get(0).thread()));
    }

    /** Removes and returns the exceptions that have ended threads of a machine's latest process, and the failed assertions that its futures still hold. */
    public static List<MachineFailure> takeFailures(Machine machine) {
        MachineProcess process = machine.lastProcess();
        return process == null ? List.of() : process.failures.take();
    }

    /** Makes the request fail at whose step the current fault has begun. */
    public static void failRequest(Machine machine, RequestFailure failure) {
        if (machine.process().booted() instanceof MachineProcess process) {
            process.sockets.failRequest(failure);
        }
    }

    @Override
    public void run(ProgramSpace space) throws Exception {
        task.run();
    }

    @Override
    public List<String> command() {
        return List.of(testClass);
    }

    @Override
    public boolean failsRun(Throwable uncaught, boolean isOfMainThread) {
        return true;
    }
}
