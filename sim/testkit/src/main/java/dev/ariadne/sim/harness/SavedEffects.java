package dev.ariadne.sim.harness;

import dev.ariadne.sim.effects.compare.Learned;
import dev.ariadne.sim.machine.RealInput;
import java.util.Optional;
import java.util.Set;
import org.jetbrains.annotations.ApiStatus.Internal;

/** Keeps the results of one test's learning runs for later JVMs. A name identifies a workload and the values of {@link Sim#pick}. */
@Internal
public interface SavedEffects {
    /** Returns nothing if the test or any of its inputs has changed, because old effects could pass a wrong fix. */
    Optional<Learned> read(String name);

    void write(String name, Learned learned, Set<RealInput> inputs);
}
