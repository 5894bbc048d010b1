package dev.ariadne.sim.workload.http;

import dev.ariadne.sim.thread.SimThread;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;

/**
 * Lets a script wait for the background work that a request with {@code eventually} needs. Without faults, the script repeats that request until it
 * succeeds, and measures the time. Later operations wait for that time instead, because under faults a failed write may have taken effect, and its
 * repetition could then duplicate it. A step is the index of a request, and times are nanoseconds.
 */
final class BackgroundWaits {
    private final RunContext context;
    private final boolean checksEffects;
    private final Map<Integer, Long> waits = new TreeMap<>();

    BackgroundWaits(RunContext context, boolean checksEffects) {
        this.context = context;
        this.checksEffects = checksEffects;
    }

    /** Returns whether to repeat a request that has got an error. Without the check of effects, the faults may have begun before any measurement. */
    boolean mayRepeat(ScriptRequest request) {
        return request.isEventual && (context.isCalm() || (!checksEffects && !context.faultsAreActive()));
    }

    /** Records that a request has succeeded only after repetitions, which have taken the given time after its wait. */
    void extend(int step, long waited, long nanos) {
        if (context.isCalm()) {
            SimThread.simulate(() -> waits.merge(step, waited + nanos, Math::max));
        }
    }

    long nanosBefore(int step) {
        return SimThread.simulate(() -> waits.getOrDefault(step, 0L));
    }

    /** The wait is longer after a fault, because no repetition can then correct it. */
    void awaitWorkBefore(int step) throws InterruptedException {
        long nanos = nanosBefore(step);
        if (nanos > 0) {
            TimeUnit.NANOSECONDS.sleep(context.isCalm() ? nanos : 2 * nanos);
        }
    }
}
