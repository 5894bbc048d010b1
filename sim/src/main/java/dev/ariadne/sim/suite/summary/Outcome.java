package dev.ariadne.sim.suite.summary;

import java.util.Locale;

/** The kinds of verdicts, in the order of the summary. */
public enum Outcome {
    FAILED("Failures that do not depend on the seed", ""),
    RACE("Races: the test fails with certain thread switches", Outcome.FLAKY),
    HANG("Hangs: the test does not end on some seeds", Outcome.FLAKY),
    ORDER("Order dependencies: the result depends on the tests that ran earlier", Outcome.FLAKY),
    CONDITIONS("Time zones, locales and dates: the test fails with some of them", Outcome.FLAKY),
    SEED("Other flaky tests: the test fails on some seeds", Outcome.FLAKY),
    DELAY("Timing assumptions: the test fails if a thread is delayed", Outcome.FLAKY),
    WRONG_DATA("Wrong data: a request of the test has a finding, and the build is strict", ""),
    NO_VERDICT("No verdict: the test did not pass on a machine, and a plain JVM cannot run it", "no-verdict"),
    NOT_SIMULATED("Not simulated: the test passed on a plain JVM", "not-simulated"),
    SKIPPED("", ""),

    /** The summary lists only those passed tests that have a warning. */
    PASSED("Warnings: the test fails in a varied run, which fails the build only with -Dsim.strict", "");

    static final String FLAKY = "flaky";

    /** Empty if the summary only counts these tests. */
    final String heading;

    /** The word with which a team accepts this outcome in {@link AcceptedTests}; empty if it cannot be accepted. */
    final String category;

    Outcome(String heading, String category) {
        this.heading = heading;
        this.category = category;
    }

    /** Returns whether this outcome fails the build unless it is accepted. */
    public boolean isFailure() {
        return compareTo(NOT_SIMULATED) < 0;
    }

    public boolean canBeAccepted() {
        return !category.isEmpty();
    }

    public boolean isFlaky() {
        return category.equals(FLAKY);
    }

    String label() {
        return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }
}
