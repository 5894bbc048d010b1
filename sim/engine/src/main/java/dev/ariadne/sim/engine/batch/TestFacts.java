package dev.ariadne.sim.engine.batch;

import dev.ariadne.sim.engine.batch.TestVerdict.Demand;
import java.util.List;
import java.util.Optional;

/** The facts about all runs of a test that decide its verdict. The initial values are those of a test that passes. */
final class TestFacts {
    /** The number of runs with its noun, such as "20 seeds". */
    String runs = "";

    boolean hasFailedRun;

    /** The assumption of the lowest seed, if every run was skipped. */
    Optional<RuntimeException> assumption = Optional.empty();

    /** The reason if the accepted findings, or a failure of an earlier job, do not let the test pass. */
    Optional<String> objection = Optional.empty();

    /** Whether the test has requested faults, and none has had an effect. */
    boolean lacksFaults;

    /** The lines that the test has passed to {@code Sim.at}, and that no run has reached. */
    List<String> unreachedLines = List.of();

    /** The advice for the reader, if clients have attempted operations and none has succeeded. */
    Optional<String> failedOperations = Optional.empty();

    /** Whether the test has neither caused an event nor let simulated time pass, in any run. */
    boolean isIdle;

    /** Whether the test has checks, and no run has reached any of them. */
    boolean lacksChecks;

    /** Whether there is a check, a buggify point or a kind of fault that no run has reached. */
    boolean hasUnreached;

    /** The requested kinds of plan lines that have had no effect. */
    List<String> idleFaults = List.of();

    /** The message of a finding that only all runs together show, and that is not accepted. */
    Optional<String> failureOfAllRuns = Optional.empty();

    TestVerdict verdict(Demand demand) {
        if (hasFailedRun) {
            return new TestVerdict.Failed();
        } else if (assumption.isPresent()) {
            return new TestVerdict.Skipped(assumption.get());
        }
        return rejection(demand).<TestVerdict>map(TestVerdict.Rejected::new).orElseGet(TestVerdict.Passed::new);
    }

    private Optional<String> rejection(Demand demand) {
        if (!demand.includes(Demand.ORDINARY_TEST)) {
            return Optional.empty();
        } else if (objection.isPresent()) {
            return objection;
        } else if (lacksFaults) {
            return Optional.of("None of the requested faults happened in " + runs
                    + ". Keep the clients busy for longer, run more seeds, or request other faults.");
        } else if (!unreachedLines.isEmpty()) {
            return Optional.of(
                    "No machine sent a message or used its disk at " + String.join(" or ", unreachedLines)
                            + " in " + runs
                            + ", so the action of sim.at never ran. Name a line that makes such a call, directly or through other methods.");
        } else if (failedOperations.isPresent()) {
            return Optional.of("Every client operation failed in " + runs + "." + failedOperations.get());
        } else if (demand.includes(Demand.SIMULATION) && (isIdle || lacksChecks)) {
            return Optional.of("The test exercised nothing in " + runs + ": it "
                    + (isIdle ? "never let simulated time pass." : "reached none of its checks."));
        } else if (demand.includes(Demand.REACH_ALL) && hasUnreached) {
            return Optional.of("The test has reachAll = true, but did not reach everything in " + runs + "."
                    + (idleFaults.isEmpty()
                            ? ""
                            : " These kinds of plan lines had no effect: " + String.join(", ", idleFaults) + "."));
        }
        return failureOfAllRuns;
    }
}
