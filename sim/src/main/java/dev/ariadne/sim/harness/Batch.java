package dev.ariadne.sim.harness;

import static com.google.common.base.Preconditions.checkArgument;

import com.google.common.collect.Maps;
import com.google.common.util.concurrent.Uninterruptibles;
import dev.ariadne.sim.Internal;
import dev.ariadne.sim.check.Reached;
import dev.ariadne.sim.check.Violation;
import dev.ariadne.sim.nemesis.Effect;
import dev.ariadne.sim.nemesis.Plan;
import dev.ariadne.sim.search.Branch;
import dev.ariadne.sim.thread.SpinningError;
import dev.ariadne.sim.world.Mixer;
import dev.ariadne.sim.world.Trace;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.IntFunction;
import org.jspecify.annotations.Nullable;

/**
 * Runs a simulation with many seeds in parallel. Each run has its own world, and results are counted in the order of the seeds, so the report
 * does not depend on the number of threads, even if the batch stops early.
 */
public final class Batch {
    private static final long POLL_MILLIS = 200;

    /** How many runs each thread may be ahead of the first unfinished one. A finished run stays in memory until it is counted. */
    private static final int AHEAD_MAX = 16;

    /** How long a hanging run may take to end after it is interrupted. */
    private static final Duration GRACE = Duration.ofSeconds(10);

    /** Performs the run with a given index. */
    private final IntFunction<Sim> play;

    private final long[] seeds;
    private final Duration hang;
    private final Listener listener;

    /** The index of the next seed to start. */
    private final AtomicInteger next = new AtomicInteger();

    private final Semaphore ahead = new Semaphore(0);
    private final FairClock clock = new FairClock();
    private final BlockingQueue<Result> finished = new LinkedBlockingQueue<>();

    /** Results that wait for those of earlier seeds, by index. */
    private final Map<Integer, Result> waiting = new TreeMap<>();

    private final Reached checks = new Reached();
    private final Reached buggify = new Reached();
    private final Reached faults = new Reached();
    private final TreeMap<Integer, SeedFailure> failures = new TreeMap<>();
    private final long[] hashes;
    private int counted;
    private boolean isOver;
    private long events;
    private long nanos;

    /** Receives the progress and the results of a batch, on the thread that started it. */
    @FunctionalInterface
    public interface Listener {
        /** Receives the numbers of finished and of failed runs, several times a second. */
        void at(int ended, int failed);

        /** Receives each finished run, in the order of the seeds. Returns false if the run was skipped, so that its violation is not a failure. */
        default boolean ended(Sim run) {
            return true;
        }

        /** Returns whether the batch should stop after the run that {@link #ended} has just received. */
        default boolean hasEnough() {
            return false;
        }
    }

    private Batch(IntFunction<Sim> play, long[] seeds, Duration hang, Listener listener) {
        checkArgument(seeds.length > 0, "a batch needs at least one seed");
        this.play = play;
        this.seeds = seeds.clone();
        this.hang = hang;
        this.listener = listener;
        hashes = new long[seeds.length];
    }

    /**
     * Runs all seeds, and then the first seed again to check that it is deterministic.
     *
     * @param threads the number of concurrent runs
     * @param hang the real time after which a run fails and ends the batch; time in which other programs had the processors does not count. A
     *     spinning thread of a machine is named and ended, but a spinning test method cannot be stopped.
     */
    public static BatchReport run(Simulation simulation, long[] seeds, Budget budget, int threads, Duration hang) {
        return run(simulation, seeds, budget, threads, hang, (ended, failed) -> {});
    }

    /** Like {@link #run(Simulation, long[], Budget, int, Duration)}, with a listener. */
    public static BatchReport run(
            Simulation simulation, long[] seeds, Budget budget, int threads, Duration hang, Listener listener) {
        Batch batch = new Batch(index -> Sim.play(simulation, seeds[index], budget, new Trace()), seeds, hang, listener);
        batch.run(threads);
        batch.repeatFirst();
        return batch.report();
    }

    /** Runs each seed at most once, with a trace from which a {@link Fingerprint} can be taken. The caller checks determinism. */
    public static BatchReport runEach(
            Simulation simulation, long[] seeds, Budget budget, int threads, Duration hang, Listener listener) {
        IntFunction<Sim> play = index -> Sim.play(simulation, seeds[index], budget, Trace.withCheckpoints(Fingerprint.EVERY));
        return new Batch(play, seeds, hang, listener).run(threads);
    }

    /** Runs each branch at most once, with a trace that has checkpoints and signals. */
    @Internal
    public static BatchReport runBranches(
            Simulation simulation, List<Branch> branches, Budget budget, int threads, Duration hang, Listener listener) {
        long[] seeds = branches.stream().mapToLong(branch -> branch.given().seed()).toArray();
        IntFunction<Sim> play = index -> Sim.play(
                simulation, branches.get(index), budget, Trace.withCheckpoints(Fingerprint.EVERY).withSignals());
        return new Batch(play, seeds, hang, listener).run(threads);
    }

    /** Runs one seed once with the given trace, and ends the run if it hangs. */
    public static BatchReport runOnce(
            Simulation simulation, long seed, Budget budget, Trace trace, Duration hang, Listener listener) {
        return new Batch(any -> Sim.play(simulation, seed, budget, trace), new long[] {seed}, hang, listener).run(1);
    }

    /** Runs a plan once with the given trace, and ends the run if it hangs. */
    public static BatchReport runOnce(
            Simulation simulation, Plan plan, Budget budget, Trace trace, Duration hang, Listener listener) {
        long[] seed = {plan.seed()};
        return new Batch(any -> Sim.play(simulation, plan, budget, trace), seed, hang, listener).run(1);
    }

    private BatchReport run(int threads) {
        checkArgument(threads > 0, "threads must be positive, but is %s", threads);
        List<Worker> workers = new ArrayList<>();
        while (workers.size() < Math.min(threads, seeds.length)) {
            workers.add(new Worker());
        }
        ahead.release(workers.size() == 1 ? 1 : AHEAD_MAX * workers.size());
        workers.forEach(Worker::start);
        try {
            while (!isOver) {
                Result result = finished.poll(POLL_MILLIS, TimeUnit.MILLISECONDS);
                if (result != null) {
                    waiting.putIfAbsent(result.index(), result);
                }
                abandonHanging(workers);
                countWaiting();
                listener.at(counted, failures.size());
            }
            startNoMore(workers);
            awaitSurplusRuns(workers);
        } catch (InterruptedException e) {
            startNoMore(workers);
            workers.forEach(Worker::interrupt);
            Thread.currentThread().interrupt();
            throw new IllegalStateException("the batch was interrupted", e);
        } finally {
            startNoMore(workers);
        }
        return report();
    }

    private void startNoMore(List<Worker> workers) {
        next.set(seeds.length);
        ahead.release(workers.size());
    }

    /** Waits for runs whose results are not needed. An interrupt could close a jar file that later runs share. */
    private void awaitSurplusRuns(List<Worker> workers) throws InterruptedException {
        for (Worker worker : workers) {
            while (worker.isAlive() && !worker.isAbandoned) {
                worker.join(POLL_MILLIS);
                abandonHanging(workers);
            }
        }
    }

    private void countWaiting() {
        while (!isOver && waiting.containsKey(counted)) {
            Result result = waiting.remove(counted++);
            if (result instanceof Finished run) {
                count(run.index(), run.sim());
                isOver = counted == seeds.length || listener.hasEnough();
            } else if (result instanceof Hung run) {
                failures.put(run.index(), run.failure());
                isOver = true;
            }
            if (!isOver) {
                ahead.release();
            }
        }
    }

    private void count(int index, Sim sim) {
        hashes[index] = sim.world().trace().hash();
        events += sim.world().steps();
        nanos += sim.world().now();
        checks.add(sim.checks().reached());
        buggify.add(sim.buggify().fired());
        faults.add(Maps.transformValues(sim.nemesis().effects(), Effect::felt));
        Violation violation = sim.violation();
        Throwable where = sim.checks().where();
        if (listener.ended(sim) && violation != null && where != null) {
            failures.put(index, new SeedFailure(sim.seed(), sim.world().trace().hashText(), violation, where));
        }
    }

    private void abandonHanging(List<Worker> workers) {
        clock.update();
        for (Worker worker : workers) {
            Task task = worker.task;
            if (task != null && !worker.isAbandoned && clock.now() - task.begun() > hang.toNanos()) {
                next.set(seeds.length);
                Throwable where = worker.abandon();
                String detail = "still running after " + hang.toSeconds() + " s of real time"
                        + (where instanceof SpinningError ? ": " + where.getMessage() : "");
                SeedFailure failure = new SeedFailure(seeds[task.index()], "", new Violation("Hang", 0, detail), where);
                waiting.put(task.index(), new Hung(task.index(), failure));
            }
        }
    }

    private void repeatFirst() {
        boolean hasHung =
                failures.values().stream().anyMatch(failure -> failure.hash().isEmpty());
        if (hasHung || failures.containsKey(0)) {
            return;
        }
        Trace again = play.apply(0).world().trace();
        if (again.hash() != hashes[0]) {
            String detail = String.format(
                    Locale.ROOT,
                    "two runs of the same seed have the hashes %016x and %s, so the simulation is not deterministic",
                    hashes[0],
                    again.hashText());
            failures.put(
                    0,
                    new SeedFailure(seeds[0], "", new Violation("Determinism", 0, detail), new AssertionError(detail)));
        }
    }

    private BatchReport report() {
        long hash = 0;
        for (long one : hashes) {
            hash = Mixer.fold(hash, one);
        }
        return new BatchReport(
                counted,
                List.copyOf(failures.values()),
                checks,
                buggify,
                faults,
                events,
                nanos,
                String.format(Locale.ROOT, "%016x", hash));
    }

    private record Task(int index, long begun) {}

    private sealed interface Result {
        int index();
    }

    private record Finished(int index, Sim sim) implements Result {}

    private record Hung(int index, SeedFailure failure) implements Result {}

    private final class Worker extends Thread {
        /** The current run; null between two runs. */
        private volatile @Nullable Task task;

        /** The exception with which the previous run failed, if it failed. */
        private volatile @Nullable Throwable thrown;

        private boolean isAbandoned;

        Worker() {
            super("sim");
            setDaemon(true);
        }

        /** Tries to end a hanging run. Returns an exception with the stack at which the run hung. */
        Throwable abandon() {
            isAbandoned = true;
            AssertionError where = new AssertionError("the run hung here");
            where.setStackTrace(getStackTrace());
            interrupt();
            Uninterruptibles.joinUninterruptibly(this, GRACE);
            Throwable spinning = thrown;
            return spinning instanceof SpinningError ? spinning : where;
        }

        @Override
        public void run() {
            while (next.get() < seeds.length) {
                ahead.acquireUninterruptibly();
                int index = next.getAndIncrement();
                if (index < seeds.length) {
                    task = new Task(index, clock.now());
                    Sim sim = play.apply(index);
                    thrown = sim.checks().where();
                    task = null;
                    finished.add(new Finished(index, sim));
                }
            }
        }
    }
}
