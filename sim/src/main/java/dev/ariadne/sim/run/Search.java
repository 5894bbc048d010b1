package dev.ariadne.sim.run;

import dev.ariadne.sim.agent.Jdwp;
import dev.ariadne.sim.harness.ParallelRuns;
import dev.ariadne.sim.nemesis.Branch;
import dev.ariadne.sim.run.RunResult.Ended;
import dev.ariadne.sim.world.Trace;
import java.time.Duration;
import java.util.List;
import java.util.function.BiPredicate;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.function.LongConsumer;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Performs the runs that a {@link Strategy} chooses. The runs are parallel, but their results are processed in order on the calling thread, so they
 * do not depend on the number of threads.
 */
public final class Search implements ParallelRuns.Listener<Ended> {
    private final Runner runner;
    private final Strategy strategy;
    private final Duration hang;
    private final BiPredicate<Branch, RunResult> listener;
    private BooleanSupplier hasTime = () -> true;
    private volatile boolean isOutOfTime;
    private List<Branch> generation = List.of();
    private boolean isOver;
    private Function<RunResult, @Nullable Runnable> followUps = run -> null;

    /** @param listener receives each run, and returns false to end the search */
    public Search(Runner runner, Strategy strategy, Duration hang, BiPredicate<Branch, RunResult> listener) {
        this.runner = runner;
        this.strategy = strategy;
        this.hang = hang;
        this.listener = listener;
    }

    /**
     * Gives the thread of a run {@linkplain #followUpOf further work}. The runs of that work reuse the thread's classes instead of loading another copy,
     * and the other threads continue the search meanwhile.
     */
    public Search followingUp(Function<RunResult, @Nullable Runnable> tasks) {
        followUps = tasks;
        return this;
    }

    @Override
    public @Nullable Runnable followUpOf(Ended run) {
        return followUps.apply(run);
    }

    /** Runs seeds until the listener returns false. */
    public static void ofSeeds(Runner runner, List<Long> seeds, int threads, Predicate<RunResult> listener) {
        of(runner, Strategy.ofSeeds(seeds), threads, listener);
    }

    /** Performs the runs of a strategy until the listener returns false. */
    public static void of(Runner runner, Strategy strategy, int threads, Predicate<RunResult> listener) {
        new Search(runner, strategy, runner.hang, (branch, run) -> listener.test(run))
                .run(threads, Trace::new, planned -> {});
    }

    /** Starts runs only while a condition holds. Any thread may evaluate it. */
    public Search startingWhile(BooleanSupplier condition) {
        hasTime = condition;
        return this;
    }

    @Override
    public int lookahead() {
        return strategy.lookahead();
    }

    @Override
    public boolean wantsMoreRuns() {
        if (!hasTime.getAsBoolean()) {
            isOutOfTime = true;
        }
        return !isOutOfTime;
    }

    /** @param onPlanned receives the number of runs that the strategy has chosen so far */
    public void run(int threads, Supplier<Trace> traces, LongConsumer onPlanned) {
        String purpose = runner.purpose();
        for (long finished = 0; !isOver && wantsMoreRuns(); finished += generation.size()) {
            List<Branch> next = strategy.nextGeneration(finished);
            generation = next;
            isOver = next.isEmpty();
            onPlanned.accept(finished + next.size());
            ParallelRuns.run(
                    next.size(),
                    index -> runner.withPurpose(purpose, () -> play(next.get((int) index), traces.get())),
                    threads,
                    hang,
                    this);
        }
    }

    private Ended play(Branch branch, Trace trace) {
        if (branch instanceof Branch.Swept swept && swept.script().lines().isEmpty()) {
            trace.withAllSteps();
        }
        return runner.play(branch, branch instanceof Branch.Swept ? trace.withSteps() : trace);
    }

    @Override
    public boolean finished(long index, Ended run) {
        strategy.ended(generation.get((int) index), run);
        isOver = !listener.test(generation.get((int) index), run);
        return !isOver;
    }

    @Override
    public void hung(long index, Throwable where, @Nullable Ended late) {
        Branch branch = generation.get((int) index);
        var unused = listener.test(branch, RunResult.hung(branch, hang, where, late));
        isOver = true;
    }

    @Override
    public void poll() {
        if (!Jdwp.isActive()) { // a run at a breakpoint would be reported as slow
            runner.poll();
        }
    }
}
