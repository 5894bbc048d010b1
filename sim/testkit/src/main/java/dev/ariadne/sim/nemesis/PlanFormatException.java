package dev.ariadne.sim.nemesis;

import java.io.IOException;

/** Thrown when a saved plan is malformed or too large. The one-line message names the cause and, if there is one, the faulty line. */
public final class PlanFormatException extends IOException {
    private static final long serialVersionUID = 1;

    PlanFormatException(int line, String cause) {
        this("plan line " + line + ": " + cause);
    }

    PlanFormatException(String message) {
        super(message);
    }
}
