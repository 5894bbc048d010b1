package dev.ariadne.raft.node;

/**
 * A test hook, modelled on FoundationDB's BUGGIFY. At named points, a test can make the code take a legal but rare
 * path, so that the consequences are exercised often. Production uses {@link #OFF}, which costs one call that returns
 * false.
 */
@FunctionalInterface
public interface Buggify {
    Buggify OFF = point -> false;

    /**
     * Returns whether to take the rare path now. Called on the node's loop and on the storage worker.
     *
     * @param point a constant name for the place in the code
     */
    boolean at(String point);
}
