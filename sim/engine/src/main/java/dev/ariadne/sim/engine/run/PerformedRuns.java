package dev.ariadne.sim.engine.run;

import com.google.common.base.Suppliers;
import com.google.common.cache.Cache;
import com.google.common.cache.CacheBuilder;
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
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Performs the runs for the report of one failure, and shows their progress. The stages of a report often need the same plan, so this class keeps the
 * latest runs with machines. A run can hold large disks, so they are few, and the collector may discard them. No report depends on which are left.
 */
public final class PerformedRuns {
    private static final int UNTRACED_MAX = 24;
    private static final int TRACED_MAX = 4;

    public final Runner runner;

    private final Supplier<ProgressLine> progress;
    private final AtomicInteger count = new AtomicInteger();
    private final Cache<Plan, RunResult> untraced = newCache(UNTRACED_MAX);
    private final Cache<Inputs, Traced> traced = newCache(TRACED_MAX);

    /** A run with its events, and with the lines of its trace. */
    public record Traced(RunResult result, Chronicle chronicle, List<String> lines) {}

    /** @param plan null for the run of the seed */
    private record Inputs(long seed, @Nullable Plan plan) {}

    public PerformedRuns(Runner runner) {
        this.runner = runner;
        progress = Suppliers.memoize(() -> runner.progress(0));
    }

    private static <K, V> Cache<K, V> newCache(int size) {
        return CacheBuilder.newBuilder()
                .concurrencyLevel(1)
                .maximumSize(size)
                .softValues()
                .build();
    }

    /** Returns the result of a plan. */
    public RunResult result(Plan plan) {
        return Objects.requireNonNull(knownOr(plan, () -> perform(plan, Trace.withCheckpoints(Fingerprint.EVERY))));
    }

    /** See {@link Runner#trial}. Several threads may call this method at once. */
    public @Nullable RunResult trial(Plan plan, long failedAt) {
        return knownOr(plan, () -> {
            count.incrementAndGet();
            return runner.trial(plan, failedAt);
        });
    }

    private @Nullable RunResult knownOr(Plan plan, Supplier<@Nullable RunResult> performer) {
        Traced withEvents = traced.getIfPresent(new Inputs(plan.seed(), plan));
        RunResult run = withEvents == null ? untraced.getIfPresent(plan) : withEvents.result;
        if (run == null) {
            run = performer.get();
            if (run != null && run.work() > 0) {
                untraced.put(plan, run);
            }
        }
        return run;
    }

    /** Performs a run whose trace changes it or observes it. Such a run is not kept. */
    public RunResult perform(Plan plan, Trace trace) {
        return counting(plan.seed(), () -> runner.run(plan.seed(), plan, trace, runner.hang));
    }

    /** Returns the traced run of a plan, or of the seed if the plan is null. */
    public Traced traced(long seed, @Nullable Plan plan) {
        Inputs inputs = new Inputs(seed, plan);
        Traced run = traced.getIfPresent(inputs);
        if (run == null) {
            List<String> lines = new ArrayList<>();
            Chronicle chronicle = new Chronicle();
            run = new Traced(
                    counting(seed, () -> runner.runTraced(seed, plan, new Trace(lines::add, chronicle))),
                    chronicle,
                    lines);
            if (run.result.work() > 0) {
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
