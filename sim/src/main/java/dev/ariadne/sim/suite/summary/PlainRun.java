package dev.ariadne.sim.suite.summary;

import java.util.Locale;

/** Whether a plain JVM has checked a test, or why it has not. */
public enum PlainRun {
    DONE(""),

    /** The test is disabled or is being replayed. */
    NOT_NEEDED(""),

    OFF("only simulated in this mode"),
    CONTAINER("with containers"),
    WAITING("with long waits"),
    BLOCKED("with a real server or program"),
    DEADLINE("beyond the limit of -Dsim.time");

    /** Follows a number of tests in the summary. It is empty if the summary does not count them. */
    final String description;

    PlainRun(String description) {
        this.description = description;
    }

    String label() {
        return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }
}
