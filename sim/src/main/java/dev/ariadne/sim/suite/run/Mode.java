package dev.ariadne.sim.suite.run;

import dev.ariadne.sim.engine.settings.BadSettingException;
import dev.ariadne.sim.engine.settings.Options;
import dev.ariadne.sim.option.SimOption;

/** The values of {@code -Dsim.all}. */
public enum Mode {
    OFF,

    /** Runs a fixed number of seeds of each test. */
    SEEDS,

    /** Runs each test once, without holding threads. */
    FAST,

    /** Spends a CPU budget on the concurrent tests. */
    HUNT,

    /** Tries stronger searches in turn, until each test has failed or the CPU budget is spent. */
    REPRODUCE,

    /** Runs each test as {@link #FAST} does, and then spends a CPU budget on a sweep of faults. */
    FAULTS,

    /** Runs each test once, and spends a CPU budget on races between its write requests. */
    REQUESTS;

    public static Mode of(Options options) {
        String value = options.get(SimOption.ALL).orElse("false");
        return switch (value) {
            case "false" -> OFF;
            case "", "true" -> SEEDS;
            case "fast" -> FAST;
            case "hunt" -> HUNT;
            case "reproduce" -> REPRODUCE;
            case "faults" -> FAULTS;
            case "requests" -> REQUESTS;
            default ->
                throw new BadSettingException(
                        "-Dsim.all must be true, fast, hunt, reproduce, faults, requests or false, but is '" + value
                                + "'");
        };
    }
}
