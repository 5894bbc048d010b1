package dev.ariadne.raft.host;

import org.jspecify.annotations.Nullable;

/**
 * A listener that is notified once, on any thread, when a node has stopped permanently. The process should then exit.
 */
@FunctionalInterface
public interface FailureListener {
    /**
     * Called when the node has stopped.
     *
     * @param reason a one-line description
     * @param bug the exception if a programming error stopped the node; null for an external cause such as a disk error
     */
    void failed(String reason, @Nullable Throwable bug);
}
