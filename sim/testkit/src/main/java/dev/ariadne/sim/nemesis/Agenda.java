package dev.ariadne.sim.nemesis;

import dev.ariadne.sim.world.World;
import java.util.Map;
import java.util.TreeMap;

/** The pending actions of a nemesis, which can all be cancelled at once. */
final class Agenda {
    private final World world;

    /** The latest fault that changed each setting. */
    private final Map<String, FaultCase> lastChanges = new TreeMap<>();

    /** Incremented by {@link #drop}. Actions from an earlier round do not run. */
    private int round;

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
    }
}
