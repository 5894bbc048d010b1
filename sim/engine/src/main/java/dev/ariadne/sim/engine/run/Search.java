package dev.ariadne.sim.engine.run;

import com.google.common.collect.Lists;
import dev.ariadne.sim.agent.Jdwp;
import dev.ariadne.sim.engine.run.RunResult.Ended;
import dev.ariadne.sim.harness.ParallelRuns;
import dev.ariadne.sim.nemesis.RunSpec;
import dev.ariadne.sim.world.Trace;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BiPredicate;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Performs the runs that a {@link RunSource} proposes. The runs are parallel, but their results are processed in order on the calling thread, so they
 * do not depend on the number of threads.
 */
public final class Search implements ParallelRuns.Listener<Ended> {
    /** Bounds the memory for a source with any number of runs. */
    private static final int CHOSEN_MAX = 1_024;

    private final Runner runner;
    private final RunSource source;
    private final Duration hang;
    private final BiPredicate<RunSpec, RunResult> listener;

    /** The chosen runs that have not been delivered, by their positions in the search. */
    private final Map<Long, RunSpec> chosen = new ConcurrentHashMap<>();

    private long delivered;
    private boolean isOver;
    private BooleanSupplier hasTime = () -> true;
    private Function<RunResult, @Nullable Runnable> followUps = run -> null;

    /** @param listener receives each run before the source does, and returns false to end the search */
    public Search(Runner runner, RunSource source, Duration hang, BiPredicate<RunSpec, RunResult> listener) {
        this.runner = runner;
        this.source = source;
        this.hang = hang;
        this.listener = listener;
    }

    public static void ofSeeds(Runner runner, List<Long> seeds, int threads, Predicate<RunResult> listener) {
        of(runner, Lists.transform(seeds, RunSpec::ofSeed), listener).run(threads, Trace::new);
    }

    /** Returns a search that ends when the listener returns false, or when a run hangs. */
    public static Search of(Runner runner, List<RunSpec> runs, Predicate<RunResult> listener) {
        return new Search(
                runner, RunSource.of(runs), runner.hang, (spec, run) -> listener.test(run) && run instanceof Ended);
    }

    /**
     * Gives the thread of a run {@linkplain #followUpOf further work}. The runs of that work reuse the thread's classes instead of loading another copy,
     * and the other threads continue the search meanwhile.
     */
    public Search followingUp(Function<RunResult, @Nullable Runnable> tasks) {
        followUps = tasks;
        return this;
    }

    /** Starts runs only while a condition holds. Any thread may evaluate it. */
    public Search startingWhile(BooleanSupplier condition) {
        hasTime = condition;
        return this;
    }

    /** Returns the next run, for a caller that performs it and passes its result to {@link #deliver}. */
    public Optional<RunSpec> peek() {
        return pendingRuns() == 0 ? Optional.empty() : Optional.ofNullable(chosen.get(delivered));
    }

    /** Performs runs until the search is over or out of time. A further call continues with the runs that have not started. */
    public void run(int threads, Supplier<Trace> traces) {
        String purpose = runner.purpose();
        while (!isOver && pendingRuns() > 0 && wantsMoreRuns()) {
            long first = delivered;
            ParallelRuns.run(
                    Long.MAX_VALUE,
                    index -> runner.withPurpose(
                            purpose, () -> play(Objects.requireNonNull(chosen.get(first + index)), traces.get())),
                    threads,
                    hang,
                    this);
        }
    }

    private Ended play(RunSpec spec, Trace trace) {
        if (spec.isSwept() && spec.script().size() == 0) {
            trace.withAllSteps();
        }
        return runner.play(spec, spec.isSwept() ? trace.withSteps() : trace);
    }

    /** Processes the result of the oldest run, and returns whether the search continues. */
    public boolean deliver(RunResult run) {
        RunSpec spec = Objects.requireNonNull(chosen.remove(delivered++));
        isOver = !listener.test(spec, run);
        source.ended(spec, run);
        return !isOver;
    }

    @Override
    public int pendingRuns() {
        while (chosen.size() < CHOSEN_MAX) {
            Optional<RunSpec> next = source.next();
            if (next.isEmpty()) {
                break;
            }
            chosen.put(delivered + chosen.size(), next.get());
        }
        return chosen.size();
    }

    @Override
    public boolean wantsMoreRuns() {
        return hasTime.getAsBoolean();
    }

    @Override
    public boolean finished(long index, Ended run) {
        return deliver(run);
    }

    @Override
    public void hung(long index, Throwable where, @Nullable Ended late) {
        deliver(RunResult.hung(Objects.requireNonNull(chosen.get(delivered)), hang, where, late));
    }

    @Override
    public @Nullable Runnable followUpOf(Ended run) {
        return followUps.apply(run);
    }

    @Override
    public void poll() {
        if (!Jdwp.isActive()) { // a run at a breakpoint would be reported as slow
            runner.poll();
        }
    }
}
