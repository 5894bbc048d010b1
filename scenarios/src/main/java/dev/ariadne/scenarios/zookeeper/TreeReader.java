package dev.ariadne.scenarios.zookeeper;

import java.util.List;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/** Makes a client repeatedly read all znodes of one server. */
final class TreeReader implements UnaryOperator<List<Object>> {
    private static final long NAP_MILLIS = 500;
    private static final long SETTLED_MILLIS = 30_000;

    private @Nullable String tree;

    /** The number of reads since the tree last changed. */
    private int reads;

    private boolean naps;

    /** Returns the tree that was read last, or null if there has been no read since the last reset. */
    @Nullable
    String tree() {
        return tree;
    }

    /**
     * Returns whether the tree has been unchanged for half a minute. Each read in that time reflects all writes before
     * it.
     */
    boolean isSettled() {
        return reads * NAP_MILLIS >= SETTLED_MILLIS;
    }

    void forget() {
        tree = null;
        reads = 0;
    }

    @Override
    public List<Object> apply(List<Object> answer) {
        if (!naps && !answer.isEmpty() && answer.get(0).equals("OK")) {
            reads = answer.get(2).equals(tree) ? reads + 1 : 0;
            tree = (String) answer.get(2);
        }
        naps = !naps;
        return naps ? List.of("sleep", NAP_MILLIS) : List.of("tree");
    }
}
