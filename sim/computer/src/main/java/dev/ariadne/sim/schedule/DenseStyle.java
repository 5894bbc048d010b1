package dev.ariadne.sim.schedule;

import java.util.Locale;
import java.util.stream.Stream;

/** The ways in which a dense run disturbs its threads. A plan stores the style in a knob. */
public enum DenseStyle {
    /** Threads are held briefly. That is not a fault, so every operation must succeed. */
    HOLDS,

    /** Threads are stalled until timers have fired. That is a fault, so operations may fail, but they must end, and the system must recover. */
    STALLS,
    /** No thread is delayed, so the rounds have their highest pace. */
    PLAIN;

    public String label() {
        return name().toLowerCase(Locale.ROOT);
    }

    /** @throws IllegalArgumentException if no style has the label */
    public static DenseStyle parse(String label) {
        return Stream.of(values())
                .filter(style -> style.label().equals(label))
                .findFirst()
                .orElseThrow(() -> new IllegalArgumentException(
                        "The knob dense-run must be holds, stalls or plain, but is '" + label + "'."));
    }
}
