package dev.ariadne.sim.engine.settings;

import com.google.common.collect.ImmutableMap;
import dev.ariadne.sim.check.KnownFindings;
import dev.ariadne.sim.check.Policy;
import dev.ariadne.sim.option.SimOption;

/**
 * The effects of the setting {@code strict} on a test. The code that chooses and repeats runs reads these effects, and not the setting.
 *
 * @param policy decides the verdicts, until a run of the test changes it
 * @param variesHalfOfRuns whether the search varies the runs of all its sources, instead of adding a few varied runs
 * @param comparesWarmUpAfterBoot whether the first run of a costly test must equal its repetition if their boots were equal
 */
public record TestRules(Policy policy, boolean variesHalfOfRuns, boolean comparesWarmUpAfterBoot) {
    public static final TestRules DEFAULT = of(/* isStrict= */ false);

    /** @param isDeclaredStrict the value in the test's annotation, which the option replaces */
    public static TestRules of(Options options, boolean isDeclaredStrict) {
        return of(options.isOn(SimOption.STRICT, isDeclaredStrict));
    }

    private static TestRules of(boolean isStrict) {
        Policy lenient = Policy.of(new KnownFindings(ImmutableMap.of()));
        return new TestRules(isStrict ? lenient.with(Policy.Mode.STRICT) : lenient, isStrict, isStrict);
    }
}
