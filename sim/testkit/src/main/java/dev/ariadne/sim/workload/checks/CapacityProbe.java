package dev.ariadne.sim.workload.checks;

import dev.ariadne.sim.check.Alarm;
import dev.ariadne.sim.check.GenericCheck;
import dev.ariadne.sim.machine.Machine;
import dev.ariadne.sim.machine.RunningProcess;
import dev.ariadne.sim.network.Latency;
import dev.ariadne.sim.network.LinkQuality;
import dev.ariadne.sim.workload.load.Harness;
import dev.ariadne.sim.workload.load.Load;
import dev.ariadne.sim.workload.load.Reference;
import java.time.Duration;
import java.util.List;

/**
 * Counts the connections that a load can use at once. A pool can lose a slot although it closes the socket, so no count of resources shows that
 * leak. The probe delays the requests and runs the operation in many threads, which makes the pool grow to its limit.
 */
public final class CapacityProbe {
    private static final int THREADS = 32;

    /** Without a limit, the number of connections depends on the schedule, so the probe counts no further than this. */
    private static final int CONNECTIONS_MAX = 16;

    private static final Duration DELAY = Duration.ofMillis(50);

    /** Some pools open one connection at a time. A run gets more time than the reference run, so that a slow pool is not mistaken for a small one. */
    private static final Duration REFERENCE_TIME = Duration.ofSeconds(5);

    private static final Duration TIME = Duration.ofSeconds(15);
    private static final String CONNECTIONS = "connections";

    private final Load load;
    private final Harness harness;
    private final long start;
    private long peak;
    private boolean isProbing = true;

    private CapacityProbe(Load load, Harness harness) {
        this.load = load;
        this.harness = harness;
        start = harness.world().now();
    }

    public static void run(Load load) {
        Harness harness = load.harness();
        Reference reference = harness.reference();
        String name = load.measurement(CONNECTIONS);
        if (reference.isBeingMeasured()) {
            reference.put(name, new CapacityProbe(load, harness).count(CONNECTIONS_MAX, REFERENCE_TIME));
            return;
        }
        long usual = reference.get(name).orElse(0);
        long usable = new CapacityProbe(load, harness).count(usual, TIME);
        if (usable < usual) {
            harness.alarms()
                    .raise(
                            GenericCheck.CAPACITY,
                            new Alarm("With " + THREADS + " concurrent operations, " + load.name() + " has "
                                    + (usable == 1 ? "only 1 of its" : Long.toString(usable))
                                    + " connections in use, but " + usual + " without faults. Its pool has lost "
                                    + (usual - usable) + " of its slots."));
        }
    }

    private long count(long enough, Duration time) {
        Machine own = load.machine();
        List<Machine> peers =
                harness.machines().stream().filter(peer -> !peer.equals(own)).toList();
        LinkQuality slow = LinkQuality.of(new Latency.Constant(DELAY.toNanos())).withOrder();
        peers.forEach(peer -> harness.network().quality(own.id(), peer.id(), slow));
        for (int i = 0; i < THREADS; i++) {
            load.startProbeThread(() -> isProbing);
        }
        harness.poll(time, () -> {
            peak = Math.max(peak, connectionsInUse());
            return peak >= enough;
        });
        isProbing = false;
        peers.forEach(peer -> harness.network().commonQuality(own.id(), peer.id()));
        return Math.min(peak, enough);
    }

    private long connectionsInUse() {
        long elapsed = harness.world().now() - start;
        return RunningProcess.of(load.machine()).stream()
                .flatMap(process -> process.sockets().connections().stream())
                .filter(each -> each.isOutgoing() && !each.hasEnded() && each.unusedNanos() < elapsed)
                .count();
    }
}
