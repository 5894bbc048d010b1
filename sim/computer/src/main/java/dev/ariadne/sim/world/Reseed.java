package dev.ariadne.sim.world;

import static com.google.common.base.Preconditions.checkArgument;

/**
 * Changes all random choices of a run from a given time on. The events before that time stay the same.
 *
 * @param at nanoseconds of simulated time
 * @param salt selects the new choices, until the next reseed
 */
public record Reseed(long at, long salt) {
    public Reseed {
        checkArgument(at >= 0, "a time must not be negative, is %s", at);
    }

    /** Returns the bits that this reseed changes in a seed or in the key of a random stream. */
    public long mask() {
        return Mixer.mix(salt + Mixer.GOLDEN);
    }
}
