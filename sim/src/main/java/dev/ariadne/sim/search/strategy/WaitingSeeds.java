package dev.ariadne.sim.search.strategy;

import dev.ariadne.sim.nemesis.Branch;
import dev.ariadne.sim.run.Strategy;
import dev.ariadne.sim.search.Sweep;
import java.util.List;

/** The runs of another strategy that have not started. The sweep replaces most of them, and the others keep their random faults. */
final class WaitingSeeds {
    /** The number of random seeds that precede the sweep, or that follow the first stage of a costly test. */
    static final int LEADING = 3;

    /** One in this many runs is a random seed, during the first round of the sweep and after it. */
    private static final int RANDOM_ONE_IN = 4;

    private static final int LATER_RANDOM_ONE_IN = 2;

    private List<Branch> waiting = List.of();
    private long turns;

    void refillIfEmpty(Strategy source, long finished) {
        waiting = waiting.isEmpty() ? source.nextGeneration(finished) : waiting;
    }

    int size() {
        return waiting.size();
    }

    long nextSeed() {
        return waiting.get(0).given().seed();
    }

    List<Branch> take(long count) {
        int size = (int) Math.min(count, waiting.size());
        List<Branch> taken = waiting.subList(0, size);
        waiting = waiting.subList(size, waiting.size());
        return taken;
    }

    /** Begins the next turn, and returns whether it belongs to a random seed. */
    boolean nextTurnIsRandom(Sweep sweep) {
        return ++turns % (sweep.hasTriedAll() ? LATER_RANDOM_ONE_IN : RANDOM_ONE_IN) == 0;
    }

    long turns() {
        return turns;
    }
}
