package dev.ariadne.scenarios.run;

import com.google.common.base.Throwables;
import dev.ariadne.scenarios.catalog.Scenario;
import dev.ariadne.scenarios.cluster.Knob;
import dev.ariadne.scenarios.cluster.Knobs;
import dev.ariadne.scenarios.cluster.KvCluster;
import dev.ariadne.scenarios.oracle.Count;
import dev.ariadne.scenarios.oracle.Counts;
import dev.ariadne.scenarios.oracle.HistoryCheck;
import dev.ariadne.scenarios.oracle.Oracles;
import dev.ariadne.scenarios.oracle.Violation;
import dev.ariadne.scenarios.workload.Workload;
import dev.ariadne.sim.harness.Budget;
import dev.ariadne.sim.harness.Sim;
import dev.ariadne.sim.harness.Simulator;
import dev.ariadne.sim.nemesis.Fault;
import dev.ariadne.sim.nemesis.FaultAtlas;
import dev.ariadne.sim.nemesis.Nemesis;
import dev.ariadne.sim.nemesis.Plan;
import dev.ariadne.sim.nemesis.Plan.TimedFault;
import dev.ariadne.sim.process.Buggify;
import dev.ariadne.sim.world.Draws;
import dev.ariadne.sim.world.Trace;
import dev.ariadne.sim.world.World;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalInt;
import java.util.SortedMap;
import java.util.function.BooleanSupplier;

/**
 * One run of a plan for the key-value store. The run first checks safety while faults are injected. It then checks
 * {@link Liveness} during and after the healing of the faults, and finally checks the recorded history. The history is
 * also checked continuously, so a run ends at the event that makes it non-linearizable.
 */
final class StoreRun {
    /** A run with more events than this is treated as non-terminating. */
    private static final long STEPS_MAX = 20_000_000;

    /** How many times a run checks that a replacement cluster could be restored from the current one. */
    private static final int SUCCESSORS = 4;

    private final Sim sim;
    private final Plan plan;
    private final Knobs knobs;
    private final World world;
    private final Counts counts = new Counts();
    private final KvCluster cluster;
    private final ClusterGenerations generations;
    private final HistoryCheck historyCheck =
            new HistoryCheck(counts, what -> oracles().report("Linearizability", 0, what));
    private final Workload workload;
    private final Buggify buggify;
    private final Nemesis nemesis;

    /** The time at which the run is abandoned. */
    private final long abandonAt;

    private StoreRun(Sim sim, Plan plan, long abandonAt) {
        this.sim = sim;
        this.plan = plan;
        this.abandonAt = abandonAt;
        knobs = Knobs.fromText(plan.knobs());
        world = sim.world();
        Oracles first = new Oracles(knobs, this::diskFails, counts);
        cluster = new KvCluster(world, sim.network(), sim.supervisor(), knobs, first);
        first.watch(cluster);
        generations = new ClusterGenerations(cluster, first, this::workload);
        workload = new Workload(
                cluster,
                historyCheck.perKey(),
                historyCheck.allKeys(),
                what -> oracles().report("Reply", 0, what),
                this::canSpare,
                generations);
        buggify = knobs.get(Knob.BUGGIFY) == 1 ? Simulator.of(sim).buggify() : Buggify.off();
        cluster.supervisor().buggify(buggify);
        nemesis = sim.nemesis();
        nemesis.resolveWith(word -> word.equals(KvCluster.LEADER) ? oracles().leader() : OptionalInt.empty());
        if (knobs.get(Knob.SAFETY_ONLY) == 0) {
            nemesis.guardWith(new FaultAtlas(cluster.supervisor(), this::voterGroups));
        }
    }

    private Workload workload() {
        return workload;
    }

    /** Returns the oracles of the current cluster. */
    private Oracles oracles() {
        return generations.oracles();
    }

    /**
     * Simulates the plan, and rethrows any exception from the run. The oracles report failures of the store itself, so
     * an exception means that the plan is invalid or that the simulator has a bug.
     */
    static FinishedRun of(Plan plan, Trace trace, long until) {
        List<StoreRun> finished = new ArrayList<>();
        Sim sim = Sim.play(started -> finished.add(perform(started, plan, until)), plan, Budget.USUAL, trace);
        Throwable thrown = Simulator.of(sim).checks().where();
        if (thrown != null) {
            Throwables.throwIfUnchecked(thrown);
            throw new IllegalStateException(thrown);
        }
        return new FinishedRun(sim, finished.get(0).report(), null);
    }

    /**
     * Runs a plan in a new simulation of its seed. If the simulation replays a plan, that plan's faults are used instead.
     *
     * @param until the simulated time at which the run ends with a violation, unless it has found one
     * @throws IllegalArgumentException with the reason, if the plan is invalid
     */
    static StoreRun perform(Sim sim, Plan plan, long until) {
        StoreRun run = new StoreRun(sim, plan, until);
        run.perform();
        return run;
    }

    RunReport report() {
        return new RunReport(
                plan,
                sim.world().trace().hashText(),
                oracles().violation(),
                counts,
                situations(),
                sim.nemesis().effects(),
                workload.historyOfAllKeys());
    }

    private List<TimedFault> faults() {
        return Simulator.of(sim).plan().faults();
    }

    /** Returns the situations that the run reached, and the rare code paths that it took. */
    private SortedMap<String, Long> situations() {
        SortedMap<String, Long> all = oracles().situations();
        if (knobs.get(Knob.BUGGIFY) == 1) {
            buggify.fired().forEach((point, times) -> all.put("buggify " + point, times));
        }
        return all;
    }

    private void perform() {
        Simulator.of(sim).faults(plan.faults());
        workload.schedule(plan.operations());
        cluster.startAll();
        if (plan.scenario().equals(Scenario.OPERATORS.text())) {
            scheduleSuccessors();
        }
        until(() -> false, knobs.nanos(Knob.DURATION_MILLIS));
        counts.add(Count.DONE_UNDER_FAULTS, workload.done());
        buggify.stop(world.now());
        if (oracles().violation() == null && knobs.get(Knob.SAFETY_ONLY) == 0) {
            new Liveness(cluster, oracles(), workload, nemesis, counts, this::until).check(faults());
        }
        if (oracles().violation() == null) {
            checkHistory();
        }
        count();
        Violation violation = oracles().violation();
        if (violation != null) {
            world.trace().tellViolation(violation.at(), violation.node(), violation.oracle(), violation.what());
        }
    }

    /**
     * Schedules checks, at random times, that the cluster could be restored from a backup or after the permanent loss
     * of a majority.
     */
    private void scheduleSuccessors() {
        Draws draws = Draws.of(plan.seed(), "successors");
        for (int i = 0; i < SUCCESSORS; i++) {
            world.schedule(
                    draws.nextLong(knobs.nanos(Knob.DURATION_MILLIS)),
                    () -> oracles().checkSuccessors());
        }
    }

    /**
     * Runs until the condition holds, the deadline is reached or a violation occurs. Returns whether the condition
     * holds.
     */
    private boolean until(BooleanSupplier condition, long deadline) {
        World.Stop stop = world.runUntil(
                () -> isViolated() || condition.getAsBoolean(),
                Math.min(deadline, Math.max(abandonAt, world.now())),
                STEPS_MAX - world.steps());
        if (world.now() >= abandonAt && oracles().violation() == null) {
            oracles().report("Termination", 0, "the run was abandoned");
        } else if (stop == World.Stop.STEPS) {
            oracles().report("Termination", 0, "still running after " + STEPS_MAX + " events");
        }
        return oracles().violation() == null && condition.getAsBoolean();
    }

    /** Returns whether there is a violation, including one in the clients' history so far. */
    private boolean isViolated() {
        if (oracles().violation() == null && historyCheck.isKeyViolated()) {
            checkHistory();
        }
        if (oracles().violation() == null) {
            historyCheck.checkRanges();
        }
        return oracles().violation() != null;
    }

    private void checkHistory() {
        generations.checkAcknowledged();
        historyCheck.checkKeys(workload.history());
    }

    /** Returns whether every relevant voter group keeps a majority without the given node. */
    private boolean canSpare(int node) {
        return oracles()
                .isCore(cluster.nodes().stream()
                        .filter(other -> other != node && !cluster.isLost(other))
                        .toList());
    }

    /** Returns whether a planned disk fault may have stopped the node by now. */
    private boolean diskFails(int node) {
        return faults().stream().anyMatch(timed -> timed.at() <= world.now() && stops(timed.fault()) == node);
    }

    /** Returns the node that this fault may cause to stop, or zero. */
    private static int stops(Fault fault) {
        if (fault instanceof Fault.FailDisk f) {
            return f.node();
        } else if (fault instanceof Fault.ShortTransfers f) {
            return f.node();
        } else if (fault instanceof Fault.FillDisk f) {
            return f.node();
        } else if (fault instanceof Fault.BitRot f) {
            return f.node();
        } else if (fault instanceof Fault.MisdirectedWrite f) {
            return f.node();
        } else if (fault instanceof Fault.MisdirectedReads f) {
            return f.node();
        } else if (fault instanceof Fault.Wipe f) {
            return f.node();
        }
        return 0;
    }

    /**
     * Returns the groups of nodes in each of which a majority must stay free of corruption. Once the operator has
     * replaced a machine, each node is a group of its own, so that no disk may be corrupted.
     */
    private List<List<Integer>> voterGroups() {
        return counts.get(Count.MACHINES_REPLACED) == 0
                ? oracles().voterGroups()
                : cluster.nodes().stream().map(List::of).toList();
    }

    private void count() {
        counts.add(Count.OPERATIONS_DONE, workload.done());
        counts.add(Count.OPERATIONS_REFUSED, workload.refused());
        counts.add(Count.OPERATIONS_UNKNOWN, workload.unknown());
        counts.add(Count.SESSIONS_EXPIRED, cluster.sessionsExpired());
        counts.add(Count.FAULTS, faults().size());
        counts.add(Count.MESSAGES_DUPLICATED, cluster.network().counters().duplicated());
        counts.add(Count.MESSAGES_DAMAGED, cluster.damaged());
        counts.add(Count.MESSAGES_OF_STRANGERS, cluster.strangers());
        counts.add(Count.TIMER_TICKS, cluster.supervisor().timersRung());
        counts.addTotalsOf(sim);
    }
}
