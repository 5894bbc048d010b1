package dev.ariadne.sim.engine.search.source;

import dev.ariadne.sim.engine.run.RunResult;
import dev.ariadne.sim.engine.run.RunResult.Ended;
import dev.ariadne.sim.engine.run.RunResult.Skipped;
import dev.ariadne.sim.engine.search.Survey;
import dev.ariadne.sim.engine.search.Sweep;
import dev.ariadne.sim.harness.Sim;
import dev.ariadne.sim.harness.Simulator;
import dev.ariadne.sim.nemesis.RunSpec;
import java.util.Optional;
import java.util.function.Predicate;

/** Proposes the runs of a {@link Sweep}, once a run has shown that the test has machines and requests faults. */
public final class SweepRuns implements Scheduler.Source {
    /** {@code .ci/measure/search-speed} measures the effect of this weight. */
    private static final int FIRST_ROUND_WEIGHT = 3;

    /** The other sources keep the full load, so they could take most of a job before a sweep with a light load has completed its first stage. */
    private static final int LIGHT_FIRST_STAGE_WEIGHT = 12;

    /** A sweep that begins early has this weight for its first runs. Up to two of them record the steps, and the next one injects faults. */
    private static final int EARLY_WEIGHT = 1_000;

    private static final int EARLY_RUNS = 3;

    private final SeedSupply seeds;
    private final Sweep sweep;
    private final Predicate<RunResult> isAccepted;
    private final boolean beginsEarly;
    private int proposedRuns;
    private volatile boolean lacksTrials;
    private boolean hasResult;
    private boolean isLight;
    private boolean hasWindows;
    private boolean hasMachines;

    public SweepRuns(SeedSupply seeds, Sweep sweep, Predicate<RunResult> isAccepted, boolean beginsEarly) {
        this.beginsEarly = beginsEarly;
        this.seeds = seeds;
        this.sweep = sweep;
        this.isAccepted = isAccepted;
    }

    /** Returns whether a sweep could aim faults in a run. It cannot see the steps of {@code Host} programs. */
    public static boolean suits(Sim sim) {
        return Simulator.of(sim).hasMachines()
                && sim.nemesis().history().windows().stream()
                        .anyMatch(window -> !window.space().kinds().isEmpty());
    }

    @Override
    public double weight() {
        if (sweep.hasTriedAll()) {
            return 1;
        } else if (isUrgent() && proposedRuns < EARLY_RUNS) {
            return EARLY_WEIGHT;
        }
        return isLight && sweep.isInFirstStage() ? LIGHT_FIRST_STAGE_WEIGHT : FIRST_ROUND_WEIGHT;
    }

    @Override
    public boolean learns() {
        return !hasResult || hasMachines;
    }

    @Override
    public boolean keepsTurn() {
        return sweep.awaitsFirstSteps();
    }

    @Override
    public Optional<RunSpec> next() {
        Optional<RunSpec> run = hasWindows && seeds.hasNext() ? sweep.next(seeds.peek()) : Optional.empty();
        if (run.isPresent()) {
            seeds.take();
            proposedRuns++;
        }
        return run;
    }

    @Override
    public void ended(RunSpec spec, RunResult run) {
        hasResult |= !(run instanceof Skipped);
        if (run instanceof Ended ended
                && (hasMachines || Simulator.of(ended.sim()).hasMachines())) {
            hasMachines = true;
            isLight |= RunSpec.replaying(run.plan()).load() == RunSpec.Load.LIGHT;
            hasWindows |= suits(ended.sim());
            Survey survey = ended.survey(run.hasPassed() || run.hasReturned() || isAccepted.test(run));
            sweep.ended(spec, run instanceof Skipped ? survey.skipped() : survey);
            lacksTrials = awaitsFirstTrials();
        }
    }

    /** Returns whether the test suits a sweep that has not yet advanced in this job. */
    public boolean awaitsFirstTrials() {
        return hasWindows && sweep.awaitsFirstTrials();
    }

    /** Returns whether other work should wait until the sweep has advanced. Any thread may call this method. */
    public boolean isUrgent() {
        return beginsEarly && lacksTrials;
    }

    /** Returns the result of {@link #awaitsFirstTrials} after the latest run. Any thread may call this method. */
    public boolean lacksTrials() {
        return lacksTrials;
    }

    /** Returns whether the sweep has faults left that it has never tried. */
    public boolean isExploring() {
        return hasWindows && !sweep.hasTriedAll();
    }

    /** Returns the sweep with its coverage, or nothing if no run had machines. */
    public Optional<Sweep> sweep() {
        return hasMachines ? Optional.of(sweep) : Optional.empty();
    }
}
