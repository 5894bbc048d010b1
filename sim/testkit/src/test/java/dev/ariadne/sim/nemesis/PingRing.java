package dev.ariadne.sim.nemesis;

import static dev.ariadne.sim.nemesis.FaultKind.CRASH;
import static java.time.Duration.ofMillis;
import static org.assertj.core.api.Assertions.assertThat;

import dev.ariadne.sim.harness.Budget;
import dev.ariadne.sim.harness.Sim;
import dev.ariadne.sim.harness.Simulation;
import dev.ariadne.sim.process.Booted;
import dev.ariadne.sim.process.Host;
import dev.ariadne.sim.world.Trace;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;

/** Three event-driven programs. Every 20 ms, each sends a numbered PING to the next one, which submits a job and then responds with a PONG. */
final class PingRing {
    static final long MILLI = 1_000_000;
    static final long PERIOD = 20 * MILLI;

    /** A PING that node 2 has received. */
    record Ping(int number, long sent, long arrived) {
        long delay() {
            return arrived - sent;
        }
    }

    final List<Ping> pings = new ArrayList<>();

    /** The times at which node 2 has got the results of its jobs. */
    final List<Long> results = new ArrayList<>();

    private final Sim sim;

    PingRing(Sim sim) {
        this.sim = sim;
        for (int id = 1; id <= 3; id++) {
            sim.start(id, this::boot);
        }
    }

    private Booted boot(Host host) {
        Consumer<Integer> worker =
                host.startActor("worker", (List<Integer> jobs, Consumer<Integer> done) -> jobs.forEach(done), peer -> {
                    if (host.id() == 2) {
                        results.add(sim.world().now());
                    }
                    host.send(peer, new byte[0], "PONG");
                });
        ping(host, 0);
        return (from, bytes) -> {
            if (bytes.length > 0) {
                ByteBuffer in = ByteBuffer.wrap(bytes);
                if (host.id() == 2) {
                    pings.add(new Ping(in.getInt(), in.getLong(), sim.world().now()));
                }
                worker.accept(from);
            }
        };
    }

    private void ping(Host host, int number) {
        byte[] bytes = ByteBuffer.allocate(12)
                .putInt(number)
                .putLong(sim.world().now())
                .array();
        host.send(host.id() % 3 + 1, bytes, "PING " + number);
        host.after(PERIOD, () -> ping(host, number + 1));
    }

    List<Integer> numbers() {
        return pings.stream().map(Ping::number).toList();
    }

    Sim sim() {
        return sim;
    }

    /** Runs a seed, and requires that it passes. */
    static PingRing play(long seed, Faults faults) {
        List<PingRing> ring = new ArrayList<>();
        Sim sim = Sim.play(under(faults, ring), seed, Budget.USUAL, new Trace());
        assertThat(sim.violation()).isNull();
        return ring.get(0);
    }

    /** Runs the lines of a plan in a window of 150 ms, and requires that they pass. */
    static PingRing replay(String... lines) throws IOException {
        List<PingRing> ring = new ArrayList<>();
        Sim sim = Sim.play(under(Faults.of(CRASH).during(ofMillis(150)), ring), plan(lines), Budget.USUAL, new Trace());
        assertThat(sim.violation()).isNull();
        return ring.get(0);
    }

    static Plan plan(String... lines) throws IOException {
        return PlanText.read(
                "ariadne-plan 1\nscenario sim\nseed 1\nfault " + String.join("\nfault ", lines) + "\nend\n");
    }

    static Simulation under(Faults faults, List<PingRing> created) {
        return sim -> {
            created.add(new PingRing(sim));
            sim.run(faults);
            sim.runFor(ofMillis(5));
        };
    }
}
