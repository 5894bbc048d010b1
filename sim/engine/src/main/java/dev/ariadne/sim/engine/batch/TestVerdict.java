package dev.ariadne.sim.engine.batch;

/** The result of a whole test. */
public sealed interface TestVerdict {
    record Passed() implements TestVerdict {}

    /** An assumption has ended every run. */
    record Skipped(RuntimeException assumption) implements TestVerdict {}

    /** A run has shown a finding that is not accepted. The caller reports that run. */
    record Failed() implements TestVerdict {}

    /** No run has failed, but the runs together show a fault of the test, for example that it has checked nothing. */
    record Rejected(String reason) implements TestVerdict {}

    /** The requirements that a test must meet in order to pass. Each constant includes those of the earlier constants. */
    enum Demand {
        /** A replay is one run of many, so it may exercise nothing. */
        REPLAY,
        /** An ordinary test on a machine may only compute. If it requests faults or attempts operations, some of them must happen or succeed. */
        ORDINARY_TEST,
        /** A test that takes a {@code Sim} must let simulated time pass, which it always does on a machine, and must reach one of its checks if it has any. */
        SIMULATION,
        /** The test must reach every check, buggify point and kind of fault. */
        REACH_ALL;

        boolean includes(Demand other) {
            return compareTo(other) >= 0;
        }
    }
}
