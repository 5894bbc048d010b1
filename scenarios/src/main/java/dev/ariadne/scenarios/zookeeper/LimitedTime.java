package dev.ariadne.scenarios.zookeeper;

import dev.ariadne.sim.harness.Sim;
import java.time.Duration;
import java.util.function.BooleanSupplier;
import java.util.function.LongPredicate;
import org.jspecify.annotations.Nullable;

/**
 * Advances the time of a run that the shrinker may abandon if the run does not fail soon enough.
 *
 * @param givesUp tests whether to abandon the run at a simulated time; null to run to the end
 */
record LimitedTime(Sim sim, @Nullable LongPredicate givesUp) {
    /** The name of the violation that ends an abandoned run. */
    static final String OVER = "GivenUp";

    /** The simulated interval at which {@code givesUp} is tested. */
    private static final Duration STEP = Duration.ofMillis(100);

    void pass(Duration time) {
        Duration step = givesUp == null ? time : STEP;
        for (Duration left = time; !left.isNegative() && !left.isZero(); left = left.minus(step)) {
            sim.runFor(left.compareTo(step) < 0 ? left : step);
            stopIfOver();
        }
    }

    /** Lets time pass until a condition holds or the time is up. Returns whether it holds. */
    boolean await(BooleanSupplier condition, Duration atMost) {
        boolean holds = sim.lowLevel().runUntil(() -> isOver() || condition.getAsBoolean(), atMost);
        stopIfOver();
        return holds;
    }

    private void stopIfOver() {
        if (isOver()) {
            sim.always(OVER, false, () -> "the run is no longer wanted");
        }
    }

    private boolean isOver() {
        return givesUp != null && givesUp.test(sim.world().now());
    }
}
