package dev.ariadne.sim.observe;

/**
 * Connects the activity of a hold with the pass of a code site that its plan line names. It is an attachment of the run's chronicle.
 *
 * @param activity the number of the activity
 */
public record HeldPass(int activity, String site, long nth) {}
