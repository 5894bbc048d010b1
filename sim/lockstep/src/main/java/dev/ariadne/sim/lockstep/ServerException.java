package dev.ariadne.sim.lockstep;

import java.io.IOException;

/** Reports that a real server cannot continue. The message is complete enough to be shown to the user. */
public final class ServerException extends IOException {
    private static final long serialVersionUID = 1;

    /** The reasons, each with the name of the violation that ends the run. */
    public enum Reason {
        /** A program that the server needs is not installed. */
        UNAVAILABLE("Server unavailable"),
        /** A client made a request that cannot be deterministic. */
        NOT_SIMULATED("Not simulated"),
        /** The {@link Watchdog} expired. */
        STUCK("Server stuck"),
        /** A process exited, or could not start. */
        FAILED("Server failed");

        final String violation;

        Reason(String violation) {
            this.violation = violation;
        }
    }

    private final Reason reason;

    public ServerException(Reason reason, String message) {
        super(message);
        this.reason = reason;
    }

    /** Returns an exception for a missing prerequisite. The message names the required program or setting. */
    public static ServerException unavailable(String message) {
        return new ServerException(Reason.UNAVAILABLE, message);
    }

    public Reason reason() {
        return reason;
    }
}
