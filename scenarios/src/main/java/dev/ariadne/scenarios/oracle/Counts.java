package dev.ariadne.scenarios.oracle;

import dev.ariadne.sim.harness.Sim;
import dev.ariadne.sim.network.NetworkCounters;
import dev.ariadne.sim.process.SimProcess;
import java.util.EnumMap;

/** Holds a total for each {@link Count}. */
public final class Counts {
    private final EnumMap<Count, Long> sums = new EnumMap<>(Count.class);

    public void add(Count count, long amount) {
        sums.merge(count, amount, Long::sum);
    }

    public void addAll(Counts other) {
        other.sums.forEach(this::add);
    }

    public long get(Count count) {
        return sums.getOrDefault(count, 0L);
    }

    /** Adds the messages, disk calls, events and simulated time of a finished run. */
    public void addTotalsOf(Sim sim) {
        NetworkCounters network = sim.network().counters();
        add(Count.MESSAGES_DELIVERED, network.delivered());
        add(Count.MESSAGES_LOST, network.lost());
        add(Count.MESSAGES_CUT_OFF, network.cutOff());
        for (SimProcess process : sim.supervisor().processes()) {
            add(Count.DISK_COMPLETIONS, process.disk().completions());
            add(Count.WRITES_LOST_BY_POWER, process.disk().lostByPower());
        }
        add(Count.EVENTS, sim.world().steps());
        add(Count.SIMULATED_MILLIS, sim.world().now() / 1_000_000);
    }
}
