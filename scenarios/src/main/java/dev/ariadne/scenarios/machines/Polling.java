package dev.ariadne.scenarios.machines;

import dev.ariadne.sim.harness.Sim;
import java.time.Duration;
import java.util.function.BooleanSupplier;

/**
 * Waits for conditions whose evaluation may itself take simulated time.
 *
 * @param pause advances simulated time between two attempts
 */
public record Polling(Sim sim, Duration limit, Runnable pause) {
    public Polling(Sim sim, Duration limit, Duration pause) {
        this(sim, limit, () -> sim.runFor(pause));
    }

    /** Repeats an attempt until it succeeds, and returns false if the limit has passed before that. */
    public boolean until(BooleanSupplier attempt) {
        long deadline = sim.world().now() + limit.toNanos();
        while (!attempt.getAsBoolean()) {
            if (sim.world().now() >= deadline) {
                return false;
            }
            pause.run();
        }
        return true;
    }
}
