package dev.ariadne.sim.suite.summary;

/** The kinds of findings of existing tests, in the order of the summary. */
public enum FindingKind {
    /** A failure that the ordinary build has too, or the failure of a replay. A team cannot accept it. */
    FAILED("Failure"),
    /** A finding of a generic check, or an assertion or exception in another thread, in a test that passes. */
    CHECK("Unnoticed failure"),
    RACE("Race"),
    HANG("Hang"),
    ORDER("Order dependency"),
    CONDITIONS("Time zone, locale or date"),
    SEED("Flaky test"),
    DELAY("Timing assumption"),
    NO_VERDICT("No verdict"),
    WRONG_DATA("Wrong data"),
    FAULT("Error handling");

    final String title;

    FindingKind(String title) {
        this.title = title;
    }

    /** Returns whether a finding belongs to the main code, so that any test may reach it. */
    public boolean isOfMainCode() {
        return this == WRONG_DATA || this == FAULT;
    }

    /** Returns whether the test itself has passed, so that it is green once the finding is accepted. */
    public boolean letsTestPass() {
        return this == CHECK || isOfMainCode();
    }

    boolean isFlaky() {
        return this != FAILED && this != NO_VERDICT && !letsTestPass();
    }

    /** Returns the word that names a finding's test in the accepted file. Users keep these words in their repositories. */
    public String ownerOf(String test) {
        return switch (this) {
            case WRONG_DATA -> "requests";
            case FAULT -> "faults";
            default -> test;
        };
    }
}
