package dev.ariadne.sim.batch;

import dev.ariadne.sim.harness.Budget;
import dev.ariadne.sim.harness.Fingerprint;
import dev.ariadne.sim.harness.Simulation;
import dev.ariadne.sim.nemesis.Plan;
import dev.ariadne.sim.world.Trace;
import java.time.Duration;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Runs the seeds and plans of one test method, each within the test's limits. */
public final class SeedRunner {
    /** A traced run is slower than an untraced one. */
    public static final int TRACED_HANG_FACTOR = 10;

    private final SeededTest test;
    private final Budget budget;
    private final Duration hang;
    private final OutputFolder folder;
    private final LongSeeds longSeeds;
    private final Simulation watched;
    private boolean isWarm;

    public SeedRunner(SeededTest test, Budget budget, Duration hang, OutputFolder folder) {
        this.test = test;
        this.budget = budget;
        this.hang = hang;
        this.folder = folder;
        longSeeds = new LongSeeds(folder.test(), System::nanoTime, line -> System.out.println(line));
        watched = longSeeds.watching(test);
    }

    SeededTest test() {
        return test;
    }

    OutputFolder folder() {
        return folder;
    }

    /** Performs runs, and performs them again with isolated classes if they reveal that the test uses machines. */
    <T> T isolating(Supplier<T> runs) {
        T result = runs.get();
        if (test.needsIsolation()) {
            test.isolate();
            isWarm = false;
            result = runs.get();
        }
        test.throwIfRejected();
        return result;
    }

    /**
     * If the test uses machines and has not run yet, performs an extra run and returns its result. A first run fills caches that last as long as
     * the JVM, so callers compare it with a repetition; see {@link FirstRun}.
     */
    @Nullable
    RunResult warmUp(long seed, @Nullable Plan plan) {
        return test.isIsolated() && !isWarm
                ? run(seed, plan, Trace.withCheckpoints(Fingerprint.EVERY).withRecordHashes(), hang)
                : null;
    }

    /** Runs a plan, or the seed if the plan is null. */
    RunResult run(long seed, @Nullable Plan plan) {
        return run(seed, plan, Trace.withCheckpoints(Fingerprint.EVERY), hang);
    }

    RunResult runTraced(long seed, @Nullable Plan plan, Trace trace) {
        return run(
                seed, plan, trace, DebuggedJvm.isThisOne() ? Search.UNLIMITED : hang.multipliedBy(TRACED_HANG_FACTOR));
    }

    private RunResult run(long seed, @Nullable Plan plan, Trace trace, Duration limit) {
        isWarm = true;
        return new SimRunner(watched, budget, limit, longSeeds::sample).once(seed, plan, trace);
    }

    /** Returns the runner for a {@link Search}. */
    SimRunner forSearch() {
        return new SimRunner(watched, budget, hang, longSeeds::sample);
    }
}
