package conformance;

/** The result on a machine of a test that passes on the real JDK. */
record Result(Outcome outcome, String detail) {
    enum Outcome {
        PASSED,
        FAILED,
        /** The simulator ended the run with a message. */
        REJECTED,
        /** The list of known differences marks the test as too slow or too large, so it was not run. */
        SKIPPED,
        TWO_HASHES,
        HUNG,
        CRASHED;

        /** Returns whether this outcome is an error even if the test is a known difference. */
        boolean isNeverAccepted() {
            return this == TWO_HASHES || this == HUNG || this == CRASHED;
        }
    }
}
