package dev.ariadne.sim.schedule;

/**
 * One scheduling decision: a machine's thread is held at a site, its wait there ends spuriously, its read there is stale, or its weak
 * compare-and-set there fails.
 *
 * @param nth the number of the machine's pass of the site, or of its wait there, counted from 1
 * @param nanos the duration of a hold; 0 for a preemption, or else one of the constants
 */
public record Switch(int machine, String site, long nth, long nanos) {
    public static final long WAKE_UP = -1;
    public static final long STALE_READ = -2;
    public static final long FAILED_SWAP = -3;

    public boolean isHold() {
        return nanos >= 0;
    }
}
