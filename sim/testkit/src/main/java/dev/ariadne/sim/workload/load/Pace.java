package dev.ariadne.sim.workload.load;

import dev.ariadne.sim.thread.SimThread;

/** Decides when a thread of a load starts its next operations. */
sealed interface Pace permits Pace.Steady, Pace.Brief, LightLoad, DenseRounds {
    int operationsPerTurn();

    /** Blocks the current thread, which has ended a turn, until its next turn. */
    void awaitTurn(Load.Worker worker);

    /** Must be called when the threads have been replaced, because their process has restarted. */
    default void threadsReplaced() {}

    /** After its last turn, a thread only completes its retries. It then waits until the faults have ended and the load is resumed. */
    record Brief(Load load, Pace usual, int turns) implements Pace {
        @Override
        public int operationsPerTurn() {
            return usual.operationsPerTurn();
        }

        @Override
        public void awaitTurn(Load.Worker worker) {
            usual.awaitTurn(worker);
            if (worker.retriedId == null
                    && SimThread.simulate(() -> load.turns().before(load.now()) >= turns
                            && load.harness().faultsAreActive())) {
                load.await(Long.MAX_VALUE);
            }
        }
    }

    /** All threads begin together at a fixed interval, because a race needs operations that overlap. */
    record Steady(Load load) implements Pace {
        @Override
        public int operationsPerTurn() {
            return 3;
        }

        @Override
        public void awaitTurn(Load.Worker worker) {
            long atLeast = worker.failingSince < 0 ? 0 : Load.PAUSE_AFTER_FAILURE;
            long interval = load.intervalOf(worker);
            load.await(atLeast + interval - (load.now() + atLeast - load.startedAt) % interval);
        }
    }
}
