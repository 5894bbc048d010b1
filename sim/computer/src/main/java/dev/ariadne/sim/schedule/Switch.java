package dev.ariadne.sim.schedule;

/**
 * One scheduling decision: a machine's thread is held at a site, or its wait there ends spuriously.
 *
 * @param nth the number of the machine's pass of the site, or of its wait there, counted from 1
 * @param nanos the duration of a hold; 0 for a preemption, and {@link #WAKE_UP} for a spurious wake-up
 */
public record Switch(int machine, String site, long nth, long nanos) {
    public static final long WAKE_UP = -1;
}
