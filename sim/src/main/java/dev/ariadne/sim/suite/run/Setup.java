package dev.ariadne.sim.suite.run;

import dev.ariadne.sim.engine.settings.Intensity;
import dev.ariadne.sim.junit.launch.SelectedTest;
import dev.ariadne.sim.nemesis.RunSpec;
import java.util.List;

/** The input of a run, apart from its seed. Setups are compared by identity, because their lists of tests can be long. */
public final class Setup {
    /** The tests that one process executes, in order. */
    public final List<SelectedTest> tests;

    public final Conditions conditions;
    public final Intensity intensity;

    /** Whether the runs have all variations. */
    final boolean isVaried;

    public Setup(List<SelectedTest> tests, Conditions conditions, Intensity intensity) {
        this(tests, conditions, intensity, /* isVaried= */ false);
    }

    private Setup(List<SelectedTest> tests, Conditions conditions, Intensity intensity, boolean isVaried) {
        this.isVaried = isVaried;
        this.tests = List.copyOf(tests);
        this.conditions = conditions;
        this.intensity = intensity;
    }

    public Setup with(List<SelectedTest> others) {
        return new Setup(others, conditions, intensity, isVaried);
    }

    public Setup with(Conditions others) {
        return new Setup(tests, others, intensity, isVaried);
    }

    public Setup with(Intensity other) {
        return new Setup(tests, conditions, other, isVaried);
    }

    public Setup varied() {
        return new Setup(tests, conditions, intensity, /* isVaried= */ true);
    }

    /** Many tests get only one varied run, so that run has all variations. */
    public RunSpec runOf(long seed) {
        RunSpec run = RunSpec.ofSeed(seed);
        return isVaried ? run.withAllVariations() : run;
    }
}
