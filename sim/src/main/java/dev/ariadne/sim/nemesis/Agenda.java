package dev.ariadne.sim.nemesis;

import dev.ariadne.sim.world.World;

/** The pending actions of a nemesis, which can all be cancelled at once. */
final class Agenda {
    private final World world;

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

    void drop() {
        round++;
    }
}
