package dev.ariadne.sim.junit;

import dev.ariadne.sim.harness.Batch;
import dev.ariadne.sim.harness.BatchReport;
import dev.ariadne.sim.harness.Budget;
import dev.ariadne.sim.harness.Fingerprint;
import dev.ariadne.sim.harness.Simulation;
import dev.ariadne.sim.nemesis.Plan;
import dev.ariadne.sim.search.Branch;
import dev.ariadne.sim.world.Trace;
import java.time.Duration;
import java.util.List;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.platform.commons.support.AnnotationSupport;

/** Runs the seeds and plans of one test method, each within the test's limits. */
final class SeedRunner {
    /** A traced run is slower than an untraced one. */
    static final int TRACED_HANG_FACTOR = 10;

    private final SimTest settings;
    private final Budget budget;
    private final Duration hang;
    private final SimTestRun simulation;
    private final OutputFolder folder;
    private final LongSeeds longSeeds;
    private final Simulation watched;
    private boolean isWarm;

    SeedRunner(ExtensionContext context) {
        settings = AnnotationSupport.findAnnotation(context.getRequiredTestMethod(), SimTest.class)
                .orElseThrow();
        budget = new Budget(settings.eventsMax(), settings.simulatedSecondsMax() * 1_000_000_000);
        hang = Duration.ofSeconds(settings.hangSeconds());
        simulation = new SimTestRun(context, settings.interleaveFields());
        folder = new OutputFolder(context);
        longSeeds = new LongSeeds(folder.test(), System::nanoTime, line -> System.out.println(line));
        watched = longSeeds.watching(simulation);
    }

    SimTest settings() {
        return settings;
    }

    OutputFolder folder() {
        return folder;
    }

    /** Publishes what the runs so far have passed to their {@code TestReporter}. */
    void publishEntries(ExtensionContext context) {
        simulation.publishEntries(context);
    }

    /** Performs runs, and performs them again with isolated classes if they reveal that the test uses machines. */
    <T> T isolating(Supplier<T> runs) {
        T result = runs.get();
        if (simulation.isolateIfNeeded()) {
            isWarm = false;
            result = runs.get();
        }
        simulation.throwIfRejected();
        return result;
    }

    /** Returns whether {@link #isolating} will discard the runs so far. */
    boolean needsIsolation() {
        return simulation.needsIsolation();
    }

    /**
     * If the test uses machines and has not run yet, performs an extra run and returns its result. A first run fills caches that last as long as
     * the JVM, so callers compare it with a repetition; see {@link FirstRun}.
     */
    @Nullable
    RunResult warmUp(long seed, @Nullable Plan plan) {
        return simulation.isIsolated() && !isWarm
                ? run(seed, plan, Trace.withCheckpoints(Fingerprint.EVERY).withRecordHashes(), hang)
                : null;
    }

    /** Runs a plan, or the seed if the plan is null. */
    RunResult run(long seed, @Nullable Plan plan) {
        return run(seed, plan, Trace.withCheckpoints(Fingerprint.EVERY), hang);
    }

    RunResult run(Plan plan, Trace trace) {
        return run(plan.seed(), plan, trace, hang);
    }

    RunResult runTraced(long seed, @Nullable Plan plan, Trace trace) {
        return run(seed, plan, trace, hang.multipliedBy(TRACED_HANG_FACTOR));
    }

    private RunResult run(long seed, @Nullable Plan plan, Trace trace, Duration limit) {
        isWarm = true;
        return RunResult.of(
                seed,
                plan,
                trace,
                listener -> plan == null
                        ? Batch.runOnce(watched, seed, budget, trace, limit, longSeeds.sampling(listener))
                        : Batch.runOnce(watched, plan, budget, trace, limit, longSeeds.sampling(listener)));
    }

    BatchReport runBranches(List<Branch> branches, int threads, Batch.Listener listener) {
        return Batch.runBranches(watched, branches, budget, threads, hang, longSeeds.sampling(listener));
    }

    BatchReport runEach(List<Long> seeds, int threads, Batch.Listener listener) {
        return Batch.runEach(
                watched,
                seeds.stream().mapToLong(seed -> seed).toArray(),
                budget,
                threads,
                hang,
                longSeeds.sampling(listener));
    }
}
