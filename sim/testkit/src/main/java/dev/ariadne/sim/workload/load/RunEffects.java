package dev.ariadne.sim.workload.load;

import dev.ariadne.sim.effects.DataStore;
import dev.ariadne.sim.effects.compare.EffectsCheck;
import dev.ariadne.sim.effects.compare.EffectsSummary;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** The state that the checks of effects in one run share. */
public final class RunEffects {
    /** The stores of the test's databases, brokers and stubs, each by the name of its first host. */
    public final Map<String, DataStore> stores = new LinkedHashMap<>();

    /** The latest result of each check that the run has completed. */
    public final Map<EffectsCheck, EffectsSummary> summaries = new LinkedHashMap<>();

    public final List<String> observedHosts = new ArrayList<>();

    public EffectsReference reference = new EffectsReference.Checking(workload -> {
        throw new IllegalStateException("The workload " + workload
                + " checks its effects, which needs a further run. Move it into a @SimTest.");
    });

    public void addStore(List<String> hosts, DataStore store) {
        stores.put(hosts.get(0), store);
        observedHosts.addAll(hosts);
    }

    /** Returns whether this is the learning run of a check of effects. */
    public boolean isLearning() {
        return reference instanceof EffectsReference.Learning;
    }
}
