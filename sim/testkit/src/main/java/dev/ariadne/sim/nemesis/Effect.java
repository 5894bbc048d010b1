package dev.ariadne.sim.nemesis;

import org.jetbrains.annotations.ApiStatus.Internal;

/**
 * Counts the faults of one kind.
 *
 * @param planned the faults that were scheduled
 * @param begun the faults that reached their time and were permitted
 * @param felt the faults that affected a message, a call, a process or the stored data
 * @param spared the faults that the {@link FaultAtlas} forbade
 */
@Internal
public record Effect(long planned, long begun, long felt, long spared) {
    /** Returns the sum of these counts and the given counts, for example to total a batch of runs. */
    public Effect plus(Effect other) {
        return new Effect(planned + other.planned, begun + other.begun, felt + other.felt, spared + other.spared);
    }
}
