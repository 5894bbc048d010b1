package dev.ariadne.sim.workload.checks;

import dev.ariadne.sim.check.GenericCheck;
import dev.ariadne.sim.check.Observation;
import dev.ariadne.sim.machine.Machine;
import dev.ariadne.sim.machine.RunningProcess;
import dev.ariadne.sim.machine.Services;
import dev.ariadne.sim.nemesis.Knob;
import dev.ariadne.sim.thread.SimThread;
import dev.ariadne.sim.thread.Stacks;
import dev.ariadne.sim.workload.load.Harness;
import dev.ariadne.sim.workload.load.Load;
import dev.ariadne.sim.workload.load.Reference;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Collectors;

/** Lets the system idle, and then compares the waiting threads and the {@linkplain Aftermath resources} of each process with those of the reference run. */
public final class IdleInspection {
    private static final Duration IDLE = Duration.ofSeconds(65);
    private static final Duration STUCK = Duration.ofSeconds(60);

    private static final String STUB =
            "\nThe thread belongs to a server among the test's classes. If that server is only a stub, give it a timeout, or call sim.ignoreViolation(\"only a stub\").";

    private final Harness harness;
    private final List<Load> loads;
    private final Reference reference;
    private final Aftermath aftermath;

    public IdleInspection(Harness harness, List<Load> loads, Aftermath aftermath) {
        this.aftermath = aftermath;
        this.loads = loads;
        this.harness = harness;
        reference = harness.reference();
    }

    public boolean isDue() {
        return reference.isBeingMeasured()
                || harness.alarms().isRequested(GenericCheck.STUCK_THREAD)
                || harness.alarms().isRequested(GenericCheck.LEAK)
                || harness.chooses(Knob.IDLE_INSPECTION)
                || hasSurplus();
    }

    private boolean hasSurplus() {
        if (!aftermath.hasCandidates()
                || harness.nanosLeft() < 2 * (IDLE.toNanos() + Recovery.LIMIT.toNanos())
                || !(harness.alarms().isRequested(GenericCheck.GROWTH) || harness.chooses(Knob.IDLE_AFTER_GROWTH))) {
            return false;
        }
        aftermath.listBacklogs();
        return aftermath.hasSurplus();
    }

    public void run() {
        if (reference.isBeingMeasured()) {
            aftermath.measure(); // a pool may shrink later in another run
        }
        harness.poll(IDLE, () -> false);
        aftermath.compareIdleSystem();
        // A run fails with its first alarm, so a stub must not hide the code under test.
        List<Runnable> alarmsOfStubs = new ArrayList<>();
        for (Machine machine : harness.machines()) {
            RunningProcess.of(machine)
                    .filter(process -> !process.isInfrastructure())
                    .ifPresent(process -> inspect(machine, process, alarmsOfStubs));
        }
        alarmsOfStubs.forEach(Runnable::run);
    }

    private void inspect(Machine machine, RunningProcess process, List<Runnable> alarmsOfStubs) {
        aftermath.compareFiles(machine);
        if (reference.isBeingMeasured()) {
            process.threads().forEach(thread -> reference.put(waitOf(thread), 1));
            return;
        } else if (!aftermath.hasReferenceFor(machine)) {
            return;
        }
        for (SimThread thread : process.threads()) {
            if (isSuspect(thread) && reference.get(waitOf(thread)).isEmpty()) {
                StackTraceElement[] stack = Stacks.of(thread.thread());
                String detail = machine.name() + ", thread " + thread + " has been waiting for "
                        + thread.blockedWithoutTimeout().toSeconds()
                        + " s, at a line where no thread waits without faults.";
                if (mayBeStub(machine, stack)) {
                    alarmsOfStubs.add(() -> harness.alarms()
                            .report(Observation.certain(GenericCheck.STUCK_THREAD, detail + STUB, stack, null)));
                } else {
                    harness.alarms().report(Observation.certain(GenericCheck.STUCK_THREAD, detail, stack, null));
                }
            }
        }
    }

    /** Returns whether a thread of a server runs only classes of the test and of the JDK. */
    private boolean mayBeStub(Machine machine, StackTraceElement[] stack) {
        return Services.isServer(machine)
                && loads.stream()
                        .filter(load -> !load.settings().isEmbedded())
                        .flatMap(load -> RunningProcess.of(load.machine()).stream())
                        .anyMatch(test -> test.hasAllLinesOf(stack));
    }

    private boolean isSuspect(SimThread thread) {
        if (thread.blockedWithoutTimeout().compareTo(STUCK) < 0 || !thread.awaitedTasks.areFinished()) {
            return false;
        }
        List<StackTraceElement> stack = Arrays.asList(Stacks.of(thread.thread()));
        return stack.stream().anyMatch(Stacks::isOfProgram) && !Stacks.waitsForWork(stack);
    }

    /** Names the line at which a thread waits. The name has no machine, because a fault can move a role to another server. */
    private static String waitOf(SimThread thread) {
        String place = Arrays.stream(Stacks.of(thread.thread()))
                .filter(Stacks::isOfProgram)
                .limit(2)
                .map(frame -> frame.getClassName() + ":" + frame.getLineNumber())
                .collect(Collectors.joining());
        return "wait" + Integer.toHexString(place.hashCode());
    }
}
