package dev.ariadne.sim.junit;

import dev.ariadne.sim.harness.Sim;
import dev.ariadne.sim.harness.Simulator;
import dev.ariadne.sim.option.SimOption;
import dev.ariadne.sim.settings.Options;
import dev.ariadne.sim.settings.ReplayLine;
import java.time.Duration;

/** Applies the options for threads and limits to a test with {@link SimTest} or {@link OnMachine}. */
final class ScheduleOptions {
    private static final int NOT_SET = -1;

    final boolean interleavesFields;
    private final Options options;
    private final int holdMillis;
    private final boolean lags;
    private final boolean wakesUp;

    ScheduleOptions(Options options, boolean declaresFields) {
        this.options = options;
        interleavesFields = declaresFields || options.isOn(SimOption.FIELDS, false);
        holdMillis = options.holdMillis(NOT_SET);
        lags = options.isOn(SimOption.LAG, false);
        wakesUp = options.isOn(SimOption.WAKE_UPS, true);
    }

    /** The caller handles {@link #interleavesFields}, which also decides how the test's classes are loaded. */
    void applyTo(Sim sim) {
        if (holdMillis != NOT_SET) {
            sim.holdThreads(Duration.ofMillis(holdMillis));
        }
        if (lags) {
            Simulator.of(sim).schedule().lagBehindSleepers();
        }
        if (!wakesUp) {
            Simulator.of(sim).schedule().omitWakeUps();
        }
    }

    /** Adds the options that the user has set to a command. */
    ReplayLine addTo(ReplayLine command) {
        ReplayLine result = command;
        for (SimOption option : SimOption.values()) {
            String value = options.get(option).orElse(null);
            if (value != null && option.scope == SimOption.Scope.SCHEDULE) {
                result = result.with(option, value.isEmpty() ? "true" : value);
            }
        }
        return result;
    }
}
