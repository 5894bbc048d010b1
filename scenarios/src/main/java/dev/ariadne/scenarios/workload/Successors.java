package dev.ariadne.scenarios.workload;

/** Takes backups and replaces the whole cluster at the operator's request. */
public interface Successors {
    /** Takes a backup from a node. Has no effect if the node is down or has applied nothing. */
    void backUp(int node);

    /** Starts a cluster with the given number of members from the last backup, if there is one. */
    void restore(int members);

    /**
     * Starts a cluster with the given number of members from the most up-to-date disk, if a majority of disks is left.
     */
    void renew(int members);
}
