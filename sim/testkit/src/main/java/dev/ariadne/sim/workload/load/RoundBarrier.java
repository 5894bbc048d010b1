package dev.ariadne.sim.workload.load;

import dev.ariadne.sim.hook.RaceHooks;
import dev.ariadne.sim.machine.RunningProcess;
import dev.ariadne.sim.thread.SimThread;
import dev.ariadne.sim.thread.WaitingThreads;
import dev.ariadne.sim.world.Draws;
import java.util.function.BooleanSupplier;

/**
 * The barrier between the rounds of a dense run. A round begins as soon as all threads have ended the previous one, and no sooner, so that later
 * operations cannot rescue a stranded thread. The threads can belong to different machines.
 */
public final class RoundBarrier {
    private static final int ROUNDS_MIN = 5;

    /** Most races need only one operation in each thread, but some need a thread that returns for another. */
    private static final int[] OPERATIONS_PER_THREAD = {1, 1, 2, 3};

    private final int threads;
    private final WaitingThreads gate;
    private int arrived;
    private int openings;

    /** @param gate holds the waiting threads. Its owner must wake them when the rounds end early. */
    public RoundBarrier(int threads, WaitingThreads gate) {
        this.threads = threads;
        this.gate = gate;
    }

    /** Chooses the number of operations that each thread runs in a round. */
    public static int operationsPerThread(Draws draws) {
        return OPERATIONS_PER_THREAD[draws.nextInt(OPERATIONS_PER_THREAD.length)];
    }

    /** Returns the number of rounds that have about the given total of operations. */
    public int roundsFor(int operations, int operationsPerThread) {
        return Math.max(ROUNDS_MIN, operations / (threads * operationsPerThread));
    }

    /**
     * Blocks the current thread until all threads have arrived or the rounds have ended.
     *
     * @param beginRound runs on the last thread that arrives
     */
    public void await(Runnable beginRound, BooleanSupplier hasRoundsLeft) {
        int before = openings;
        if (++arrived == threads) {
            arrived = 0;
            openings++;
            beginRound.run();
            RaceHooks.report(RaceHooks.Event.BARRIER, null);
            SimThread.simulate(gate::wakeAll);
        }
        while (hasRoundsLeft.getAsBoolean() && openings == before) {
            SimThread.simulate(() -> gate.await(RunningProcess.currentThread()));
        }
    }

    /** Must be called when the threads have been replaced, because their process has restarted. */
    void threadsReplaced() {
        arrived = 0;
    }
}
