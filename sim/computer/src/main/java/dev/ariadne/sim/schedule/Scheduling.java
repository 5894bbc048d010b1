package dev.ariadne.sim.schedule;

import java.util.Locale;

/** The source of a run's thread switches. A plan stores it in a knob. */
public enum Scheduling {
    /** Random preemptions, holds and spurious wake-ups from the seed. */
    RANDOM,
    /** Only the holds and spurious wake-ups that the plan lists. */
    PLANNED;

    public String label() {
        return name().toLowerCase(Locale.ROOT);
    }

    /** @throws IllegalArgumentException if no constant has the label */
    public static Scheduling parse(String label) {
        for (Scheduling scheduling : values()) {
            if (scheduling.label().equals(label)) {
                return scheduling;
            }
        }
        throw new IllegalArgumentException("The knob scheduling must be random or planned, but is '" + label + "'.");
    }
}
