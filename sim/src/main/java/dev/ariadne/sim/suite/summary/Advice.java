package dev.ariadne.sim.suite.summary;

import java.io.Serializable;
import java.util.List;

/**
 * The results of injecting faults into existing tests. They never fail the build.
 *
 * @param findings one for each group
 */
public record Advice(List<Coverage> tests, List<Finding> findings) implements Serializable {
    /** How far the sweep of a test has come. */
    public enum State {
        /** The test has steps at which faults can be tried. */
        HAS_STEPS,
        NO_STEPS,
        /** The test does not pass in a process of its own, even without faults. */
        FAILS_ALONE,
        /** The budget ended before the test's steps were recorded. */
        NOT_REACHED,
    }

    /**
     * The faults of one test.
     *
     * @param key the test's class with its package, and its method
     * @param name the short name of the test
     * @param faults the number of faults that suit the test's steps
     * @param tried the name of each fault that has had an effect
     */
    public record Coverage(String key, String name, State state, int faults, List<String> tried)
            implements Serializable {}

    /**
     * A suspected bug, with the first run that has shown it.
     *
     * @param group is equal for the findings that probably have one cause
     * @param cause a sentence that names a line of the main code
     * @param test the short name of that run's test
     * @param fault the fault of that run, with its calling lines
     * @param message the exception or the failed assertion, in one line
     * @param runs the number of runs with this cause
     */
    public record Finding(
            String group, String cause, String test, String fault, String message, String replay, int runs)
            implements Serializable {
        public Finding plus(int moreRuns) {
            return new Finding(group, cause, test, fault, message, replay, runs + moreRuns);
        }
    }
}
