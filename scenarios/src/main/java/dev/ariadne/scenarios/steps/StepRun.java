package dev.ariadne.scenarios.steps;

import static com.google.common.base.Preconditions.checkArgument;

import com.google.common.base.Throwables;
import dev.ariadne.checker.history.History;
import dev.ariadne.checker.history.Outcome;
import dev.ariadne.scenarios.oracle.Count;
import dev.ariadne.scenarios.oracle.Counts;
import dev.ariadne.scenarios.oracle.Violation;
import dev.ariadne.sim.harness.Budget;
import dev.ariadne.sim.harness.Sim;
import dev.ariadne.sim.harness.Simulator;
import dev.ariadne.sim.nemesis.Plan;
import dev.ariadne.sim.nemesis.Plan.TimedOperation;
import dev.ariadne.sim.world.Trace;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** One run of a plan under the step scheduler: the plan's moves, then any random moves, and then the final checks. */
public final class StepRun {

    private static final long SECOND = 1_000_000_000;

    /** A move that finds the cluster idle leaves room for at least this many further steps, which a shrunk plan may need. */
    private static final int SPARE_STEPS = 200;

    private final Sim sim;
    private final Plan plan;
    private final Counts counts = new Counts();
    private final StepCluster cluster;
    private final MoveExecutor executor;

    /** The moves of the plan, followed by the random moves so far. */
    private final List<TimedOperation> lines;

    /** The time of the latest move in the plan. */
    private long moveTime;

    private StepRun(Sim sim, Plan plan) {
        checkArgument(
                plan.faults().isEmpty(),
                "the scenario %s has no 'fault' lines, because its faults are moves",
                plan.scenario());
        this.sim = sim;
        this.plan = plan;
        lines = new ArrayList<>(plan.operations());
        boolean isStore = StepScenario.named(plan.scenario()) == StepScenario.STORE;
        cluster = new StepCluster(
                sim, StepSettings.of(plan.knobs()), counts, isStore ? StoreService::new : ReplicaCalls::new);
        executor = new MoveExecutor(cluster);
    }

    /**
     * Runs a plan to its end or to its first violation.
     *
     * @throws IllegalArgumentException with the reason, if the plan is invalid
     */
    public static StepRun of(Plan plan, Trace trace) {
        List<StepRun> finished = new ArrayList<>();
        Sim sim = Sim.play(started -> finished.add(new StepRun(started, plan).perform()), plan, Budget.USUAL, trace);
        Throwable thrown = Simulator.of(sim).checks().where();
        if (thrown != null) {
            Throwables.throwIfUnchecked(thrown);
            throw new IllegalStateException(thrown);
        }
        return finished.get(0);
    }

    private StepRun perform() {
        replay();
        if (cluster.settings().randomSteps() > 0) {
            attack();
        }
        counts.add(Count.DONE_UNDER_FAULTS, operations(Outcome.OK));
        if (!cluster.hasFailed()) {
            executor.finish();
        }
        if (!cluster.hasFailed()) {
            cluster.service().checkHistory();
        }
        count();
        Violation violation = violation();
        if (violation != null) {
            sim.world().trace().tellViolation(violation.at(), violation.node(), violation.oracle(), violation.what());
        }
        return this;
    }

    private void replay() {
        List<Move> moves =
                lines.stream().map(line -> executor.parse(line.operation())).toList();
        for (int i = 0; i < moves.size() && !cluster.hasFailed(); i++) {
            TimedOperation line = lines.get(i);
            long steps = (line.at() - moveTime) / StepCluster.STEP_NANOS;
            for (long step = 0; step < steps && !cluster.hasFailed() && !cluster.isIdle(); step++) {
                cluster.step(true);
            }
            if (!cluster.hasFailed()) {
                moveTime = line.at();
                executor.perform(line.at(), moves.get(i), line.operation());
            }
        }
    }

    /** Performs random moves, and records each at the time that makes {@link #replay} take the same steps before it. */
    private void attack() {
        Adversary adversary = new Adversary(cluster);
        long steps = 0;
        while (!cluster.hasFailed() && !adversary.isDone()) {
            Move move = adversary.next();
            if (move != null) {
                long at = cluster.isIdle()
                        ? ((sim.world().now() + SPARE_STEPS * StepCluster.STEP_NANOS) / SECOND + 1) * SECOND
                        : moveTime + steps * StepCluster.STEP_NANOS;
                String line = move.toString();
                lines.add(new TimedOperation(at, line));
                moveTime = at;
                executor.perform(at, move, line);
                steps = 0;
            } else if (!cluster.isIdle()) {
                cluster.step(true);
                steps++;
            }
        }
    }

    private void count() {
        counts.add(Count.OPERATIONS_DONE, operations(Outcome.OK));
        counts.add(Count.OPERATIONS_REFUSED, operations(Outcome.FAIL));
        counts.add(Count.OPERATIONS_UNKNOWN, operations(Outcome.UNKNOWN));
        for (int node : cluster.nodes()) {
            counts.add(Count.DISK_COMPLETIONS, cluster.disk(node).completions());
            counts.add(Count.WRITES_LOST_BY_POWER, cluster.disk(node).lostByPower());
        }
        counts.add(Count.EVENTS, sim.world().steps() + lines.size());
        counts.add(Count.SIMULATED_MILLIS, sim.world().now() / 1_000_000);
    }

    private long operations(Outcome outcome) {
        return history().operations().stream()
                .filter(operation -> operation.outcome() == outcome)
                .count();
    }

    public Sim sim() {
        return sim;
    }

    /** Returns a plan that lists all moves of this run, and repeats it with the same hash. */
    public Plan recordedPlan() {
        SortedMap<String, String> knobs = new TreeMap<>(plan.knobs());
        knobs.remove(StepSettings.RANDOM_STEPS);
        return plan.withKnobs(knobs).withOperations(lines);
    }

    /** Returns the first violation, or null. */
    public @Nullable Violation violation() {
        return cluster.oracles().violation();
    }

    public Counts counts() {
        return counts;
    }

    /** Returns how often the run reached each situation. */
    public SortedMap<String, Long> situations() {
        return cluster.oracles().situations();
    }

    public History history() {
        return cluster.service().history();
    }
}
