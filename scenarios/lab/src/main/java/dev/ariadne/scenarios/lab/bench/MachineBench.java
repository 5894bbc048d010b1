package dev.ariadne.scenarios.lab.bench;

import static com.google.common.base.Verify.verify;

import com.sun.management.OperatingSystemMXBean;
import dev.ariadne.scenarios.zookeeper.SteadyEnsemble;
import dev.ariadne.scenarios.zookeeper.SteadyEnsemble.Cost;
import dev.ariadne.sim.harness.Budget;
import dev.ariadne.sim.harness.Sim;
import dev.ariadne.sim.harness.Simulator;
import dev.ariadne.sim.machine.Machine;
import dev.ariadne.sim.world.Trace;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.ToDoubleFunction;

/**
 * Measures how fast unmodified programs run on simulated machines. It uses two workloads: two threads that take turns,
 * and a ZooKeeper ensemble.
 */
final class MachineBench {
    private static final int TURNS = 50_000;
    private static final int CLIENTS = 3;
    private static final Duration BUSY = Duration.ofMinutes(1);
    private static final Duration IDLE = Duration.ofMinutes(10);

    private static final OperatingSystemMXBean SYSTEM =
            (OperatingSystemMXBean) ManagementFactory.getOperatingSystemMXBean();

    private final SteadyEnsemble ensemble = new SteadyEnsemble();

    /** @throws IOException with a one-line reason, if ZooKeeper is not cached and cannot be downloaded */
    MachineBench() throws IOException {}

    /**
     * Returns the median results by name. All of them are rates per unit of processor time.
     *
     * @param warmUp the number of unmeasured seeds that run while the JVM compiles
     * @param times the number of measured seeds of each kind
     */
    Map<String, Double> measure(int warmUp, int times) {
        busy(1, warmUp);
        List<Cost> busy = busy(1 + warmUp, times);
        List<Cost> idle = new ArrayList<>();
        double[] switches = new double[times];
        switches(0);
        for (int i = 0; i < times; i++) {
            idle.add(ensemble.run(1 + i, 0, IDLE));
            switches[i] = switches(1 + i);
        }
        Arrays.sort(switches);
        Map<String, Double> medians = new LinkedHashMap<>();
        medians.put("thread switches/CPU-s", switches[times / 2]);
        medians.put("simulated s/CPU-s, three servers, idle", median(idle, Cost::simulatedPerSecond));
        medians.put("simulated s/CPU-s, three servers, three clients", median(busy, Cost::simulatedPerSecond));
        medians.put("seeds/CPU-h, start-up and one busy minute", 3_600 / median(busy, Cost::total));
        return medians;
    }

    private List<Cost> busy(long from, int seeds) {
        List<Cost> costs = new ArrayList<>();
        for (long seed = from; seed < from + seeds; seed++) {
            costs.add(ensemble.run(seed, CLIENTS, BUSY));
        }
        return costs;
    }

    private static double median(List<Cost> costs, ToDoubleFunction<Cost> figure) {
        return costs.stream().mapToDouble(figure).sorted().toArray()[costs.size() / 2];
    }

    /** Returns the number of thread switches per second of processor time. */
    private static double switches(long seed) {
        double from = SYSTEM.getProcessCpuTime();
        Sim sim = Sim.play(
                playing -> {
                    Machine machine = Simulator.of(playing).machine("turns");
                    machine.main(TakingTurns.class.getName(), Integer.toString(TURNS));
                    playing.runFor(Duration.ofMinutes(10));
                    playing.always("Over", !machine.isUp(), () -> "the program did not finish");
                },
                seed,
                Budget.USUAL,
                new Trace());
        verify(sim.violation() == null, "threads that take turns: %s", sim.violation());
        return 2 * TURNS * 1e9 / (SYSTEM.getProcessCpuTime() - from);
    }
}
