package dev.ariadne.sim.batch;

import dev.ariadne.sim.cause.Section;
import dev.ariadne.sim.harness.Sim;
import dev.ariadne.sim.harness.Simulator;
import dev.ariadne.sim.nemesis.Branch;
import dev.ariadne.sim.option.SimOption;
import dev.ariadne.sim.run.RunResult;
import dev.ariadne.sim.run.RunResult.Ended;
import dev.ariadne.sim.run.Runner;
import dev.ariadne.sim.run.Search;
import dev.ariadne.sim.run.Strategy;
import dev.ariadne.sim.schedule.DenseSchedule;
import dev.ariadne.sim.schedule.DenseStyle;
import dev.ariadne.sim.schedule.Schedule;
import dev.ariadne.sim.search.strategy.SweepingStrategy;
import dev.ariadne.sim.settings.Options;
import dev.ariadne.sim.text.Quantities;
import dev.ariadne.sim.world.Trace;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.BiPredicate;
import java.util.function.BooleanSupplier;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;

/**
 * Performs dense runs between the generations of a sweep. They do not replace seeds, so every seed keeps its run. They have a search of their own, so
 * one that hangs does not end the batch of a test that is not strict.
 */
final class DenseRuns implements Strategy {
    /** A test with faults needs most of its time for them. A test without faults gets one dense run for each seed. */
    private static final int SEEDS_PER_RUN_WITH_FAULTS = 2;

    /** Every second run has stalls, and one in this many runs searches for data races, beginning with the third. */
    private static final int DATA_RACES_ONE_IN = 4;

    private final SweepingStrategy sweep;
    private final Runner runner;
    private final Options options;
    private final List<Long> seeds;
    private final BiPredicate<Branch, RunResult> listener;
    private final UnaryOperator<Search> configuration;
    private final BooleanSupplier hasTimeForDataRaces;

    /** The knobs that name the findings of the dense runs. The seeds do not get them, so that they still replay without a plan. */
    private final Map<String, String> findings = new TreeMap<>();

    private int runs;

    /** The runs of a costly test's first stage. They earn no dense runs, which would otherwise all be due at its end. */
    private long uncounted;

    private boolean isAllowed = true;
    private boolean hasWorkload;
    private boolean hasFaults;
    private boolean isOver;

    /** @param listener receives each dense run, and returns false to end the batch */
    DenseRuns(
            SweepingStrategy sweep,
            Runner runner,
            Options options,
            List<Long> seeds,
            BiPredicate<Branch, RunResult> listener,
            UnaryOperator<Search> configuration,
            BooleanSupplier hasTimeForDataRaces) {
        this.configuration = configuration;
        this.hasTimeForDataRaces = hasTimeForDataRaces;
        this.sweep = sweep;
        this.runner = runner;
        this.options = options;
        this.seeds = seeds;
        this.listener = listener;
    }

    @Override
    public List<Branch> nextGeneration(long finished) {
        long counted = finished - uncounted;
        long due = Math.min(seeds.size(), hasFaults ? (counted + 1) / SEEDS_PER_RUN_WITH_FAULTS : counted);
        if (hasWorkload && isAllowed && runs < due && !sweep.hasPrecedence()) {
            findings.putAll(sweep.findings());
            List<Branch> generation =
                    IntStream.range(runs, (int) due).mapToObj(this::branch).toList();
            runs += generation.size();
            configuration
                    .apply(new Search(runner, Strategy.of(generation), runner.hang, this::denseRunEnded))
                    .run(options.threads(), () -> new Trace().withTimeouts(), planned -> {});
        }
        return isOver ? List.of() : sweep.nextGeneration(finished);
    }

    private Branch branch(int index) {
        Branch run = Branch.dense(seeds.get(index), index % 2 == 0 ? DenseStyle.HOLDS : DenseStyle.STALLS)
                .withKnobs(findings);
        boolean searchesDataRaces = index % DATA_RACES_ONE_IN == 2
                && hasTimeForDataRaces.getAsBoolean()
                && options.get(SimOption.DATA_RACES).isEmpty();
        return searchesDataRaces ? run.withKnobs(Map.of(Schedule.DATA_RACES_KNOB, "true")) : run;
    }

    private boolean denseRunEnded(Branch branch, RunResult run) {
        if (run instanceof Ended ended) {
            Simulator.of(ended.sim()).alarms().newFinding().ifPresent(knob -> findings.put(knob, "true"));
            sweep.observe(ended);
        } else {
            isAllowed = false;
        }
        isOver = !listener.test(branch, run);
        return !isOver;
    }

    @Override
    public void ended(Branch branch, Ended run) {
        Sim sim = run.sim();
        if (Simulator.of(sim).alarms().hasWorkload()) {
            hasWorkload = true;
            isAllowed &= Simulator.of(sim).allowsDenseRuns();
            hasFaults |= SweepingStrategy.suits(sim);
        }
        uncounted += sweep.isCostly() && sweep.hasPrecedence() ? 1 : 0;
        sweep.ended(branch, run);
    }

    @Override
    public int lookahead() {
        return sweep.lookahead();
    }

    @Override
    public Trace newTrace() {
        return sweep.newTrace();
    }

    /** Returns the number of stalls in a run. */
    static long stallsOf(Sim sim) {
        Schedule schedule = Simulator.of(sim).schedule();
        return schedule.switches().stream()
                .filter(hold -> schedule.isStall(hold.nanos()))
                .count();
    }

    /** Returns the remark for the report of a dense run. */
    static Optional<Section> describe(Ended failed) {
        Sim sim = failed.sim();
        return Simulator.of(sim).schedule().dense().map(dense -> {
            List<String> lines = new ArrayList<>(
                    List.of(
                            "This is a dense run: its operations run in rounds without pauses, and a round ends only when all of them have."));
            if (stallsOf(sim) > 0) {
                lines.add("It has " + Quantities.count(stallsOf(sim), "stall")
                        + ". A stall is a fault that holds one thread until a timer has fired.");
            }
            int earlier = Integer.parseInt(sim.plan().knobs().getOrDefault(DenseSchedule.RANDOM_ROUNDS_KNOB, "0"));
            if (earlier > 0) {
                lines.add("The report shows the thread switches of round " + (earlier + 1)
                        + ". The seed generates those of the earlier rounds.");
            }
            return Section.remark(lines);
        });
    }
}
