package dev.ariadne.sim.observe;

/**
 * The start of a stall in a dense run. It is an attachment of the run's chronicle.
 *
 * @param time nanoseconds of simulated time
 */
public record StalledThread(long time, int machine, String thread, StackTraceElement line) {}
