package dev.ariadne.sim.engine.run;

import com.google.common.base.Strings;
import dev.ariadne.sim.check.Observation;
import dev.ariadne.sim.engine.run.RunResult.Ended;
import dev.ariadne.sim.engine.settings.BuildTool;
import dev.ariadne.sim.engine.settings.ReplayLine;
import dev.ariadne.sim.harness.Fingerprint;
import dev.ariadne.sim.harness.SavedEffects;
import dev.ariadne.sim.harness.Sim;
import dev.ariadne.sim.nemesis.Plan;
import dev.ariadne.sim.nemesis.RunSpec;
import dev.ariadne.sim.option.SimOption;
import dev.ariadne.sim.text.Secrets;
import dev.ariadne.sim.world.Trace;
import java.io.PrintWriter;
import java.nio.charset.Charset;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BiPredicate;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Performs the runs of one test or scenario. This is the only part of a batch that differs between JUnit and the command line. */
public abstract class Runner {
    /** A traced run is slower than an untraced one. */
    private static final int TRACED_HANG_FACTOR = 10;

    public final OutputFolder folder;
    public final ReplayLine replay;
    public final Duration hang;
    private final Map<Thread, String> purposes = new ConcurrentHashMap<>();

    /** Null if the runs end at their first observation. */
    volatile @Nullable BiPredicate<Sim, Observation> stopCondition;

    /** @param hang the real time after which a run fails and ends the batch */
    protected Runner(OutputFolder folder, ReplayLine replay, Duration hang) {
        this.folder = folder;
        this.replay = replay;
        this.hang = hang;
    }

    /** Performs a run on the current thread. Several threads may call this method at once. */
    protected abstract Ended play(RunSpec spec, Trace trace);

    /** Selects the observation at which each later run ends. */
    public void stopAt(@Nullable BiPredicate<Sim, Observation> condition) {
        stopCondition = condition;
    }

    /** Runs a plan, or the seed if the plan is null. */
    public RunResult run(long seed, @Nullable Plan plan) {
        return run(seed, plan, Trace.withCheckpoints(Fingerprint.EVERY), hang);
    }

    public RunResult run(RunSpec spec) {
        return run(spec, Trace::new, hang);
    }

    public RunResult runTraced(long seed, @Nullable Plan plan, Trace trace) {
        return run(seed, plan, trace, hang.multipliedBy(TRACED_HANG_FACTOR));
    }

    /** Performs a run again. The supplier must return the same trace on every call; the first call is on the thread that performs the run. */
    public RunResult repeat(RunResult run, Supplier<Trace> trace) {
        return run(run.seed(), run.given(), trace, hang.multipliedBy(TRACED_HANG_FACTOR));
    }

    public RunResult run(long seed, @Nullable Plan plan, Trace trace, Duration limit) {
        return run(seed, plan, () -> trace, limit);
    }

    private RunResult run(long seed, @Nullable Plan plan, Supplier<Trace> trace, Duration limit) {
        RunResult run = run(plan == null ? RunSpec.ofSeed(seed) : RunSpec.replaying(plan), trace, limit);
        return run.withInputs(seed, plan, trace.get());
    }

    public RunResult run(RunSpec only, Supplier<Trace> trace, Duration limit) {
        List<RunResult> runs = new ArrayList<>();
        new Search(this, RunSource.of(List.of(only)), limit, (spec, run) -> runs.add(run)).run(1, trace);
        return runs.get(0);
    }

    /** Describes a failed run in two lines: its violation, and its {@link #command}. */
    public String describe(RunResult failed, @Nullable Path plans) {
        return "FAILED " + Secrets.mask(failed.violation().toString()) + System.lineSeparator() + "again: "
                + command(failed, plans);
    }

    /**
     * Returns the command that replays a run. If no seed identifies the run, this method saves its plan.
     *
     * @param plans the folder for that plan, or null for the runner's folder
     */
    public String command(RunResult run, @Nullable Path plans) {
        Plan plan = run.given();
        return plan == null
                ? replay.with(SimOption.SEED, Long.toString(run.seed())).text()
                : replay.with(
                                SimOption.PLAN,
                                (plans == null ? folder : folder.movedTo(plans)).save(plans().toSave(run)))
                        .text();
    }

    /** Has no effect on a runner whose runs cannot check their effects. */
    public void saveEffectsIn(SavedEffects saved) {}

    public Plans plans() {
        return new Plans();
    }

    /** Returns whether the reader of a report can edit and debug the test, so that advice about its settings helps. */
    public boolean isUsersTest() {
        return true;
    }

    /** Returns whether the operations of a plan are a script of the whole run, so that a reader needs all of them. */
    public boolean hasScriptedPlans() {
        return false;
    }

    /** Runs a smaller version of a plan that failed at the given simulated time. Returns null if the run says nothing about that failure. */
    public @Nullable RunResult trial(Plan plan, long failedAt) {
        return run(plan.seed(), plan);
    }

    /** Returns the invariant that a check guards as a sentence, or an empty string if it is not known. */
    public String invariant(String check) {
        return "";
    }

    /** Returns the class that declares the test, or nothing for a scenario. */
    public Optional<Class<?>> testClass() {
        return Optional.empty();
    }

    /** Returns the version of the code, for the results of a shard. */
    public String commit() {
        return BuildTool.commit().orElse("unknown");
    }

    /** Returns the name of the test or scenario, for the results of a shard. */
    public String batchName() {
        return folder.test();
    }

    public ProgressLine progress(long runs) {
        PrintWriter out = new PrintWriter(System.out, true, Charset.defaultCharset());
        return new ProgressLine(runs, out, folder.test() + ": ", 10);
    }

    /** Performs runs whose progress lines show a purpose, such as "warm-up". */
    public <T> T withPurpose(String purpose, Supplier<T> runs) {
        String outer = purpose();
        purposes.put(Thread.currentThread(), purpose);
        try {
            return runs.get();
        } finally {
            purposes.compute(Thread.currentThread(), (thread, inner) -> Strings.emptyToNull(outer));
        }
    }

    /** Returns the purpose of the current thread's runs, or an empty string if they belong to the search or to a replay. */
    String purpose() {
        return purposes.getOrDefault(Thread.currentThread(), "");
    }

    /** Called several times a second while runs are in progress. */
    protected void poll() {}

    /** Performs runs, and may perform them again if they reveal that the test uses machines. */
    public <T> T isolating(Supplier<T> runs) {
        return runs.get();
    }

    /** Makes later runs use rewritten copies of the test's classes, even if the test has no machines. */
    public void isolate() {}

    /** See {@link SeededTest#needsIsolation}. */
    public boolean needsIsolation() {
        return false;
    }

    /**
     * If the test uses machines and has not run yet, performs an extra run and returns its result. A first run fills caches that last as long as
     * the JVM, so callers compare it with a repetition; see {@code FirstRun}.
     */
    public @Nullable RunResult warmUp(long seed, @Nullable Plan plan) {
        return null;
    }

    /**
     * Performs the first run of a search as its warm-up, if the test needs one, and passes the result to the listener.
     *
     * @param needsReference returns whether an {@link EarlyReference} is worth its time
     */
    public void warmUp(
            RunSpec first, Trace trace, int threads, BooleanSupplier needsReference, Consumer<RunResult> listener) {}

    /** Makes the next search begin with its warm-up, even if other runs have preceded it. That run affects which runs follow. */
    public void forgetWarmUp() {}
}
