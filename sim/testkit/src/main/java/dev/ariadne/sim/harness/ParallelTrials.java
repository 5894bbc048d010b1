package dev.ariadne.sim.harness;

import static com.google.common.base.Preconditions.checkArgument;

import com.google.common.util.concurrent.Futures;
import dev.ariadne.sim.nemesis.Plan;
import dev.ariadne.sim.nemesis.Trials;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.FutureTask;
import java.util.function.Predicate;
import org.jetbrains.annotations.ApiStatus.Internal;

/** Runs the plan that the shrinker requests. Meanwhile, other threads speculatively run the plans that it is likely to request next. */
@Internal
public final class ParallelTrials implements Trials, AutoCloseable {
    private final Predicate<Plan> fails;
    private final int aheadMax;
    private final ExecutorService workers;

    /** The speculative runs, whether or not they have started. */
    private Map<Plan, FutureTask<Boolean>> ahead = new LinkedHashMap<>();

    /**
     * @param fails runs a plan and returns whether it fails; several threads call it concurrently
     * @param threads the number of threads, including the calling thread
     */
    public ParallelTrials(Predicate<Plan> fails, int threads) {
        checkArgument(threads > 0, "threads must be positive, but is %s", threads);
        this.fails = fails;
        aheadMax = threads - 1;
        workers = Executors.newFixedThreadPool(Math.max(1, aheadMax), action -> {
            Thread thread = new Thread(action, "trial");
            thread.setDaemon(true);
            return thread;
        });
    }

    @Override
    public boolean fails(Plan plan, List<Plan> next) {
        Map<Plan, FutureTask<Boolean>> before = ahead;
        FutureTask<Boolean> asked = before.containsKey(plan) ? before.remove(plan) : run(plan);
        ahead = new LinkedHashMap<>();
        for (Plan one : next.subList(0, Math.min(aheadMax, next.size()))) {
            FutureTask<Boolean> begun = before.remove(one);
            ahead.put(one, begun == null ? run(one) : begun);
            if (begun == null) {
                workers.execute(ahead.get(one));
            }
        }
        before.values().forEach(unneeded -> unneeded.cancel(false));
        asked.run(); // unless a worker has started it
        return Boolean.TRUE.equals(Futures.getUnchecked(asked));
    }

    private FutureTask<Boolean> run(Plan plan) {
        return new FutureTask<>(() -> fails.test(plan));
    }

    /** Cancels the speculative runs. */
    @Override
    public void close() {
        workers.shutdownNow();
    }
}
