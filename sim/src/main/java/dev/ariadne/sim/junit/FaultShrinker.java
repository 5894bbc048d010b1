package dev.ariadne.sim.junit;

import dev.ariadne.sim.harness.SeedFailure;
import dev.ariadne.sim.harness.Sim;
import dev.ariadne.sim.nemesis.Plan;
import dev.ariadne.sim.nemesis.Plan.TimedFault;
import dev.ariadne.sim.nemesis.Shrinker;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.TreeMap;

/** Removes faults from a failing run for as long as the run still fails in the same way. */
final class FaultShrinker {
    private static final int TRIALS_MAX = 1_500;
    private static final int ALONE_MAX = 4;

    private final SeedRunner runner;
    private final Duration limit;
    private final long begunNanos = System.nanoTime();
    private final long begunCpuNanos = cpuNanos();
    private RunResult smallest;
    private int trials;
    private boolean isMinimal = true;

    /**
     * The result of shrinking.
     *
     * @param run the failing run with the fewest faults, which is the original run if no fault could be removed
     * @param isMinimal whether every remaining fault is needed; false if shrinking ran out of time
     */
    record Shrunk(RunResult run, boolean isMinimal) {}

    private FaultShrinker(SeedRunner runner, RunResult failed, Duration limit) {
        this.runner = runner;
        this.limit = limit;
        smallest = failed;
    }

    /** @param limit the time after which no further trial starts */
    static Shrunk shrink(SeedRunner runner, RunResult failed, Duration limit) {
        Plan whole = Objects.requireNonNull(failed.sim()).plan();
        List<TimedFault> begun = begun(whole, Objects.requireNonNull(failed.failure()));
        // Knobs stay as they are, since a missing knob is only generated again.
        Plan start = new Plan(whole.scenario(), whole.seed(), new TreeMap<>(), begun, List.of());
        FaultShrinker shrinker = new FaultShrinker(runner, failed, limit);
        Plan rest = Shrinker.shrink(
                start,
                plan -> plan.equals(start) || shrinker.fails(whole.withFaults(plan.faults())),
                Integer.MAX_VALUE);
        boolean isMinimal = shrinker.isMinimal;
        shrinker.tryAlone(whole, rest.faults());
        if (shrinker.smallest.equals(failed) && begun.size() > 1) {
            shrinker.fails(
                    whole.withFaults(begun)); // as a plan, the run tells the analysis of causes that its faults matter
        }
        return new Shrunk(shrinker.smallest, isMinimal);
    }

    /**
     * Tries each of the last faults alone, at the times of the first ones. Early faults are often needed only because they delay the clients
     * until the fault that matters.
     */
    private void tryAlone(Plan whole, List<TimedFault> faults) {
        for (int last = faults.size() - 1; last >= Math.max(1, faults.size() - ALONE_MAX); last--) {
            for (int first = 0; first < Math.min(last, ALONE_MAX); first++) {
                TimedFault moved =
                        new TimedFault(faults.get(first).at(), faults.get(last).fault());
                if (fails(whole.withFaults(List.of(moved)))) {
                    return;
                }
            }
        }
    }

    /** Returns the faults that began before the failure. */
    static List<TimedFault> begun(Plan plan, SeedFailure failure) {
        return plan.faults().stream()
                .filter(fault -> fault.at() <= failure.violation().at())
                .toList();
    }

    private boolean fails(Plan plan) {
        if (++trials > TRIALS_MAX || elapsedNanos() > limit.toNanos()) {
            isMinimal = false;
            return false;
        }
        RunResult trial = runner.run(plan.seed(), plan);
        Sim sim = trial.sim();
        // A test that injects its own plan and reports it with Sim.planned ignores the given one.
        boolean fails = sim != null
                && Objects.equals(trial.kind(), smallest.kind())
                && plan.faults().containsAll(sim.plan().faults());
        smallest = fails ? trial : smallest;
        return fails;
    }

    /** Leaves out the time in which other programs had the processors, so that a busy computer shrinks as far as an idle one. */
    private long elapsedNanos() {
        return Math.min(System.nanoTime() - begunNanos, cpuNanos() - begunCpuNanos);
    }

    private static long cpuNanos() {
        return ProcessHandle.current()
                .info()
                .totalCpuDuration()
                .map(Duration::toNanos)
                .orElseGet(System::nanoTime);
    }
}
