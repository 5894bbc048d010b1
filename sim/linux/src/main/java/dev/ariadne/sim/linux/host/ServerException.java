package dev.ariadne.sim.linux.host;

import dev.ariadne.sim.check.FailureType;
import java.io.IOException;

/** Reports that a real server cannot continue. The message is complete enough to be shown to the user. */
public final class ServerException extends IOException {
    private static final long serialVersionUID = 1;

    /** The kind of the violation that ends the run. */
    public final FailureType type;

    public ServerException(FailureType type, String message) {
        super(message);
        this.type = type;
    }

    /** Returns an exception for a missing prerequisite. The message names the required program or setting. */
    public static ServerException unavailable(String message) {
        return new ServerException(FailureType.SERVER_UNAVAILABLE, message);
    }
}
