package dev.ariadne.sim.harness;

import dev.ariadne.sim.machine.Machines;
import dev.ariadne.sim.world.World;
import java.time.Duration;

/** Decides at the end of a test whether a cycle of waits is a deadlock, although an interrupt could end it. */
final class LastingCycles {
    /** A watchdog gets this time to break the cycle. Only a run that has a cycle pays for the wait. */
    private static final Duration PATIENCE = Duration.ofMinutes(5);

    private static final Duration POLL = Duration.ofMillis(100);

    private LastingCycles() {}

    static void check(Simulator simulator, World world, Machines machines) {
        long end = Math.min(world.now() + PATIENCE.toNanos(), simulator.budget.nanos() - POLL.toNanos());
        long lastEvent = world.steps() + (simulator.budget.events() - world.steps()) / 2;
        while (simulator.checks.violation() == null && machines.keepProcessesWithCycles()) {
            if (world.now() >= end || world.steps() >= lastEvent) {
                machines.throwIfInCycle(PATIENCE);
                simulator.notChecked(
                        "Threads waited for each other when the run ended, but an interrupt might still have woken them.");
                return;
            }
            simulator.runEvents(null, POLL);
        }
    }
}
