package dev.ariadne.sim.effects;

import java.util.Set;
import org.jetbrains.annotations.ApiStatus.Internal;

/**
 * One request of an operation. An operation in Java is a single request. Other classes refer to a request by its index, which they call its step.
 *
 * @param needs the steps that save the values that this request uses
 */
@Internal
public record Request(String name, boolean isWrite, Set<Integer> needs) {}
