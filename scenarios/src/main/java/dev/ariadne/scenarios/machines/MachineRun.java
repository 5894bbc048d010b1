package dev.ariadne.scenarios.machines;

import com.google.common.base.Throwables;
import dev.ariadne.checker.history.History;
import dev.ariadne.scenarios.oracle.Count;
import dev.ariadne.scenarios.oracle.Counts;
import dev.ariadne.sim.harness.Budget;
import dev.ariadne.sim.harness.Sim;
import dev.ariadne.sim.harness.Simulator;
import dev.ariadne.sim.nemesis.Plan;
import dev.ariadne.sim.nemesis.RunSpec;
import dev.ariadne.sim.world.Trace;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;

/**
 * A finished run of clients against servers on machines.
 *
 * @param history the history of single-key operations
 */
public record MachineRun(Sim sim, Counts counts, History history) {
    private static final long EVENTS_MAX = 20_000_000;
    private static final long NANOS_MAX = 3_600_000_000_000L;

    /** Adds the servers and clients to a new simulation. */
    public interface Setup {
        /** @throws IllegalArgumentException if the plan is invalid */
        Phases prepare(Sim sim, Counts counts) throws ReflectiveOperationException;
    }

    /** The numbers of the clients' operations so far, by outcome. */
    public record Operations(long done, long refused, long unknown) {}

    /** The part of a run that depends on the tested system. The run calls the first four methods in their order. */
    public interface Phases {
        /** Advances simulated time until the plan's faults and operations have been performed. */
        void runPlan();

        /** Ends the faults, and waits until the servers work again. */
        void recover();

        /** Requires that the servers agree, and reads the keys back, so that the history shows a lost write. */
        void checkState() throws ReflectiveOperationException;

        void checkHistory();

        Operations operations();

        History history();
    }

    /**
     * Runs a plan. The setup or its first phase must schedule the plan's faults and operations.
     *
     * @param until the simulated time at which the run exceeds its budget
     * @throws IllegalArgumentException if the plan is invalid
     */
    public static MachineRun of(Plan plan, Trace trace, long until, Setup setup) {
        return of(plan, trace, until, EVENTS_MAX, setup);
    }

    /** Runs a plan with a limit on the number of events. */
    public static MachineRun of(Plan plan, Trace trace, long until, long eventsMax, Setup setup) {
        Counts counts = new Counts();
        List<Phases> prepared = new ArrayList<>();
        Sim finished = Simulator.play(
                sim -> {
                    Phases phases = setup.prepare(sim, counts);
                    prepared.add(phases);
                    phases.runPlan();
                    counts.add(Count.DONE_UNDER_FAULTS, phases.operations().done);
                    phases.recover();
                    phases.checkState();
                    phases.checkHistory();
                },
                RunSpec.ofRandomness(plan),
                new Budget(eventsMax, Math.min(until, NANOS_MAX)),
                trace);
        if (prepared.isEmpty()) {
            Throwable thrown =
                    Objects.requireNonNull(Simulator.of(finished).checks().where());
            Throwables.throwIfUnchecked(thrown);
            throw new IllegalStateException(thrown);
        }
        Operations operations = prepared.get(0).operations();
        counts.addTotalsOf(finished);
        finished.supervisor().processes().forEach(process -> counts.add(Count.STARTS, process.incarnations()));
        counts.add(Count.OPERATIONS_DONE, operations.done);
        counts.add(Count.OPERATIONS_REFUSED, operations.refused);
        counts.add(Count.OPERATIONS_UNKNOWN, operations.unknown);
        counts.add(Count.FAULTS, plan.faults().size());
        return new MachineRun(finished, counts, prepared.get(0).history());
    }
}
