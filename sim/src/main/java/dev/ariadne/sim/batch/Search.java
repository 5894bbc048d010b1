package dev.ariadne.sim.batch;

import dev.ariadne.sim.batch.FailureGroups.Group;
import dev.ariadne.sim.harness.ParallelRuns;
import dev.ariadne.sim.nemesis.Plan;
import dev.ariadne.sim.search.Branch;
import dev.ariadne.sim.search.Inevitability;
import dev.ariadne.sim.world.Trace;
import java.time.Duration;
import java.util.List;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Performs the runs that a {@link Strategy} chooses, and groups their failures. The runs are parallel, but their results are processed in order on
 * the calling thread, so they do not depend on the number of threads.
 */
public final class Search<R extends FinishedRun> {
    /** A time limit that is never reached. */
    public static final Duration UNLIMITED = Duration.ofDays(3_650);

    private final Runner<R> runner;
    private final Limits limits;
    private final FailureGroups<R> groups = new FailureGroups<>();
    private long planned;
    private long finished;
    private long failed;
    private boolean isOver;

    /** The search ends when it has taken the given real time, or has found the given number of failed runs. */
    public record Limits(int threads, Duration time, long failures) {
        public Limits(int threads) {
            this(threads, UNLIMITED, Long.MAX_VALUE);
        }
    }

    /** Performs single runs. */
    public interface Runner<R> {
        R run(Branch branch, Trace trace);

        /** Returns the real time after which a run counts as a hang, which ends the search. */
        default Duration hang() {
            return UNLIMITED;
        }

        /** Returns the result of a run that hung; see {@link ParallelRuns.Listener#hung}. */
        default R hung(Branch branch, Throwable where, @Nullable R late) {
            throw new IllegalStateException("seed " + branch.given().seed() + " did not end", where);
        }

        /** Called several times a second. */
        default void poll() {}
    }

    public interface Listener<R> {
        /** Receives a run, and its group if it failed. Returns false to end the search. */
        boolean ended(Branch branch, R run, @Nullable Group<R> group);
    }

    public Search(Runner<R> runner, Limits limits) {
        this.runner = runner;
        this.limits = limits;
        isOver = limits.time().isZero();
    }

    /** Estimates when the failure of a plan became inevitable, with at most the given number of runs. */
    public static <R extends FinishedRun> Inevitability inevitability(
            Runner<R> runner, int threads, Plan plan, FailureKind kind, long failedAt, int runs) {
        return Inevitability.of(plan, failedAt, runs, branches -> {
            int[] alike = {0};
            new Search<>(runner, new Limits(threads)).run(Strategy.of(branches), (branch, run, group) -> {
                alike[0] += kind.isAlike(run.kind()) ? 1 : 0;
                return true;
            });
            return alike[0];
        });
    }

    public void run(Strategy strategy, Listener<R> listener) {
        run(strategy, strategy::newTrace, listener);
    }

    void run(Strategy strategy, Supplier<Trace> traces, Listener<R> listener) {
        long begun = System.nanoTime();
        while (!isOver) {
            List<Branch> generation = strategy.nextGeneration(finished);
            planned += generation.size();
            isOver = generation.isEmpty();
            ParallelRuns.Listener<R> results = new ParallelRuns.Listener<>() {
                @Override
                public boolean finished(long index, R run) {
                    Branch branch = generation.get((int) index);
                    strategy.ended(branch, run);
                    isOver = !count(branch, run, listener)
                            || failed >= limits.failures()
                            || Duration.ofNanos(System.nanoTime() - begun).compareTo(limits.time()) >= 0;
                    return !isOver;
                }

                @Override
                public void hung(long index, Throwable where, @Nullable R late) {
                    Branch branch = generation.get((int) index);
                    count(branch, runner.hung(branch, where, late), listener);
                    isOver = true;
                }

                @Override
                public void poll() {
                    runner.poll();
                }
            };
            ParallelRuns.run(
                    generation.size(),
                    index -> runner.run(generation.get((int) index), traces.get()),
                    limits.threads(),
                    runner.hang(),
                    results);
        }
    }

    private boolean count(Branch branch, R run, Listener<R> listener) {
        FailureKind kind = run.kind();
        finished++;
        failed += kind == null ? 0 : 1;
        return listener.ended(
                branch,
                run,
                kind == null ? null : groups.add(kind, run, branch.given().seed(), branch.isOrdinary()));
    }

    /** Returns the number of runs that the strategy has chosen so far. */
    public long planned() {
        return planned;
    }

    public long failed() {
        return failed;
    }

    public FailureGroups<R> groups() {
        return groups;
    }
}
