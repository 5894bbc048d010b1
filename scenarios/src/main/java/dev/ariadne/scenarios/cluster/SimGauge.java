package dev.ariadne.scenarios.cluster;

import dev.ariadne.raft.node.Workers;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.function.LongSupplier;

/** A gauge for a simulated actor, which runs ahead of the loop. The loop sees each value only when its time has come. */
final class SimGauge implements Workers.Gauge {
    private record Update(long at, long value) {}

    private final LongSupplier clock;
    private final Deque<Update> pending = new ArrayDeque<>();
    private long value;

    /** @param clock returns the simulated time of the calling actor or loop */
    SimGauge(LongSupplier clock) {
        this.clock = clock;
    }

    @Override
    public void set(long newValue) {
        pending.add(new Update(clock.getAsLong(), newValue));
    }

    @Override
    public long get() {
        while (!pending.isEmpty() && pending.element().at() < clock.getAsLong()) {
            value = pending.remove().value();
        }
        return value;
    }
}
