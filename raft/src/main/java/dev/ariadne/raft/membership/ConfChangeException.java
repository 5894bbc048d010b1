package dev.ariadne.raft.membership;

import org.jetbrains.annotations.ApiStatus.Internal;

/** Thrown if a membership change is not valid for the current configuration. The one-line messages are etcd's. */
@Internal
public final class ConfChangeException extends Exception {
    private static final long serialVersionUID = 1L;

    public ConfChangeException(String message) {
        super(message);
    }
}
