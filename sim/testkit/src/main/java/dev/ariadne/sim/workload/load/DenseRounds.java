package dev.ariadne.sim.workload.load;

import dev.ariadne.sim.hook.RaceHooks;
import dev.ariadne.sim.schedule.DenseSchedule;
import dev.ariadne.sim.thread.SimThread;
import dev.ariadne.sim.world.Draws;

/**
 * The barrier between the rounds of one load in a dense run. A round begins as soon as all threads have ended the previous one, and no sooner, so that
 * later operations cannot rescue a stranded thread. For a service that rejects that pace, each round is a usual turn, and is followed by a pause.
 */
final class DenseRounds implements Pace {
    /** More operations find more races for each boot, but make a failure more expensive to shrink. */
    private static final int OPERATIONS = 480;

    /** A final check reads the data of each operation up to three times. */
    private static final int OPERATIONS_WITH_FINAL_CHECK = 60;

    private static final int ROUNDS_MIN = 5;

    /** Most races need only one operation in each thread, but some need a thread that returns for another. */
    private static final int[] OPERATIONS_PER_THREAD = {1, 1, 2, 3};

    private final int operationsPerThread;
    private final Load load;
    private final DenseSchedule schedule;
    private final int threads;
    private final Draws draws;
    private final boolean hasPauses;
    private int left;
    private long nextStart;
    private int arrived;

    /** Begins the first round. */
    DenseRounds(DenseSchedule schedule, Load load) {
        this.load = load;
        this.schedule = schedule;
        threads = load.settings().threads();
        int operations = load.settings().isReadAtEnd() ? OPERATIONS_WITH_FINAL_CHECK : OPERATIONS;
        draws = load.harness().world().draws("workload.rounds");
        hasPauses = load.harness().pausesRounds();
        operationsPerThread = hasPauses
                ? new Pace.Steady(load).operationsPerTurn()
                : OPERATIONS_PER_THREAD[draws.nextInt(OPERATIONS_PER_THREAD.length)];
        left = Math.max(ROUNDS_MIN, operations / (threads * operationsPerThread));
        schedule.beginRound(threads * operationsPerThread);
    }

    @Override
    public int operationsPerTurn() {
        return operationsPerThread;
    }

    @Override
    public void awaitTurn(Load.Worker worker) {
        int leftBefore = left;
        if (++arrived == threads) {
            arrived = 0;
            if (hasPauses) {
                // A fixed pause would give the rounds the same phase as the program's timers.
                long interval = load.settings().interval().toNanos();
                nextStart = SimThread.simulate(() -> load.now() + interval + draws.nextLong(interval));
            }
            if (--left > 0) {
                schedule.beginRound(threads * operationsPerThread);
            } else {
                load.pause();
            }
            RaceHooks.report(RaceHooks.Event.BARRIER, null);
            SimThread.simulate(load.gate::wakeAll);
        }
        while (load.hasDenseRoundsLeft() && left == leftBefore) {
            load.await(Long.MAX_VALUE);
        }
        while (load.hasDenseRoundsLeft() && load.now() < nextStart) {
            load.await(nextStart - load.now());
        }
    }

    @Override
    public void threadsReplaced() {
        arrived = 0;
    }
}
