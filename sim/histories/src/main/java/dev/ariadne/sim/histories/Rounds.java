package dev.ariadne.sim.histories;

import dev.ariadne.sim.harness.HistoryHarness;
import dev.ariadne.sim.harness.Sim;
import dev.ariadne.sim.schedule.DenseSchedule;
import dev.ariadne.sim.thread.WaitingThreads;
import dev.ariadne.sim.workload.load.ClientRounds;
import dev.ariadne.sim.workload.load.RoundBarrier;
import dev.ariadne.sim.world.Draws;
import java.util.List;

/** Runs the clients on machines in the rounds of a dense run. In a plan, the operations with the same time form one round. */
final class Rounds implements ClientRounds {
    /** A workload has twice as many, but it fails at once, whereas each trial of a history runs to its end. */
    private static final int OPERATIONS = 240;

    /** Each indeterminate write can double the work of the checker, so no further round is generated after this many. */
    private static final int INDETERMINATE_MAX = 12;

    /** Gives each round its own time, even if its operations take none. */
    private static final long GAP_NANOS = 1_000;

    private final Sim sim;
    private final HistoryHarness harness;
    private final DenseSchedule schedule;
    private final List<Script> scripts;
    private final WaitingThreads gate = new WaitingThreads();
    private final RoundBarrier barrier;
    private final int operationsPerRound;
    private final long pauseNanos;
    private int indeterminate;
    private long latestStart;
    private boolean isOver;

    /** @param usualPauseNanos the mean time between two operations of a client in other runs */
    Rounds(Sim sim, DenseSchedule schedule, List<Script> scripts, Draws draws, long usualPauseNanos) {
        this.sim = sim;
        this.schedule = schedule;
        this.scripts = scripts;
        harness = HistoryHarness.of(sim);
        barrier = new RoundBarrier(scripts.size(), gate);
        operationsPerRound = RoundBarrier.operationsPerThread(draws);
        pauseNanos = harness.pausesRounds() ? operationsPerRound * usualPauseNanos : GAP_NANOS;
    }

    /** Returns the number of operations that each script needs. */
    int operationsPerClient() {
        return barrier.roundsFor(OPERATIONS, operationsPerRound) * operationsPerRound;
    }

    /** Blocks the current client until the scripts have their next round, or the rounds have ended. */
    void awaitNext() {
        barrier.await(this::begin, this::hasRoundsLeft);
    }

    private void begin() {
        if (isOver) {
            return;
        }
        if (nextTime() == Long.MAX_VALUE && indeterminate < INDETERMINATE_MAX) {
            scripts.forEach(script -> script.listDrafts(operationsPerRound, pauseNanos));
        }
        long start = nextTime();
        if (start == Long.MAX_VALUE) {
            isOver = true;
            return;
        }
        latestStart = Math.max(start, sim.world().now());
        int operations = 0;
        for (Script script : scripts) {
            operations += script.beginRound(start);
        }
        schedule.beginRound(operations);
    }

    private long nextTime() {
        return scripts.stream().mapToLong(Script::nextListedTime).min().orElseThrow();
    }

    void countIndeterminateWrite() {
        indeterminate++;
    }

    @Override
    public boolean hasRoundsLeft() {
        return !isOver;
    }

    @Override
    public long latestStart() {
        return latestStart;
    }

    @Override
    public void end() {
        isOver = true;
        gate.wakeAll();
    }
}
