package dev.ariadne.sim.engine.run;

import dev.ariadne.sim.check.RaceCheck;
import dev.ariadne.sim.engine.run.RunResult.Ended;
import dev.ariadne.sim.engine.settings.ReplayLine;
import dev.ariadne.sim.harness.Budget;
import dev.ariadne.sim.harness.Fingerprint;
import dev.ariadne.sim.harness.References;
import dev.ariadne.sim.harness.SavedEffects;
import dev.ariadne.sim.harness.Sim;
import dev.ariadne.sim.harness.Simulation;
import dev.ariadne.sim.harness.Simulator;
import dev.ariadne.sim.nemesis.Plan;
import dev.ariadne.sim.nemesis.RunSpec;
import dev.ariadne.sim.schedule.Schedule;
import dev.ariadne.sim.text.Console;
import dev.ariadne.sim.world.Trace;
import java.time.Duration;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Runs the seeds and plans of one test method, each within the test's limits. */
public final class SeedRunner extends Runner {
    static final String RACES = "races of requests";

    private final SeededTest test;
    private final Budget budget;
    private final LongSeeds longSeeds;
    private final References references = new References();
    private boolean isWarm;

    private boolean showsProgress = true;

    /** Null except during the warm-up of a search. */
    private volatile @Nullable EarlyReference earlyReference;

    public SeedRunner(SeededTest test, Budget budget, Duration hang, OutputFolder folder, ReplayLine replay) {
        super(folder, replay, hang);
        this.test = test;
        this.budget = budget;
        longSeeds = new LongSeeds(folder.test(), System::nanoTime, Console::println);
    }

    /** Turns off the lines about long seeds, for a caller that prints its own progress. */
    public SeedRunner withoutProgress() {
        showsProgress = false;
        return this;
    }

    @Override
    protected Ended play(RunSpec spec, Trace trace) {
        Simulation watched =
                longSeeds.watching(sim -> runTest(sim, spec), purpose().isEmpty() ? purposeOf(spec) : purpose());
        EarlyReference early = earlyReference;
        Sim sim = Simulator.play(
                early == null ? watched : early.watching(watched), spec, budget, trace, references, stopCondition);
        Simulator ended = Simulator.of(sim);
        boolean isOrdinary = spec.isOrdinary() && !ended.costs().hasLightLoad() && !ended.racesRequests();
        return RunResult.of(sim, isOrdinary ? null : ended.plan());
    }

    private void runTest(Sim sim, RunSpec spec) throws Exception {
        Simulator simulator = Simulator.of(sim);
        test.testClass()
                .ifPresent(type -> simulator.races().belongTo(type, () -> detectsRaces(spec, simulator.schedule())));
        if (spec.racesIfChecked() && showsProgress) {
            simulator.progress().announceTo(lines -> {
                if (simulator.racesRequests()) {
                    Console.println(folder.test() + ": " + String.join(System.lineSeparator(), lines));
                }
            });
        }
        test.run(sim);
    }

    /** The seed decides for a random run, so that the seed replays it. Seed 1 is not sampled, because it is usually the warm-up. */
    private static boolean detectsRaces(RunSpec spec, Schedule schedule) {
        return spec.isNewSeed()
                && (schedule.strategies.searchesDataRaces() || Math.floorMod(spec.seed(), RaceCheck.ONE_IN) == 2);
    }

    private static String purposeOf(RunSpec spec) {
        if (!spec.picksSettings()) {
            return spec.generatesFaults() ? "continuation of a plan" : "replay of a plan";
        } else if (spec.isDense()) {
            return "dense run";
        } else if (spec.hasRaces()) {
            return RACES;
        } else if (spec.searchesDataRaces()) {
            return "search for data races";
        } else if (spec.isSwept()) {
            int faults = spec.script().size();
            return faults == 0
                    ? "sweep, recording the steps"
                    : faults == 1 ? "sweep" : "sweep of up to " + faults + " faults";
        }
        return spec.generatesFaults() ? "" : "without faults";
    }

    @Override
    public void saveEffectsIn(SavedEffects saved) {
        references.saveEffectsIn(saved);
    }

    @Override
    public void poll() {
        EarlyReference early = earlyReference;
        if (early != null) {
            early.poll();
        }
        if (showsProgress) {
            longSeeds.sample();
        }
    }

    @Override
    public <T> T isolating(Supplier<T> runs) {
        T result = runs.get();
        if (test.needsIsolation()) {
            test.isolate();
            result = runs.get();
        }
        test.throwIfRejected();
        return result;
    }

    @Override
    public Optional<Class<?>> testClass() {
        return test.testClass();
    }

    @Override
    public void isolate() {
        test.isolate();
    }

    @Override
    public boolean needsIsolation() {
        return test.needsIsolation();
    }

    @Override
    public @Nullable RunResult warmUp(long seed, @Nullable Plan plan) {
        if (isWarm || !test.isIsolated()) {
            return null;
        }
        isWarm = true;
        Trace trace = Trace.withCheckpoints(Fingerprint.EVERY).withRecordHashes();
        return withPurpose("warm-up", () -> run(seed, plan, trace, hang));
    }

    @Override
    public void warmUp(
            RunSpec first, Trace trace, int threads, BooleanSupplier needsReference, Consumer<RunResult> listener) {
        if (!isWarm && test.isIsolated()) {
            warmUpWith(
                    new EarlyReference(
                            threads,
                            run -> needsReference.getAsBoolean() && run.hasLargeProgram() && !run.racesRequests()),
                    first,
                    trace,
                    listener);
        }
    }

    @Override
    public void forgetWarmUp() {
        isWarm = false;
    }

    void warmUpWith(EarlyReference early, RunSpec first, Trace trace, Consumer<RunResult> listener) {
        earlyReference = early;
        try {
            RunResult run = run(first, trace::withRecordHashes, hang);
            isWarm = !run.hasRacedRequests(); // the faults reach code of the JDK that the races have not reached
            earlyReference = null;
            listener.accept(run);
            if (run instanceof Ended) {
                early.finish(this::poll);
            }
        } finally {
            earlyReference = null;
            early.cancel();
        }
    }
}
