package dev.ariadne.sim.workload.load;

import dev.ariadne.sim.schedule.DenseSchedule;
import dev.ariadne.sim.thread.SimThread;
import dev.ariadne.sim.world.Draws;

/** The rounds of one load in a dense run. For a service that rejects their pace, each round is a usual turn, and is followed by a pause. */
final class DenseRounds implements Pace {
    /** More operations find more races for each boot, but make a failure more expensive to shrink. */
    private static final int OPERATIONS = 480;

    /** A final check reads the data of each operation up to three times. */
    private static final int OPERATIONS_WITH_FINAL_CHECK = 60;

    private final int operationsPerThread;
    private final Load load;
    private final DenseSchedule schedule;
    private final int threads;
    private final RoundBarrier barrier;
    private final Draws draws;
    private final boolean hasPauses;
    private int left;
    private long nextStart;

    /** Begins the first round. */
    DenseRounds(DenseSchedule schedule, Load load) {
        this.load = load;
        this.schedule = schedule;
        threads = load.settings().threads();
        int operations = load.settings().isReadAtEnd() ? OPERATIONS_WITH_FINAL_CHECK : OPERATIONS;
        draws = load.harness().world().draws("workload.rounds");
        hasPauses = load.harness().pausesRounds();
        operationsPerThread =
                hasPauses ? new Pace.Steady(load).operationsPerTurn() : RoundBarrier.operationsPerThread(draws);
        barrier = new RoundBarrier(threads, load.gate);
        left = barrier.roundsFor(operations, operationsPerThread);
        schedule.beginRound(threads * operationsPerThread);
    }

    @Override
    public int operationsPerTurn() {
        return operationsPerThread;
    }

    @Override
    public void awaitTurn(Load.Worker worker) {
        barrier.await(this::beginNextRound, load::hasDenseRoundsLeft);
        while (load.hasDenseRoundsLeft() && load.now() < nextStart) {
            load.await(nextStart - load.now());
        }
    }

    private void beginNextRound() {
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
    }

    @Override
    public void threadsReplaced() {
        barrier.threadsReplaced();
    }
}
