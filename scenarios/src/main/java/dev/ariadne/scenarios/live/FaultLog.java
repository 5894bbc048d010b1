package dev.ariadne.scenarios.live;

import dev.ariadne.scenarios.cluster.Knob;
import dev.ariadne.scenarios.cluster.Knobs;
import dev.ariadne.scenarios.workload.OperationMix;
import dev.ariadne.sim.nemesis.Fault;
import dev.ariadne.sim.nemesis.Plan;
import dev.ariadne.sim.nemesis.Plan.TimedFault;
import dev.ariadne.sim.nemesis.Plan.TimedOperation;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.LongFunction;
import java.util.stream.IntStream;

/**
 * Records the faults in a real cluster with their times, so that a simulation can replay them. Thread-safe.
 *
 * <p>Client operations are not recorded, and the plan contains generated ones instead. A real client's operations
 * depend on earlier responses, which the simulation would have to reproduce at the same times.
 */
final class FaultLog {
    /**
     * The mean pause between the operations of a simulated client. It is similar to that of the built-in scenarios, and
     * suits long runs.
     */
    private static final long MEAN_PAUSE_NANOS = 100_000_000;

    private static final int CLIENTS = 4;

    private static final long NANOS_PER_MILLI = 1_000_000;

    /** The time that a simulation gets for each change of {@link #resume}. It covers an election. */
    private static final long RESUMING_STEP_NANOS = 4_000_000_000L;

    /** A fault that has started and not yet ended. */
    private record Open(long at, LongFunction<Fault> fault) {}

    private long origin = System.nanoTime();
    private final Map<String, Open> open = new LinkedHashMap<>();
    private final List<TimedFault> faults = new ArrayList<>();
    private final List<TimedOperation> changes = new ArrayList<>();

    private long now() {
        return System.nanoTime() - origin;
    }

    /**
     * Records the members of a cluster that has run before. A simulation starts with the founders, so the plan first
     * changes the membership, and all later times move by the duration of those changes. Call this before any other method.
     */
    synchronized void resume(int founders, List<Integer> members) {
        List<String> steps = new ArrayList<>();
        members.stream().filter(id -> id > founders).forEach(id -> steps.addAll(List.of("l" + id, "v" + id)));
        IntStream.rangeClosed(1, founders).filter(id -> !members.contains(id)).forEach(id -> steps.add("r" + id));
        for (String step : steps) {
            origin -= RESUMING_STEP_NANOS;
            change("change auto " + step);
        }
        origin -= steps.isEmpty() ? 0 : RESUMING_STEP_NANOS;
    }

    /**
     * Records the start of a fault.
     *
     * @param name identifies the fault in the call to {@link #end}
     * @param fault creates the equivalent simulated fault from its duration in nanoseconds
     */
    synchronized void begin(String name, LongFunction<Fault> fault) {
        open.putIfAbsent(name, new Open(now(), fault));
    }

    /** Records the end of the named fault, if it is active. */
    synchronized void end(String name) {
        Open begun = open.remove(name);
        if (begun != null) {
            add(begun);
        }
    }

    private void add(Open begun) {
        faults.add(new TimedFault(begun.at(), begun.fault().apply(now() - begun.at())));
    }

    /** Records an operator action, given as a plan line without the leading word {@code operator}. */
    synchronized void change(String line) {
        changes.add(new TimedOperation(now(), "operator " + line));
    }

    /** Returns everything recorded so far as a plan, with settings similar to those of real nodes. */
    synchronized Plan plan(long seed, int nodes) {
        List<TimedFault> all = new ArrayList<>(faults);
        open.values()
                .forEach(begun ->
                        all.add(new TimedFault(begun.at(), begun.fault().apply(now() - begun.at()))));
        all.sort(Comparator.comparingLong(TimedFault::at));
        Knobs knobs = Knobs.USUAL
                .with(Knob.NODES, nodes)
                .with(Knob.SPARES, changes.isEmpty() ? 0 : ClusterFile.SPARES)
                .with(Knob.CLIENTS, CLIENTS)
                .with(Knob.DURATION_MILLIS, 1 + now() / NANOS_PER_MILLI)
                .with(Knob.TICK_MILLIS, 100)
                .with(Knob.HEARTBEAT_TICKS, 1);
        List<TimedOperation> operations = new ArrayList<>(OperationMix.draw(seed, CLIENTS, now(), MEAN_PAUSE_NANOS));
        operations.addAll(changes);
        operations.sort(Comparator.comparingLong(TimedOperation::at));
        return new Plan("live", seed, knobs.toText(), all, operations);
    }
}
