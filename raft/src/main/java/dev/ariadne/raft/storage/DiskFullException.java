package dev.ariadne.raft.storage;

import java.io.IOException;
import org.jspecify.annotations.Nullable;

/**
 * Thrown if there is no free space to create or write a file. Part of the data may have been written. Unlike other disk
 * errors, this one leaves the disk in a known state, so the operation may be retried when space is available. A sync
 * must not throw it, because after any failed sync the state of earlier writes is unknown.
 */
public final class DiskFullException extends IOException {
    private static final long serialVersionUID = 1L;

    /** @param message identifies the file that could not be written */
    public DiskFullException(String message, @Nullable Throwable cause) {
        super(message, cause);
    }
}
