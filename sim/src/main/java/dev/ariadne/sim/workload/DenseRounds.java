package dev.ariadne.sim.workload;

import dev.ariadne.sim.schedule.DenseSchedule;
import dev.ariadne.sim.world.Draws;

/**
 * The barrier between the rounds of one load in a dense run. A round begins as soon as all threads have ended the previous one, and no sooner, so that
 * later operations cannot rescue a stranded thread.
 */
final class DenseRounds {
    /** More operations find more races for each boot, but make a failure more expensive to shrink. */
    private static final int OPERATIONS = 480;

    /** The final check of a script reads the data of each operation up to three times. */
    private static final int OPERATIONS_WITH_FINAL_CHECK = 60;

    private static final int ROUNDS_MIN = 5;

    /** Most races need only one operation in each thread, but some need a thread that returns for another. */
    private static final int[] OPERATIONS_PER_THREAD = {1, 1, 2, 3};

    final int operationsPerThread;

    private final DenseSchedule schedule;
    private final int threads;
    private int left;
    private int arrived;

    /** Begins the first round. */
    DenseRounds(DenseSchedule schedule, Workload workload, Draws draws) {
        this.schedule = schedule;
        threads = workload.threads;
        boolean hasFinalCheck = workload.setup instanceof HttpScript script && script.isDurable;
        int operations = hasFinalCheck ? OPERATIONS_WITH_FINAL_CHECK : OPERATIONS;
        operationsPerThread = OPERATIONS_PER_THREAD[draws.nextInt(OPERATIONS_PER_THREAD.length)];
        left = Math.max(ROUNDS_MIN, operations / (threads * operationsPerThread));
        schedule.beginRound(threads * operationsPerThread);
    }

    /** Returns the number of rounds that have not ended. */
    int left() {
        return left;
    }

    /** Counts a thread that has ended its operations, and returns whether that ends the round. */
    boolean arrive() {
        if (++arrived < threads) {
            return false;
        }
        arrived = 0;
        if (--left > 0) {
            schedule.beginRound(threads * operationsPerThread);
        }
        return true;
    }

    /** Must be called when the threads have been replaced, because their process has restarted. */
    void restartRound() {
        arrived = 0;
    }
}
