package dev.ariadne.scenarios.zookeeper;

import static com.google.common.base.Verify.verify;

import com.sun.management.OperatingSystemMXBean;
import dev.ariadne.sim.harness.Budget;
import dev.ariadne.sim.harness.Sim;
import dev.ariadne.sim.harness.Simulator;
import dev.ariadne.sim.world.Trace;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.function.UnaryOperator;

/**
 * A fixed workload for measuring the speed of machines: three servers without faults, and clients that each send five
 * requests a second.
 */
public final class SteadyEnsemble {
    private static final long PAUSE_MILLIS = 200;
    private static final Budget BUDGET = new Budget(100_000_000, 36_000_000_000_000L);

    /** The time limit for the servers to start and elect a leader. */
    private static final Duration START = Duration.ofSeconds(10);

    private static final OperatingSystemMXBean SYSTEM =
            (OperatingSystemMXBean) ManagementFactory.getOperatingSystemMXBean();

    /**
     * The cost of a run, in seconds of processor time of the whole JVM.
     *
     * @param steady the cost from the time the servers were up until the end
     * @param steadySeconds the simulated duration of that period
     */
    public record Cost(double total, double steady, long steadySeconds) {
        public double simulatedPerSecond() {
            return steadySeconds / steady;
        }
    }

    private final Release release;

    /** @throws IOException with a one-line reason, if ZooKeeper is not cached and cannot be downloaded */
    public SteadyEnsemble() throws IOException {
        release = Release.of(ZooKeeper.USUAL_VERSION);
    }

    /** Runs a seed to its end and measures its cost. */
    public Cost run(long seed, int clients, Duration time) {
        double[] cpu = {cpuSeconds(), 0, 0};
        Sim sim = Sim.play(playing -> play(playing, clients, time, cpu), seed, BUDGET, new Trace());
        verify(sim.violation() == null, "seed %s of a steady ensemble: %s", seed, sim.violation());
        return new Cost(
                cpuSeconds() - cpu[0], cpu[2] - cpu[1], time.minus(START).toSeconds());
    }

    private void play(Sim sim, int clients, Duration time, double[] cpu) throws ReflectiveOperationException {
        EnsembleSettings settings = new EnsembleSettings(
                ZooKeeper.USUAL_VERSION,
                3,
                1,
                0,
                1,
                2_000,
                100_000,
                false,
                List.of(),
                Simulator.of(sim).diskModel());
        Ensemble ensemble = new Ensemble(sim, settings, release.programs(), (server, why) -> {
            throw Simulator.of(sim).fail("zk" + server + " does not start: " + why);
        });
        ensemble.start();
        List<Steady> callers = new ArrayList<>();
        if (clients > 0) {
            for (int client = 0; client < clients; client++) {
                callers.add(new Steady("/client" + client));
            }
            ensemble.startClients(
                    "clients", release.clientProgram(sim), Collections.nCopies(clients, ensemble.addresses()), callers);
        }
        sim.runFor(START);
        cpu[1] = cpuSeconds();
        sim.runFor(time.minus(START));
        cpu[2] = cpuSeconds();
        long expected = time.minus(START).toMillis() / PAUSE_MILLIS / 2;
        callers.forEach(caller -> sim.always(
                "Steady", caller.answered >= expected, () -> caller.answered + " answers for " + caller.node));
    }

    private static double cpuSeconds() {
        return SYSTEM.getProcessCpuTime() / 1e9;
    }

    /** Alternately sets and reads a znode, with a pause before each call. */
    private static final class Steady implements UnaryOperator<List<Object>> {
        private final String node;
        private boolean pauses;
        private long asked;
        private long answered;

        Steady(String node) {
            this.node = node;
        }

        @Override
        public List<Object> apply(List<Object> answer) {
            pauses = !pauses;
            if (pauses) {
                answered += !answer.isEmpty() && answer.get(0).equals("OK") ? 1 : 0;
                return List.of("sleep", PAUSE_MILLIS);
            }
            String value = "value" + asked;
            if (answered == 0) {
                return List.of("create", node, value);
            }
            return ++asked % 2 == 0 ? List.of("set", node, value, -1L) : List.of("read", node);
        }
    }
}
