package dev.ariadne.sim.world;

import com.google.common.collect.ImmutableSet;

/**
 * One thing that happened in a run, and what brought it about.
 *
 * @param number in the order in which it was told, from 1
 * @param cause the number of the event that brought it about; zero where none did that was told
 * @param time nanoseconds of the world
 * @param kind as a trace names it, such as {@code arrive} or {@code crash}
 * @param subject who did it
 * @param object to whom, or the subject again
 */
public record Event(int number, int cause, long time, String kind, long subject, long object, String text) {
    /** What becomes of messages. */
    private static final ImmutableSet<String> OF_MESSAGES =
            ImmutableSet.of("send", "arrive", "cut", "lose", "hold", "reset", "overflow", "nobody");

    /** Returns whether the subject lost power, while it was running or while it was down. */
    public boolean isPowerLoss() {
        return kind.equals("power-loss") || (kind.equals("crash") && text.endsWith("POWER_FAILURE"));
    }

    /** Whether it is about a message, from the subject to the object. */
    public boolean isOfMessage() {
        return OF_MESSAGES.contains(kind);
    }
}
