package dev.ariadne.sim.engine.batch;

import dev.ariadne.sim.effects.compare.Learned;
import dev.ariadne.sim.engine.run.Runner;
import dev.ariadne.sim.engine.settings.Options;
import dev.ariadne.sim.harness.SavedEffects;
import dev.ariadne.sim.machine.RealInput;
import java.util.Optional;
import java.util.Set;

/** Saves learned effects for later jobs with the same code. */
public final class EffectsFiles implements SavedEffects {
    private static final String FIRST_RUN = "first run";

    private final TestCache cache;

    public EffectsFiles(Runner runner, Options options) {
        cache = new TestCache(runner, options, "effects");
    }

    /** Returns whether the run that learns and races has ended without any finding in an earlier job. */
    boolean hasPassedFirstRun() {
        return cache.read(FIRST_RUN, Boolean.class).isPresent();
    }

    void savePassedFirstRun(Set<RealInput> inputs) {
        cache.save(FIRST_RUN, true, inputs);
    }

    @Override
    public Optional<Learned> read(String name) {
        return cache.read(name, Learned.class);
    }

    @Override
    public void write(String name, Learned learned, Set<RealInput> inputs) {
        cache.save(name, learned, inputs);
    }
}
