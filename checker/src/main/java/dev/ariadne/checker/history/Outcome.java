package dev.ariadne.checker.history;

/** The outcome of an operation, as far as its client knows. */
public enum Outcome {
    /** The operation took effect exactly once, between its invocation and its completion, and returned its output. */
    OK,
    /** The operation has had no effect and never will. */
    FAIL,
    /** The operation is indeterminate: it takes effect once, at any time after its invocation, or never. */
    UNKNOWN
}
