package dev.ariadne.sim.effects.rows;

import java.util.Set;

/**
 * One request of an operation. An operation in Java is a single request. Other classes refer to a request by its index, which they call its step.
 *
 * @param needs the steps that save the values that this request uses
 */
public record Request(String name, boolean isWrite, Set<Integer> needs) {}
