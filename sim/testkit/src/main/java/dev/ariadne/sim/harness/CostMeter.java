package dev.ariadne.sim.harness;

import dev.ariadne.sim.machine.Machine;
import dev.ariadne.sim.machine.RunningProcess;
import dev.ariadne.sim.machine.Services;
import dev.ariadne.sim.nemesis.Costs;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/** Measures the {@link Costs} of a run. */
final class CostMeter {
    private static final double NANOS_PER_SECOND = 1e9;

    /** An event switches threads or calls a native server, and takes about as long as this many passes. A boot has too few events for them to matter. */
    private static final int EVENT_COST = 150;

    /** The code of a boot has few switch points. The number of classes that it initializes measures that code better. */
    private static final int INITIALIZER_COST = 1_000;

    private final Sim sim;
    private final Map<Integer, Long> boots = new TreeMap<>();
    private final Set<Integer> infrastructure = new TreeSet<>();

    /** The work that each start of a machine is said to add, by the machine's ID. */
    private final Map<Integer, Long> declared = new TreeMap<>();

    /** The totals of the fault windows. */
    private long work;

    private long nanos;
    private long operations;

    CostMeter(Sim sim) {
        this.sim = sim;
    }

    void declare(Machine machine, long costOfStart) {
        declared.put(machine.id(), costOfStart);
    }

    private long declaredSoFar(Machine machine) {
        return declared.getOrDefault(machine.id(), 0L) * Services.incarnation(machine);
    }

    /** Must be called when the servers are ready. */
    void booted(List<Machine> servers) {
        bootsOf(servers).forEach(boots::putIfAbsent);
        servers.stream()
                .filter(server -> RunningProcess.of(server)
                        .filter(RunningProcess::isInfrastructure)
                        .isPresent())
                .forEach(server -> infrastructure.add(server.id()));
    }

    private Map<Integer, Long> bootsOf(List<Machine> servers) {
        Map<Integer, Long> costs = new TreeMap<>();
        for (Machine server : servers) {
            long total = sim.simulator.schedule.passesOf(server.id())
                    + declaredSoFar(server)
                    + INITIALIZER_COST * sim.simulator.schedule.initializersOf(server.id());
            costs.put(server.id(), total / Math.max(1, Services.incarnation(server)));
        }
        return costs;
    }

    void measureWindow(Runnable window) {
        long workBefore = workSoFar();
        long start = sim.world().now();
        long operationsBefore = operationsSoFar();
        window.run();
        work += workSoFar() - workBefore;
        nanos += sim.world().now() - start;
        operations += operationsSoFar() - operationsBefore;
    }

    /** Returns the cost of the whole run so far. */
    long total() {
        return workSoFar()
                + sim.simulator.added.stream()
                        .mapToLong(machine -> INITIALIZER_COST * sim.simulator.schedule.initializersOf(machine.id()))
                        .sum();
    }

    private long workSoFar() {
        return sim.simulator.schedule.passes()
                + EVENT_COST * sim.world().steps()
                + sim.simulator.added.stream().mapToLong(this::declaredSoFar).sum();
    }

    private long operationsSoFar() {
        OperationCounts counts = sim.simulator.operationCounts();
        // An attempt can contain a recorded operation.
        return Math.max(counts.completed() + counts.failed(), counts.recorded().invoked());
    }

    Costs costs() {
        // A run that has failed during its boot is as costly as the part of the boot that it has had.
        return new Costs(
                boots.isEmpty() ? bootsOf(sim.simulator.participants.servers()) : new TreeMap<>(boots),
                operations == 0 ? 0 : work / operations,
                (long) (work * NANOS_PER_SECOND / Math.max(1, nanos)),
                sim.simulator.participants.workloads.hasLightLoad(),
                new TreeSet<>(infrastructure));
    }
}
