package dev.ariadne.sim.effects;

import dev.ariadne.sim.check.Evidence;
import dev.ariadne.sim.observe.WrongData;
import org.jetbrains.annotations.ApiStatus.Internal;

/**
 * One kind of wrong data in a run.
 *
 * @param step the request that the report names
 * @param identity names the request and the tables. Version 0.6.0 identified a finding by this text, so it must not change.
 */
@Internal
public record Difference(int step, String identity, Evidence evidence, WrongData data) {}
