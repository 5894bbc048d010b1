package dev.ariadne.sim.machine;

import dev.ariadne.sim.observe.CompletedSetup;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Queue;
import org.jspecify.annotations.Nullable;

/** Acts as the service manager of one machine. It runs the setup steps, tracks readiness, and restarts the program when it exits. */
final class Server {
    private static final long RESTART_NANOS = 1_000_000_000;

    /** The run fails if a server exits this many times while the test is waiting for it. */
    private static final int STARTS_MAX = 3;

    /** The backoff doubles the delay of a restart at most this many times. */
    private static final int DOUBLINGS_MAX = 5;

    private final Machine machine;
    private final List<Readiness> byDefault = List.of(new Readiness.Started());
    final List<Readiness> conditions = new ArrayList<>();

    /** The setup steps that have not completed. The first may be running. */
    final Queue<Body> setup = new ArrayDeque<>();

    boolean mustStayUp;

    /** Whether the current program has never been ready. */
    boolean isFirstStart = true;

    /** Receives the file changes and requests of a first start, while faults may hit it. */
    Services.@Nullable StartupListener startupListener;

    /** Whether faults may have hit the first start, in which case one failed start does not fail the run. */
    boolean mayRetryFirstStart;

    private boolean hasBeenReady;
    private int failedStarts;

    /** Describes the exit of a first start that the test was not waiting for. The next wait for the servers reports it. */
    @Nullable
    String failedStart;

    /** The incarnation in which the server's own program first runs. The setup steps use the earlier ones. */
    private int firstIncarnation = 1;

    private boolean backsOff;

    /** The number of exits since the backoff began. */
    private int exits;

    /** Describes those exits for the end of a message. It is empty if they are too few for a crash loop. */
    String crashLoop = "";

    Server(Machine machine) {
        this.machine = machine;
    }

    /** Returns why the server is not ready, or null if it is. */
    @Nullable
    String whyNotReady() {
        if (!setup.isEmpty()) {
            return "its setup step " + setup.element().command().get(0) + " has not finished";
        }
        if (!(machine.process().booted() instanceof MachineProcess process)) {
            return "its process is not running";
        }
        if (process.wasAskedToStop()
                || machine.restart().isPending()
                || process.exitStatus().isPresent()) {
            return "its process is shutting down";
        }
        List<String> missing = allConditions().stream()
                .map(condition -> condition.missing(machine, process))
                .filter(Objects::nonNull)
                .distinct()
                .toList();
        if (!missing.isEmpty()) {
            return String.join(", and ", missing);
        }
        hasBeenReady = true;
        isFirstStart = false;
        failedStarts = 0;
        return null;
    }

    private List<Readiness> allConditions() {
        return conditions.isEmpty() ? byDefault : conditions;
    }

    /**
     * Handles the exit of the machine's process.
     *
     * @param isAwaited whether the test is waiting for servers to become ready, in which case no fault is active
     * @param hasFaults whether faults may be active
     * @return the reason to fail the run, or null
     */
    @Nullable
    String exited(MachineProcess process, boolean isAwaited, boolean hasFaults) {
        int status = process.exitStatus().orElse(1);
        String exit = "exited with status " + status;
        if (process.wasAskedToStop()) {
            return null;
        } else if (!setup.isEmpty()) {
            return setupEnded(status, exit);
        } else if (!hasBeenReady && !mayRetryFirstStart && (isAwaited || (!hasFaults && endedFirstStart(process)))) {
            String reason = machine.name() + " " + exit + " before it was ready.";
            if (isAwaited) {
                return reason;
            }
            failedStart = reason + Services.lastLogLines(machine);
        }
        if (mustStayUp) {
            return machine.name() + " must stay up, but " + exit + ".";
        } else if (isAwaited && ++failedStarts >= STARTS_MAX) {
            return machine.name() + " cannot restart: it " + exit + ", " + STARTS_MAX + " times in a row.";
        }
        machine.machines().listener().restarts(machine, status, !conditions.isEmpty(), failedStart != null);
        long delay = RESTART_NANOS;
        if (backsOff && ++exits >= STARTS_MAX) {
            delay <<= Math.min(exits - STARTS_MAX, DOUBLINGS_MAX);
            crashLoop = "\n" + machine.name() + " exited " + exits + " times in that period, last with status " + status
                    + "." + Services.lastLogLines(machine);
        }
        machine.laterInThisIncarnation(delay, machine::start);
        return null;
    }

    void setBackoff(boolean isOn) {
        backsOff = isOn;
        exits = 0;
        crashLoop = "";
    }

    /** Returns whether the server's first process exited before it was ready. Readiness is polled only while the test waits for it. */
    private boolean endedFirstStart(MachineProcess process) {
        // Tests also use a server without readiness conditions to run a program to its end.
        boolean hasFinished = conditions.isEmpty() && process.exitStatus().orElse(1) == 0;
        return machine.incarnation() == firstIncarnation
                && !hasFinished
                && !allConditions().stream().allMatch(condition -> condition.mayHaveHeld(machine, process));
    }

    void startupEvent(String kind, String path, long nanos) {
        if (startupListener != null
                && isFirstStart
                && setup.isEmpty()
                && !machine.restart().isPending()) {
            // Long numbers are usually random or depend on the time, so they would differ in a shrunk run.
            String file = path.replaceAll("\\d{6,}", "*").replaceAll("[^!-~]", "?");
            startupListener.startupEvent(machine.incarnation(), path.isEmpty() ? kind : kind + ":" + file, nanos);
        }
    }

    private @Nullable String setupEnded(int status, String exit) {
        Body step = setup.element();
        if (status != 0) {
            return "The setup step " + step.command().get(0) + " of " + machine.name() + " " + exit + ".";
        }
        setup.remove();
        machine.machines().world().trace().attach(new CompletedSetup(machine.id(), machine.incarnation()));
        firstIncarnation = machine.incarnation() + 1;
        machine.files().syncAll();
        machine.laterInThisIncarnation(0, machine::start);
        return null;
    }
}
