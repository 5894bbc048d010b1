package dev.ariadne.sim.workload.load;

/** A failed attempt of an operation, with the time of its end in nanoseconds. */
public record Failure(String id, long at, Throwable thrown, String text) {}
