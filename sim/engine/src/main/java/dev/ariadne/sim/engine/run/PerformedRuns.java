package dev.ariadne.sim.engine.run;

import com.google.common.base.Suppliers;
import com.google.common.cache.Cache;
import com.google.common.cache.CacheBuilder;
import com.google.common.primitives.Ints;
import dev.ariadne.sim.engine.run.RunResult.Ended;
import dev.ariadne.sim.harness.Fingerprint;
import dev.ariadne.sim.nemesis.Plan;
import dev.ariadne.sim.text.Quantities;
import dev.ariadne.sim.world.Chronicle;
import dev.ariadne.sim.world.Trace;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.function.ToLongFunction;
import org.jspecify.annotations.Nullable;

/**
 * Performs the runs for the report of one failure, and shows their progress. The stages of a report often need the same plan, so this class keeps the
 * latest runs with machines. They may fill only a small part of the heap, and the collector may discard them. No report depends on which are left.
 */
public final class PerformedRuns {
    private static final int UNTRACED_MAX = 24;
    private static final int TRACED_MAX = 4;

    /** The limits on the disks of the untraced runs, and on the disks and events of the traced ones. */
    private static final long UNTRACED_BYTES_MAX = Runtime.getRuntime().maxMemory() / 16;

    private static final long TRACED_BYTES_MAX = Runtime.getRuntime().maxMemory() / 5;

    /** A rough size of a line of a trace, together with its event. */
    private static final int BYTES_PER_LINE = 1_000;

    public final Runner runner;

    private final Supplier<ProgressLine> progress;
    private final AtomicInteger count = new AtomicInteger();
    private final Cache<Plan, RunResult> untraced = newCache(UNTRACED_MAX, UNTRACED_BYTES_MAX, PerformedRuns::bytesOf);
    private final Cache<Inputs, Traced> traced = newCache(
            TRACED_MAX, TRACED_BYTES_MAX, run -> bytesOf(run.result) + (long) BYTES_PER_LINE * run.lines.size());

    /** A run with its events, and with the lines of its trace. */
    public record Traced(RunResult result, Chronicle chronicle, List<String> lines) {}

    /** @param plan null for the run of the seed */
    private record Inputs(long seed, @Nullable Plan plan) {}

    public PerformedRuns(Runner runner) {
        this.runner = runner;
        progress = Suppliers.memoize(() -> runner.progress(0));
    }

    private static <K, V> Cache<K, V> newCache(int runs, long bytes, ToLongFunction<V> size) {
        return CacheBuilder.newBuilder()
                .concurrencyLevel(1)
                .maximumWeight(bytes / 1_024)
                .<K, V>weigher(
                        (inputs, run) -> Ints.saturatedCast(Math.max(bytes / runs, size.applyAsLong(run)) / 1_024))
                .softValues()
                .build();
    }

    private static long bytesOf(RunResult run) {
        return run.asEnded().sim().supervisor().processes().stream()
                .mapToLong(process -> process.disk().usedBytes())
                .sum();
    }

    private static boolean isKept(RunResult run) {
        return run.work() > 0 && !run.hasFilledHeap();
    }

    /** Returns the result of a plan. */
    public RunResult result(Plan plan) {
        return Objects.requireNonNull(knownOr(plan, () -> perform(plan, Trace.withCheckpoints(Fingerprint.EVERY))));
    }

    /** See {@link Runner#trial}. Several threads may call this method at once. */
    public @Nullable RunResult trial(Plan plan, long failedAt) {
        Supplier<@Nullable RunResult> trial = () -> {
            count.incrementAndGet();
            return runner.trial(plan, failedAt);
        };
        // A scenario can end its trial early.
        return runner.isUsersTest() ? knownOr(plan, trial) : trial.get();
    }

    private @Nullable RunResult knownOr(Plan plan, Supplier<@Nullable RunResult> performer) {
        Traced withEvents = traced.getIfPresent(new Inputs(plan.seed(), plan));
        RunResult run = withEvents == null ? untraced.getIfPresent(plan) : withEvents.result;
        if (run == null) {
            run = performer.get();
            if (run != null && isKept(run)) {
                untraced.put(plan, run);
            }
        }
        return run;
    }

    /** Performs a run whose trace changes it or observes it. Such a run is not kept. */
    public RunResult perform(Plan plan, Trace trace) {
        return counting(plan.seed(), () -> runner.run(plan.seed(), plan, trace, runner.hang));
    }

    /** Returns the traced run of a plan, or of the seed if the plan is null. That run must be known to end, because it gets more time. */
    public Traced traced(long seed, @Nullable Plan plan) {
        return traced(seed, plan, trace -> runner.runTraced(seed, plan, trace));
    }

    /** Returns the traced run of a plan that may hang. */
    public Traced tracedExperiment(Plan plan) {
        return traced(plan.seed(), plan, trace -> runner.run(plan.seed(), plan, trace, runner.hang));
    }

    private Traced traced(long seed, @Nullable Plan plan, Function<Trace, RunResult> performer) {
        Inputs inputs = new Inputs(seed, plan);
        Traced run = traced.getIfPresent(inputs);
        if (run == null) {
            List<String> lines = new ArrayList<>();
            Chronicle chronicle = new Chronicle();
            run = new Traced(counting(seed, () -> performer.apply(new Trace(lines::add, chronicle))), chronicle, lines);
            if (isKept(run.result)) {
                traced.put(inputs, run);
            }
        }
        return run;
    }

    /** Returns a traced repetition of a run if there has been one, even with other inputs. */
    public Optional<Traced> repetitionOf(Ended run) {
        return traced.asMap().values().stream()
                .filter(other ->
                        other.result.isSameRun(run) && other.result.plan().equals(run.plan()))
                .findFirst()
                .map(other -> new Traced(
                        other.result.withInputs(run.seed(), run.given(), other.result.trace()),
                        other.chronicle,
                        other.lines));
    }

    private RunResult counting(long seed, Supplier<RunResult> run) {
        int earlier = count.getAndIncrement();
        if (progress.get().isDue() && earlier > 0) {
            progress.get()
                    .show("examining the failure of seed " + seed + ": " + Quantities.count(earlier, "run")
                            + " so far");
        }
        RunResult result = run.get();
        progress.get().clear();
        return result;
    }
}
