package dev.ariadne.sim.effects;

import dev.ariadne.sim.observe.WrongData;
import org.jetbrains.annotations.ApiStatus.Internal;

/**
 * One kind of wrong data in a run.
 *
 * @param step the request that the report names
 * @param identity is equal for the differences of one bug, in any run
 */
@Internal
public record Difference(int step, String identity, WrongData data) {}
