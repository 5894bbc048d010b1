package dev.ariadne.checker.transaction.model;

/** Whether a history satisfies a model. */
public enum Decision {
    HOLDS,
    BROKEN,
    /** The search ran out of steps. */
    UNKNOWN;

    public static Decision of(boolean holds) {
        return holds ? HOLDS : BROKEN;
    }
}
