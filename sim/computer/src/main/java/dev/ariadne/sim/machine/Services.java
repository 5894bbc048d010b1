package dev.ariadne.sim.machine;

import static com.google.common.base.Preconditions.checkState;

import dev.ariadne.sim.hook.Guest;
import dev.ariadne.sim.hook.process.MachineHooks;
import dev.ariadne.sim.socket.Routing;
import dev.ariadne.sim.thread.FrozenTime;
import dev.ariadne.sim.thread.SimThread;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.stream.Collectors;
import org.jetbrains.annotations.ApiStatus.Internal;
import org.jspecify.annotations.Nullable;

/** Gives the test harness access to the servers and clients on machines. This class is internal. */
@Internal
public final class Services {
    private static final int LOG_LINES = 5;
    private static final int LOG_LINE_CHARS_MAX = 200;

    private Services() {}

    /** Makes a machine a server for the given program, without starting it. */
    public static void installServer(Machine machine, JavaProgram program, List<String> arguments) {
        machine.install(program, List.copyOf(arguments));
        machine.asServer();
    }

    /** Makes a machine a server for the given test code, without starting it. */
    public static void installServer(Machine machine, Task code) {
        machine.install(Body.Code.of(code));
        machine.asServer();
    }

    /** Makes a machine a server for a task that wraps the given test code, without starting it. */
    public static void installServer(Machine machine, Task task, Object testCode) {
        machine.install(Body.Code.of(task, testCode));
        machine.asServer();
    }

    /** Makes a machine a server that runs only code of Ariadne itself, without starting it. */
    public static void installToolServer(Machine machine, Task task) {
        machine.install(new Body.Tool(task));
        machine.asServer();
    }

    /** Returns the number of processes that a machine has started. */
    public static int incarnation(Machine machine) {
        return machine.incarnation();
    }

    /** Declares that a server is not ready while it recovers its data. The function must not affect the run. */
    public static void notReadyWhile(Machine machine, BooleanSupplier isRecovering) {
        machine.readyWhen(new Readiness.Recovered(isRecovering));
    }

    /** Receives the file changes and the requests of a server that starts a program for the first time. */
    public interface StartupListener {
        /** @param nanos the time at which the event ends */
        void startupEvent(int incarnation, String event, long nanos);
    }

    /** Sets or removes the listener of a server. Has no effect on other machines. */
    public static void onStartupEvent(Machine machine, @Nullable StartupListener listener) {
        Server server = machine.server();
        if (server != null) {
            server.startupListener = listener;
            server.mayRetryFirstStart |= listener != null;
        }
    }

    /** Returns whether a server's own program has exited without a request to stop. Call it before {@link #exited}. */
    public static boolean hasFailed(Machine machine) {
        Server server = machine.server();
        MachineProcess process = machine.lastProcess();
        return server != null && server.setup.isEmpty() && process != null && !process.wasAskedToStop();
    }

    public static boolean isServer(Machine machine) {
        return machine.server() != null;
    }

    /** Makes a machine a client, without starting it. The client runs a task that wraps the given test code. */
    public static void installClient(Machine machine, Task task, Object testCode) {
        machine.install(Body.Code.of(task, testCode));
        machine.machines().supervisor().spare(machine.id());
    }

    /** Makes a machine a client that runs only code of Ariadne itself, without starting it. */
    public static void installTool(Machine machine, Task task) {
        machine.install(new Body.Tool(task));
        machine.machines().supervisor().spare(machine.id());
    }

    /** Starts code of Ariadne itself on a machine that is down. Random faults do not target the machine. */
    public static void startTool(Machine machine, Task task) {
        machine.machines().supervisor().spare(machine.id());
        machine.replaceProgram(new Body.Tool(task));
        machine.start();
    }

    /** Starts a thread in the running process of a machine. */
    public static void startThread(Machine machine, String name, Task task) {
        MachineProcess process = Objects.requireNonNull(machine.lastProcess());
        Task reported = () -> {
            SimThread.simulate(() -> process.listener().taskBegan(RunningProcess.currentThread()));
            task.run();
        };
        ProcessControl.run(machine.machines().world(), () -> process.startTask(name, reported));
    }

    /** Completes a machine's boot, and returns the means to run its threads in frozen time. The result is null if the machine is down. */
    public static @Nullable FrozenTime frozenTime(Machine machine) {
        machine.process().finishBoot();
        return machine.process().booted() instanceof MachineProcess process ? process.threads.frozenTime : null;
    }

    /** Returns whether the current process of a server meets its readiness conditions, even if it is being stopped. */
    public static boolean meetsConditions(Machine machine) {
        Server server = Objects.requireNonNull(machine.server());
        return machine.process().booted() instanceof MachineProcess process
                && server.conditions.stream().allMatch(condition -> condition.missing(machine, process) == null);
    }

    /** Returns the time of a machine's wall clock, even if the machine is down. */
    public static long epochNanos(Machine machine) {
        return machine.machines()
                .program(machine.id())
                .epochNanosAt(machine.machines().world());
    }

    /** Makes all files of a machine durable. */
    public static void syncAll(Machine machine) {
        machine.files().syncAll();
    }

    /** Makes an additional host name resolve to a machine from now on. */
    public static void alias(Machine machine, String name) {
        machine.machines().names().alias(machine.id(), name);
    }

    /** Sets the routing of a machine's later processes. */
    public static void route(Machine machine, Routing routing) {
        machine.routing = routing;
    }

    /** Writes a binary file in the same way as {@link Machine#write}. */
    public static void write(Machine machine, String path, ByteBuffer content, boolean isExecutable) {
        machine.files().write(path, content.duplicate(), isExecutable ? 0755 : 0644);
    }

    /** Begins a graceful restart. Unlike {@link Machine#stop}, this is not reported as a fault. */
    public static void restart(Machine machine) {
        ProcessControl.run(machine.machines().world(), () -> machine.restart().begin(0));
    }

    /** Starts a machine, unless the test has already started or stopped it. */
    public static void startFirstTime(Machine machine) {
        if (machine.incarnation() == 0 && !machine.isHeldDown()) {
            machine.start();
        }
    }

    /** Returns whether the test has stopped a machine and has not started it again. */
    public static boolean isHeldDown(Machine machine) {
        return machine.isHeldDown();
    }

    /** Returns why a machine is not ready. The result is null if it is ready, is not a server, or has been stopped by the test. */
    public static @Nullable String whyNotReady(Machine machine) {
        Server server = machine.server();
        return server == null || machine.isHeldDown() ? null : server.whyNotReady();
    }

    /** Returns a sentence with the exception that has ended the main thread of a machine's latest process, if there is one. */
    public static Optional<String> mainFailure(Machine machine) {
        return Optional.ofNullable(machine.lastProcess())
                .map(process -> process.mainFailure)
                .map(exception -> "The main thread of " + machine.name() + " has ended with " + exception);
    }

    /**
     * Handles the exit of a machine's process.
     *
     * @param isAwaited whether the test is waiting for servers to become ready
     * @param hasFaults whether faults may be active
     * @return the reason to fail the run, or null
     */
    public static @Nullable String exited(Machine machine, boolean isAwaited, boolean hasFaults) {
        if (machine.restart().isPending()) {
            machine.restart().exited();
            return null;
        }
        Server server = machine.server();
        MachineProcess process = machine.lastProcess();
        return server == null || process == null ? null : server.exited(process, isAwaited, hasFaults);
    }

    /** Returns the reason to fail the run if a server's first start failed while the test was not waiting for it, or else null. */
    public static @Nullable String failedStart(Machine machine) {
        Server server = machine.server();
        return server == null ? null : server.failedStart;
    }

    /** Begins or ends a period in which a server that keeps exiting restarts less and less often. Has no effect on other machines. */
    public static void setRestartBackoff(Machine machine, boolean isOn) {
        Server server = machine.server();
        if (server != null) {
            server.setBackoff(isOn);
        }
    }

    /** Describes the servers that have kept exiting since {@link #setRestartBackoff}, each on a new line, for the end of a message. */
    public static String crashLoops(List<Machine> machines) {
        return machines.stream()
                .map(Machine::server)
                .map(server -> server == null ? "" : server.crashLoop)
                .collect(Collectors.joining());
    }

    /** Restarts a machine that is in the middle of a graceful stop which the test did not request. */
    public static void restartIfStopping(Machine machine) {
        if (machine.process().booted() instanceof MachineProcess process
                && process.wasAskedToStop()
                && !machine.restart().isPending()
                && !machine.isHeldDown()) {
            machine.killProcess();
            machine.start();
        }
    }

    /** Kills a process that has done its work. Unlike {@link Machine#kill}, this is not reported as a fault. */
    public static void discard(Machine machine) {
        machine.killProcess();
    }

    /** Rejects a call from a thread that is not on a machine, because such a call would use the real network and clock. */
    public static void checkOnMachine(String calls) {
        checkState(Guest.current() != null, "%s must be called from the client's own code.", calls);
    }

    /**
     * Prints a line to the current machine's log, and sleeps in simulated time. The agent does not rewrite Ariadne's own classes, so
     * {@code System.err} and {@code Thread.sleep} would be the real ones here.
     */
    public static void logAndSleep(String line, long millis) throws InterruptedException {
        MachineHooks.err(System.err).println(line);
        TimeUnit.MILLISECONDS.sleep(millis);
    }

    /** Returns a sentence about the state of a machine's process. */
    public static String state(Machine machine) {
        String place = CodeProgress.interruptedAt(machine);
        if (place != null) {
            return machine.name() + " is waiting at " + place + ".";
        } else if (machine.isUp()) {
            return machine.name() + " is running.";
        }
        return machine.name()
                + (machine.exitStatus().isPresent()
                        ? " is down, with exit status " + machine.exitStatus().getAsInt() + "."
                        : " has not started.");
    }

    /** Returns the files and calls that the native programs on some machines were denied, each on a new line, for the end of a message. */
    public static String denials(List<Machine> machines) {
        return machines.stream()
                .map(machine -> machine.denials.describe(machine.name()))
                .collect(Collectors.joining());
    }

    /** Returns a machine's last log lines, each on a new line, for the end of a message. */
    public static String lastLogLines(Machine machine) {
        List<String> lines = machine.lastLogLines(LOG_LINES);
        StringBuilder text = new StringBuilder(lines.isEmpty() ? "" : "\nLast log lines of " + machine.name() + ":");
        for (String line : lines) {
            text.append("\n  ").append(line, 0, Math.min(line.length(), LOG_LINE_CHARS_MAX));
        }
        return text.toString();
    }

    public static MachineListener listenerOf(Machine machine) {
        return machine.machines().listener();
    }
}
