package dev.ariadne.raft.wiring;

import java.io.IOException;

/**
 * Rejects the start of a node whose data is lost, outdated or wrong. A supervisor must not repeat that start, because it
 * could succeed at a time when the peers that know of the problem do not respond.
 */
public final class UnsafeRestartException extends IOException {
    private static final long serialVersionUID = 1;

    UnsafeRestartException(String message) {
        super(message);
    }
}
