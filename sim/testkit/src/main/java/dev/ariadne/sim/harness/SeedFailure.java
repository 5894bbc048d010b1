package dev.ariadne.sim.harness;

import dev.ariadne.sim.check.Violation;

/**
 * A failed seed of a batch.
 *
 * @param hash the hash of the trace as sixteen hexadecimal digits; empty if the run hung or is not deterministic
 * @param where the exception that caused the violation, or one with the stack of the violation
 */
public record SeedFailure(long seed, String hash, Violation violation, Throwable where) {}
