package dev.ariadne.scenarios.catalog;

import com.google.common.base.Throwables;
import dev.ariadne.checker.history.History;
import dev.ariadne.scenarios.oracle.Count;
import dev.ariadne.scenarios.oracle.Counts;
import dev.ariadne.scenarios.workload.Workload;
import dev.ariadne.sim.harness.Budget;
import dev.ariadne.sim.harness.Sim;
import dev.ariadne.sim.harness.Simulator;
import dev.ariadne.sim.nemesis.Branch;
import dev.ariadne.sim.nemesis.Plan;
import dev.ariadne.sim.world.Trace;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.jetbrains.annotations.ApiStatus.Internal;

/**
 * A finished run of a {@link Workload} against servers on machines.
 *
 * @param history the history of single-key operations
 */
@Internal
public record MachineRun(Sim sim, Counts counts, History history) {
    private static final Budget BUDGET = new Budget(20_000_000, 3_600_000_000_000L);

    /** Adds the servers and clients to a new simulation. */
    public interface Setup {
        /** @throws IllegalArgumentException if the plan is invalid */
        Prepared prepare(Sim sim, Counts counts) throws ReflectiveOperationException;
    }

    /** @param body advances simulated time and checks the system */
    public record Prepared(Workload workload, Runnable body) {}

    /**
     * Runs a plan. The setup or its body must schedule the plan's faults and operations.
     *
     * @param until the simulated time at which the run exceeds its budget
     * @throws IllegalArgumentException if the plan is invalid
     */
    public static MachineRun of(Plan plan, Trace trace, long until, Setup setup) {
        Counts counts = new Counts();
        List<Prepared> prepared = new ArrayList<>();
        Sim finished = Simulator.play(
                sim -> {
                    prepared.add(setup.prepare(sim, counts));
                    prepared.get(0).body.run();
                },
                Branch.ofRandomness(plan),
                new Budget(BUDGET.events(), Math.min(until, BUDGET.nanos())),
                trace);
        if (prepared.isEmpty()) {
            Throwable thrown = Objects.requireNonNull(finished.checks().where());
            Throwables.throwIfUnchecked(thrown);
            throw new IllegalStateException(thrown);
        }
        Workload workload = prepared.get(0).workload;
        counts.addTotalsOf(finished);
        counts.add(Count.OPERATIONS_DONE, workload.done());
        counts.add(Count.OPERATIONS_REFUSED, workload.refused());
        counts.add(Count.OPERATIONS_UNKNOWN, workload.unknown());
        counts.add(Count.FAULTS, plan.faults().size());
        return new MachineRun(finished, counts, workload.history());
    }
}
