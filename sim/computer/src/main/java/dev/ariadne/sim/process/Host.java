package dev.ariadne.sim.process;

import dev.ariadne.sim.disk.SimDisk;
import dev.ariadne.sim.world.Draws;
import dev.ariadne.sim.world.Timer;

/**
 * The host of a simulated process. Its methods return the simulator's own types, so a program that also runs in production uses the parent
 * interface. The simulated disk rejects calls on the event loop, and an actor is busy for as long as the disk calls of its batch take.
 */
public interface Host extends dev.ariadne.host.Host {
    @Override
    Timer after(long delayNanos, Runnable action);

    @Override
    SimDisk disk();

    @Override
    Draws draws(String label);
}
