package dev.ariadne.sim.linux.tracer;

import org.jspecify.annotations.Nullable;

/** Reports that the tracer cannot start or has ended. The message is complete enough to be shown to the user. */
public final class TracerException extends RuntimeException {
    private static final long serialVersionUID = 1;

    TracerException(String message, @Nullable Throwable cause) {
        super(message, cause);
    }
}
