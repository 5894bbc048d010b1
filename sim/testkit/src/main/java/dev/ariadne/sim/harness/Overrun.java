package dev.ariadne.sim.harness;

import dev.ariadne.sim.nemesis.FaultWindow;
import java.time.Duration;
import java.util.function.BooleanSupplier;

/** Keeps a fault window open until its outages have ended, within the budget of the run. */
final class Overrun {
    /** The sweep shortens an outage that the test has not requested explicitly after this many events, because busy systems are slow to simulate. */
    private static final long UNREQUESTED_EVENTS_MAX = 200_000;

    private Overrun() {}

    static void await(Sim sim, FaultWindow window, Budget budget, BooleanSupplier clientsAreActive) {
        long eventsLeft = (budget.events() - sim.world().steps()) / 2;
        long lastEvent = sim.world().steps()
                + (window.hasExplicitOutages() || window.isExtended()
                        ? eventsLeft
                        : Math.min(eventsLeft, UNREQUESTED_EVENTS_MAX));
        long lastNanos = (sim.world().now() + budget.nanos()) / 2;
        BooleanSupplier isComplete = () -> sim.world().now() >= window.overrunEnd(clientsAreActive.getAsBoolean());
        BooleanSupplier isOver = () -> isComplete.getAsBoolean()
                || sim.world().steps() >= lastEvent
                || sim.world().now() >= lastNanos;
        Runnable renewal = ParallelRuns.timeLimitRenewal();
        while (!isOver.getAsBoolean()) {
            renewal.run(); // the limit on real time is meant for a run of the usual length
            Waits.pollAnywhere(sim, Duration.ofSeconds(10), isOver);
        }
        if (window.hasExplicitOutages() && sim.world().now() < window.overrunEnd(false)) {
            sim.simulator.notChecked("An outage was cut short, because it had used half of the run's budget."
                    + " Raise eventsMax or simulatedSecondsMax, or lower Faults.lasting.");
        }
    }
}
