package dev.ariadne.sim.nemesis;

import dev.ariadne.sim.nemesis.Plan.TimedFault;
import dev.ariadne.sim.world.Draws;
import dev.ariadne.sim.world.World;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * Chooses the events of a server's first start at which faults begin. An event is a change to a file, or a request.
 *
 * <p>The length of the start is unknown, so each fault lowers the probability of the next one. A restarted process gets no fault at an event that
 * an earlier process has reached. The start therefore makes progress, and a plan line stays valid when the shrinker removes the lines before it.
 */
final class StartupFaults {
    /** The name under which these faults are counted. */
    static final String KIND = "during startup";

    /** The event of a request. A start can send hundreds of requests, and each can change another machine's data. */
    private static final String REQUEST = "request";

    private final World world;
    private final FaultGenerator generator;
    private final Draws draws;
    private final long openNanos;
    private final Map<Integer, Start> starts = new TreeMap<>();
    private final List<TimedFault> planned = new ArrayList<>();

    /** The first start of one program on one server, which can take several processes. */
    private static final class Start {
        final long sinceNanos;
        final Map<String, Long> inProcess = new TreeMap<>();
        final Map<String, Long> reached = new TreeMap<>();
        final Map<String, Double> weights = new TreeMap<>();
        int incarnation;
        double chance = 0.5;

        Start(long sinceNanos) {
            this.sinceNanos = sinceNanos;
        }
    }

    StartupFaults(World world, FaultGenerator generator, Draws draws) {
        this.world = world;
        this.generator = generator;
        this.draws = draws;
        openNanos = world.now();
    }

    void replay(TimedFault line) {
        planned.add(line);
    }

    /** Must be called when a server gets another program. */
    void deployed(int node) {
        starts.put(node, new Start(world.now()));
    }

    /** Returns the plan line of the fault that follows an event, if there is one. */
    Optional<TimedFault> after(int node, int incarnation, String event, boolean generates) {
        Start start = starts.computeIfAbsent(node, any -> new Start(openNanos));
        if (start.incarnation != incarnation) {
            start.incarnation = incarnation;
            start.inProcess.clear();
        }
        long nth = start.inProcess.merge(event, 1L, Long::sum);
        if (nth <= start.reached.getOrDefault(event, 0L)) {
            return Optional.empty();
        }
        start.reached.put(event, nth);
        for (int i = 0; i < planned.size(); i++) {
            if (planned.get(i).at() <= world.now()
                    && planned.get(i).fault() instanceof Fault.AtStep f
                    && f.node() == node
                    && f.step().equals(event)
                    && f.nth() == nth) {
                return Optional.of(planned.remove(i));
            }
        }
        double weight = start.weights.getOrDefault(event, event.equals(REQUEST) ? 0.25 : 1);
        if (!generates || !generator.crashable().contains(node) || !draws.chance(start.chance * weight)) {
            return Optional.empty();
        }
        start.chance *= 0.75;
        start.weights.put(event, event.equals(REQUEST) ? weight : weight / 2);
        Fault fault = generator.duringStartup(node, draws);
        return Optional.of(new TimedFault(start.sinceNanos, new Fault.AtStep(node, event, nth, fault)));
    }
}
