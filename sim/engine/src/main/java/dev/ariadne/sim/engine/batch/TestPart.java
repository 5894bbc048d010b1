package dev.ariadne.sim.engine.batch;

/** A part of a test. Its body throws a {@code SimFailure} if the part fails. */
public record TestPart(String name, Runnable body) {}
