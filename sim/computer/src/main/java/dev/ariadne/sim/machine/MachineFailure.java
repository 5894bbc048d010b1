package dev.ariadne.sim.machine;

import org.jetbrains.annotations.ApiStatus.Internal;

/** Ends a run because of a failure on a thread of a machine. That failure is the cause of this exception. */
@Internal
public final class MachineFailure extends RuntimeException {
    private static final long serialVersionUID = 1;

    MachineFailure(String message, Throwable cause) {
        super(message, cause, false, false);
    }
}
