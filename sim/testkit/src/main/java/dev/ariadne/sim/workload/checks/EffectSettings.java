package dev.ariadne.sim.workload.checks;

import dev.ariadne.sim.effects.DataStore;
import java.util.List;
import java.util.Map;

/**
 * The test's settings for the check of effects.
 *
 * @param declaration has the stack of the call that requested the check
 * @param stores the stores that the test has added, by their names
 */
public record EffectSettings(
        Throwable declaration, Map<String, DataStore> stores, List<String> ignored, List<String> compensated) {
    /** The check finds IDs in the data, so its IDs have five digits, which no constant such as "user-1" has. */
    public static final int FIRST_NUMBER = 10_001;
}
