package dev.ariadne.sim.suite;

import org.jspecify.annotations.Nullable;

/**
 * The result of all runs of one test.
 *
 * @param reason one line for the summary; empty if the test passed
 * @param failure the exception that fails the build, or null
 * @param execution the execution whose dynamic tests are reported, or null
 * @param page the file name of the failing run's page in the test's folder, or an empty string
 */
record Verdict(
        String test,
        Kind kind,
        long runs,
        long failedRuns,
        String reason,
        @Nullable Throwable failure,
        @Nullable Execution execution,
        String page) {

    /** The order is that of the summary. */
    enum Kind {
        RACE("Races: the test fails with certain thread switches"),
        SEED("Other flaky tests: the test fails on some seeds, but needs no known thread switch"),
        DELAY("Timing assumptions: the test fails if a thread is delayed"),
        FAILED("Failures that do not depend on the seed"),
        NOT_SIMULATED("Not simulated: the test is reported as skipped"),
        SKIPPED(""),
        PASSED("");

        /** Empty if the summary only counts these tests. */
        final String heading;

        Kind(String heading) {
            this.heading = heading;
        }
    }
}
