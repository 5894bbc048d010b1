package dev.ariadne.scenarios.node;

import dev.ariadne.kvstore.command.KvOperation;
import dev.ariadne.raft.log.Bytes;
import dev.ariadne.scenarios.machines.store.KeepAliveClient;
import dev.ariadne.scenarios.machines.store.PacedWriter;
import dev.ariadne.scenarios.machines.store.Throughput;
import dev.ariadne.sim.harness.Sim;
import java.time.Duration;
import java.util.List;

/**
 * Checks the service level at the start of a long outage. If a majority stays healthy, the outage may halve the throughput only for {@link
 * PacedWriter#HALVED_MAX}. The writer works only around that time, because a load throughout the run would be expensive.
 */
final class OutageCheck {
    /** The name under which {@code --stats} counts the outages that had a healthy majority. */
    static final String CONDITION = "throughput-checked";

    /** The shortest outage that can exceed the bound. */
    static final Duration MEASURED = PacedWriter.HALVED_MAX.plusSeconds(2);

    private static final Duration WARM_UP = Duration.ofMillis(1_500);
    private static final Duration PACE = Duration.ofMillis(200);
    private static final KvOperation WRITE = new KvOperation.Put(Bytes.utf8("alive"), Bytes.EMPTY);

    private final Sim sim;
    private final LivenessCheck liveness;
    private final Throughput throughput = new Throughput();
    private final PacedWriter writer;
    private final long start;

    /** @param start the time at which the outage begins */
    OutageCheck(Sim sim, KeepAliveClient http, List<Integer> machines, LivenessCheck liveness, long start) {
        this.sim = sim;
        this.liveness = liveness;
        this.start = start;
        long firstTurn = Math.max(0, start - WARM_UP.toNanos());
        writer = new PacedWriter(sim, http, () -> machines, throughput, PACE, firstTurn);
        sim.world().schedule(firstTurn, this::write);
        sim.world().schedule(start + MEASURED.toNanos(), this::check);
    }

    private void write() {
        if (sim.world().now() < start + MEASURED.toNanos()) {
            writer.start(WRITE, outcome -> sim.after(writer.nextDelay(), this::write));
        }
    }

    private void check() {
        long now = sim.world().now();
        int usual = throughput.perSecond(start);
        boolean applies = usual > 0 && liveness.healthyMajoritySince(start).isPresent();
        sim.sometimes(CONDITION, applies);
        sim.always(
                "Throughput",
                !applies || throughput.halvedSeconds(start, now, usual) <= PacedWriter.HALVED_MAX.toSeconds(),
                () -> liveness.describe("a majority was healthy, but " + throughput.describe(start, now, usual)));
    }
}
