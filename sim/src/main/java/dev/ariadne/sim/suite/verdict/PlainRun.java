package dev.ariadne.sim.suite.verdict;

/** Whether a plain JVM has checked a test, or why it has not. */
enum PlainRun {
    /** A plain JVM has run the test, or the test is disabled. */
    DONE(""),
    OFF(
            "Only simulated in this mode. A machine can miss data races, slow code, leaks, and dependence on the charset or on the order of files."),
    CONTAINER("Not run on a plain JVM, because of a container."),
    WAITING("Not run on a plain JVM, because of long waits."),
    BLOCKED("Not completed on a plain JVM, because of a real server or program."),
    DEADLINE("Not run on a plain JVM, because of the limit of -Dsim.time.");

    /** The reason in the summary's list "Not checked". */
    final String gap;

    PlainRun(String gap) {
        this.gap = gap;
    }
}
