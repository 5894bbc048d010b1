package dev.ariadne.sim.lockstep;

import dev.ariadne.sim.check.FailureType;
import java.io.IOException;

/** Reports that a real server cannot continue. The message is complete enough to be shown to the user. */
public final class ServerException extends IOException {
    private static final long serialVersionUID = 1;

    /** The reasons, each with the name of the violation that ends the run. */
    public enum Reason {
        /** A program that the server needs is not installed. */
        UNAVAILABLE(FailureType.SERVER_UNAVAILABLE),
        /** A client made a request that cannot be deterministic. */
        NOT_SIMULATED(FailureType.NOT_SIMULATED),
        /** The {@link Watchdog} expired. */
        STUCK(FailureType.SERVER_STUCK),
        /** A process exited, or could not start. */
        FAILED(FailureType.SERVER_FAILED);

        final String violation;

        Reason(FailureType type) {
            violation = type.label;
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
