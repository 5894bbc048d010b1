package dev.ariadne.sim.observe;

import dev.ariadne.sim.race.StaleRead;

/**
 * Names the write that a stale read has missed.
 *
 * @param activity the number of the read's activity
 */
public record MissedWrite(int activity, StaleRead read) {}
