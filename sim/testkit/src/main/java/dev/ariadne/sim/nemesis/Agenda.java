package dev.ariadne.sim.nemesis;

import dev.ariadne.sim.world.World;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.IntPredicate;

/** The pending actions of a nemesis, which can all be cancelled at once. */
final class Agenda {
    private final World world;

    /** The latest fault that changed each setting. */
    private final Map<String, FaultCase> lastChanges = new TreeMap<>();

    /** Incremented by {@link #drop}. Actions from an earlier round do not run. */
    private int round;

    private final List<Outage> outages = new ArrayList<>();

    private record Outage(IntPredicate nodes, Runnable end) {}

    Agenda(World world) {
        this.world = world;
    }

    void at(long time, Runnable event) {
        world.schedule(time, cancellable(event));
    }

    /** Returns an action that does nothing after the next {@link #drop}. */
    Runnable cancellable(Runnable action) {
        int scheduled = round;
        return () -> {
            if (scheduled == round) {
                action.run();
            }
        };
    }

    void after(long nanos, Runnable event) {
        at(world.now() + nanos, event);
    }

    /** Schedules the end of an outage of some nodes or of their links. {@link #endOutagesOf} can end it earlier. */
    void endOutageAfter(long nanos, IntPredicate nodes, Runnable end) {
        Outage outage = new Outage(nodes, end);
        outages.add(outage);
        after(nanos, () -> end(outage));
    }

    boolean hasOutage(int node) {
        return outages.stream().anyMatch(outage -> outage.nodes.test(node));
    }

    void endOutagesOf(int node) {
        outages.stream().filter(outage -> outage.nodes.test(node)).toList().forEach(this::end);
    }

    private void end(Outage outage) {
        if (outages.remove(outage)) {
            outage.end.run();
        }
    }

    /** Schedules the end of a fault that has changed a setting. The setting is restored only if no later fault has changed it. */
    void restoreAfter(long nanos, FaultCase it, String setting, Runnable restore) {
        lastChanges.put(setting, it);
        after(nanos, () -> {
            it.close();
            if (it.equals(lastChanges.get(setting))) {
                restore.run();
            }
        });
    }

    void drop() {
        round++;
        outages.clear();
    }
}
