package dev.ariadne.sim.workload.load;

import dev.ariadne.sim.effects.compare.Learned;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;

/** The role of a run in the check of effects. */
public sealed interface EffectsReference {
    /** A run that only measures the usual load. */
    record Unused() implements EffectsReference {}

    /** A run without faults, which ends when it has passed the effects of one workload to the consumer. */
    record Learning(String workload, Consumer<Learned> result) implements EffectsReference {}

    /** Any other run. The function performs the learning run of a workload if necessary, and its result throws if that run has failed. */
    record Checking(Function<String, Supplier<Learned>> learned) implements EffectsReference {}
}
