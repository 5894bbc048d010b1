package dev.ariadne.sim.observe;

/**
 * A fault that the test injected by calling a method of a machine. It is an attachment of the run's chronicle.
 *
 * @param number the position among the run's scripted faults, from 1
 * @param time nanoseconds of simulated time
 */
public record ScriptedFault(int number, long time, int machine, String description) {}
