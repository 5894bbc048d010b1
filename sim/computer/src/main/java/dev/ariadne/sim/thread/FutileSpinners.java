package dev.ariadne.sim.thread;

import dev.ariadne.sim.loop.LoopCode;
import dev.ariadne.sim.loop.LoopInputs;
import java.util.ArrayList;
import java.util.List;

/**
 * The threads of one run that are in {@linkplain dev.ariadne.sim.loop futile loops}. They skip time until something may have changed their state.
 * The threads of different machines can share the objects of the test.
 */
final class FutileSpinners {
    final LoopCode.Cache code = new LoopCode.Cache();

    private final List<LoopWatch> all = new ArrayList<>();
    private long disturbances;

    void add(LoopWatch spinner) {
        all.add(spinner);
    }

    void remove(LoopWatch spinner) {
        all.remove(spinner);
    }

    /** Must be called when the driver has run, or a thread that is not in a futile loop. */
    void disturb() {
        disturbances++;
        for (int i = 0; i < all.size(); i++) {
            all.get(i).endSkip();
        }
    }

    long disturbances() {
        return disturbances;
    }

    /** Returns whether another of these threads may be waiting for a counter that a loop increments. */
    boolean mayAwaitCounters(LoopWatch counting, LoopInputs loop) {
        return all.stream().anyMatch(other -> other != counting && other.mayReadCountersOf(loop));
    }
}
