package dev.ariadne.checker.transaction.order;

/** The known facts about the versions that a history's steps read and wrote. */
public interface Accesses {
    /** The {@link #source} of a read of the initial state. */
    int INITIAL = -1;

    /** The {@link #source} of a write, of a read of the transaction's own write, and of a read without a response. */
    int NONE = -2;

    /** Returns whether a transaction took effect: it committed, or one of its writes was read. */
    boolean effective(int transaction);

    /** Returns whether a step is its transaction's last write to the key. */
    boolean lastWrite(int step);

    /** Returns the write that a step read, {@link #INITIAL} or {@link #NONE}. */
    int source(int step);

    /** Reports the pairs of transactions whose commit order the versions reveal. */
    default void orders(Orders orders) {}

    /** Receives ordered pairs of transactions. */
    interface Orders {
        void add(int first, int second);
    }
}
