package dev.ariadne.sim.schedule;

/**
 * One scheduling decision: a machine's thread is held at a site, or its wait there ends spuriously.
 *
 * @param nth counts the machine's passes of the site, or its waits there, from 1
 * @param nanos the duration of a hold; 0 for a preemption, and {@link #WAKE_UP} for a spurious wake-up
 */
public record Switch(int machine, String site, long nth, long nanos) {
    public static final long WAKE_UP = -1;
}
