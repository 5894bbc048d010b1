package dev.ariadne.sim.suite;

import dev.ariadne.sim.junit.launch.SelectedTest;
import dev.ariadne.sim.settings.Intensity;
import java.util.List;

/** The input of a run, apart from its seed. Setups are compared by identity, because their lists of tests can be long. */
final class Setup {
    /** The tests that one process executes, in order. */
    final List<SelectedTest> tests;

    final Conditions conditions;
    final Intensity intensity;

    Setup(List<SelectedTest> tests, Conditions conditions, Intensity intensity) {
        this.tests = List.copyOf(tests);
        this.conditions = conditions;
        this.intensity = intensity;
    }

    Setup with(List<SelectedTest> others) {
        return new Setup(others, conditions, intensity);
    }

    Setup with(Conditions others) {
        return new Setup(tests, others, intensity);
    }

    Setup with(Intensity other) {
        return new Setup(tests, conditions, other);
    }
}
