package dev.ariadne.sim.engine.search.source;

import com.google.common.collect.HashMultiset;
import com.google.common.collect.Multiset;
import dev.ariadne.sim.check.RaceCheck;
import dev.ariadne.sim.engine.run.RunResult;
import dev.ariadne.sim.engine.run.RunResult.Ended;
import dev.ariadne.sim.engine.run.RunSource;
import dev.ariadne.sim.engine.search.source.VariedRuns.Share;
import dev.ariadne.sim.harness.Simulator;
import dev.ariadne.sim.nemesis.Branch;
import dev.ariadne.sim.nemesis.RunSpec;
import java.util.ArrayDeque;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.TreeMap;

/**
 * The stage between the {@link Scheduler} and the runner. It adds the variations and the race detector to the runs of any source.
 * A source recognizes a result by the run that it has proposed, so the scheduler never sees those additions.
 */
public final class RunModifier implements RunSource {
    /**
     * @param varied how many runs have variations
     * @param detectsRaces whether some runs get the race detector
     */
    public record Settings(Share varied, boolean detectsRaces) {}

    private final Scheduler scheduler;

    private final Settings settings;
    private final Queue<Scheduler.Turn> running = new ArrayDeque<>();
    private final Multiset<Class<?>> runsOfBranch = HashMultiset.create();

    /** Whether each seed of the sweep is varied. The sweep uses a seed again to repeat its run exactly. */
    private final Map<Long, Boolean> sweptSeeds = new TreeMap<>();

    private boolean hasMachines;
    private int sweepRuns;
    private int randomRuns;
    private int denseRuns;

    public RunModifier(Scheduler scheduler, Settings settings) {
        this.scheduler = scheduler;

        this.settings = settings;
    }

    @Override
    public Optional<RunSpec> next() {
        Scheduler.Turn turn = scheduler.next(running.size()).orElse(null);
        if (turn == null) {
            return Optional.empty();
        }
        RunSpec run = turn.run();
        if (!turn.isLeading()) {
            run = isDueForVariations(run) ? run.varied() : run;
            run = isDueForRaceDetector(run) ? run.withRaceDetector() : run;
        }

        running.add(turn);
        return Optional.of(run);
    }

    /** The runs that record the steps for the sweep stay regular. */
    private boolean isDueForVariations(RunSpec run) {
        if (settings.varied == Share.NONE || !hasMachines) {
            return false;
        } else if (run.isDense()) {
            return denseRuns++ % 3 == 1; // the styles of dense runs have the periods 2 and 4
        } else if (settings.varied != Share.HALF) {
            return false;
        } else if (run.isSwept()) {
            return sweptSeeds.computeIfAbsent(run.seed(), seed -> run.script().size() > 0 && sweepRuns++ % 2 == 0);
        }
        // Only random runs generate the faults that a variation adds, and the leading ones are regular.
        return run.branch() instanceof Branch.Fresh && randomRuns++ % 4 != 3;
    }

    /** Selects some runs of the sweep and some runs without faults. The runner samples the random seeds. */
    private boolean isDueForRaceDetector(RunSpec run) {
        boolean isDue = runsOfBranch.add(run.branch().getClass(), 1) % RaceCheck.ONE_IN == 0 || run.searchesDataRaces();
        return settings.detectsRaces && isDue && (run.isSwept() || run.branch() instanceof Branch.Calm);
    }

    /** Returns the source of the run whose result is the next one. */
    public Scheduler.Source sourceOfOldestRun() {
        return running.element().source();
    }

    @Override
    public void ended(RunSpec modified, RunResult run) {
        hasMachines |= run instanceof Ended ended && Simulator.of(ended.sim()).hasMachines();
        scheduler.ended(running.remove(), run);
    }
}
