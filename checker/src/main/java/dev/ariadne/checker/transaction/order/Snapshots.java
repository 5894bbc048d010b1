package dev.ariadne.checker.transaction.order;

/** The snapshot from which a transaction reads, given a total commit order. */
public enum Snapshots {
    /**
     * Any prefix of the commit order, regardless of the writes between the snapshot and the transaction's own commit.
     */
    PREFIX,
    /** Like {@link #PREFIX}, but no other transaction may commit a write to the same keys in between. */
    SNAPSHOT_ISOLATION,
    /** Everything committed before the transaction's own commit. */
    SERIALIZABLE
}
