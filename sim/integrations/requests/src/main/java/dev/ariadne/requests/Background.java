package dev.ariadne.requests;

import dev.ariadne.sim.suite.requests.Anomaly.Fault;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import org.jspecify.annotations.Nullable;

/**
 * Traces the threads that have no request during one experiment, such as those of listeners and pollers. All their statements count as work for the
 * experiment's requests, except for the service's {@link Routine}.
 */
final class Background implements Tracer {
    private static volatile @Nullable Background current;

    /** The thread that performs the experiments. It only reads and restores rows. */
    private final Thread explorer = Thread.currentThread();

    private final Routine routine;
    private final Intervention intervention;
    private final boolean keepsStacks;
    private final List<Execution> executions = new CopyOnWriteArrayList<>();

    /** The request to which each borrowed connection belongs. */
    private final Map<Object, Execution> owners = new ConcurrentHashMap<>();

    /** The connections whose open transactions have changed a row for a request. */
    private final Set<Object> working = ConcurrentHashMap.newKeySet();

    /** The start of the statement that each thread is executing. */
    private final Map<Thread, Long> running = new ConcurrentHashMap<>();

    private final AtomicInteger holdable = new AtomicInteger();
    private final AtomicInteger commits = new AtomicInteger();
    private volatile @Nullable Thread heldThread;
    private volatile long latestWorkNanos = System.nanoTime();

    private Background(Routine routine, Intervention intervention, boolean keepsStacks) {
        this.routine = routine;
        this.intervention = intervention;
        this.keepsStacks = keepsStacks;
    }

    /** Replaces the background of the previous experiment. */
    static Background begin(Routine routine, Intervention intervention, boolean keepsStacks) {
        Background background = new Background(routine, intervention, keepsStacks);
        current = background;
        return background;
    }

    static void end() {
        current = null;
    }

    static @Nullable Background ofCurrentThread() {
        Background background = current;
        return background == null || background.explorer.equals(Thread.currentThread()) ? null : background;
    }

    /** Adds a request that is about to start. Statements before the first request are not recorded. */
    Execution add(Execution execution) {
        executions.add(execution);
        return execution;
    }

    @Override
    public boolean before(Step step) throws InterruptedException {
        if (!executions.isEmpty()) {
            owners.computeIfAbsent(step.connection(), any -> probableOwner());
            if (step.writes() ? !routine.polls(step.sql()) : step.commits() && working.contains(step.connection())) {
                holdable.incrementAndGet();
                boolean hadHappened = intervention.hasHappened();
                intervention.beforeStatement();
                if (!hadHappened && intervention.hasHappened()) {
                    heldThread = Thread.currentThread();
                }
            }
        }
        running.put(Thread.currentThread(), System.nanoTime());
        return false;
    }

    /** No framework says which request has caused a task. The experiments are arranged so that it is the request that was active last. */
    private Execution probableOwner() {
        return Thread.currentThread().equals(heldThread)
                ? executions.get(0)
                : executions.stream()
                        .max(Comparator.comparingLong(Execution::latestNanos))
                        .orElseThrow();
    }

    @Override
    public boolean after(Step step, Outcome outcome) {
        running.remove(Thread.currentThread());
        boolean isWork = step.writes() && outcome.changedRows().orElse(1) > 0 && !routine.keepsWriting(step.sql());
        boolean endsTransaction = step.commits() || step.sql().equals(TracedConnection.ROLLBACK);
        boolean endsWork = endsTransaction && (working.remove(step.connection()) || isWork);
        if (isWork && !endsTransaction) {
            working.add(step.connection());
        }
        if (isWork || endsWork) {
            latestWorkNanos = System.nanoTime();
        }
        Execution owner = owners.get(step.connection());
        if (owner == null) {
            return false;
        }
        boolean commitsWork = endsWork && outcome.commits();
        commits.addAndGet(commitsWork ? 1 : 0);
        boolean isLost = commitsWork && intervention.afterCommit();
        if (isWork || endsWork || ((step.writes() || !endsTransaction) && !routine.polls(step.sql()))) {
            Fault fault = isLost ? Fault.LOST_RESPONSE : Fault.NONE;
            owner.background.add(outcome.of(step, fault, /* inBackground= */ true, keepsStacks));
        }
        return isLost;
    }

    /** Returns the time of the latest change of a row, or else that of the experiment's start. */
    long latestWorkNanos() {
        return latestWorkNanos;
    }

    boolean hasStatementFromBefore(long nanos) {
        return running.values().stream().anyMatch(start -> start < nanos);
    }

    /** Returns the number of writes and commits at which an {@link Intervention} could have held a thread. */
    int holdable() {
        return holdable.get();
    }

    /** Returns the number of commits whose responses an {@link Intervention} could have lost. */
    int commits() {
        return commits.get();
    }
}
