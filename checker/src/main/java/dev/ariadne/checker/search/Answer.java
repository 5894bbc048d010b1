package dev.ariadne.checker.search;

/** The possible results of a search, in ascending order of severity. */
public enum Answer {
    LINEARIZABLE,
    /** The search ran out of steps. This must not be treated as a pass. */
    UNKNOWN,
    NOT_LINEARIZABLE
}
