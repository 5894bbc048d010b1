package dev.ariadne.kvstore.host;

import dev.ariadne.raft.host.FailureListener;

/**
 * Receives the events of a {@link KvNode} that need an operator's attention. The methods may be called on any thread.
 */
public interface NodeListener extends FailureListener {
    /**
     * Reports that this node and a peer have rejected each other, or another problem that an operator should
     * investigate. Each distinct problem is reported once.
     *
     * @param line a one-line description of the problem
     */
    void refused(String line);

    /** Reports that the node was removed from the cluster. The caller should close the node and exit the process. */
    void removed();
}
