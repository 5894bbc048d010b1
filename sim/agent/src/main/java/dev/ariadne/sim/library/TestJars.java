package dev.ariadne.sim.library;

import java.util.regex.Pattern;

/** The entries of a class path that belong to a test or to the tool that starts it. Tested with Surefire 3.6.1 and Gradle 9. */
public final class TestJars {
    /**
     * Matches the jars that a build tool, an IDE or an agent adds. Machines do not see them, so that the result of a seed does not depend on how the
     * test was started.
     */
    public static final Pattern OF_LAUNCHERS =
            Pattern.compile("/(surefire[^/]*|maven-surefire-common[^/]*|common-(java5|junit)[^/]*"
                    + "|gradle-worker[^/]*|idea_rt|junit[56]?-rt|junit-platform-(console|reporting)-\\d[^/]*|open-test-reporting[^/]*"
                    + "|org\\.jacoco\\.agent[^/]*|jacocoagent|ariadne-agent\\d+)\\.jar(!/|$)");

    /** Matches the test output of Maven, Gradle, sbt and IDEs, and the jars of common test libraries. */
    public static final Pattern FOR_TESTS = Pattern.compile("/test-classes$"
            + "|/(classes/\\w+|resources|bin)/(test|testFixtures|\\w+Test)$|/out/test/[^/]+$"
            + "|/(junit|opentest4j|apiguardian|assertj|mockito|hamcrest|jqwik|awaitility|testcontainers|ariadne-sim"
            + "|spring-test|spring-boot-test)[^/]*\\.jar$|-tests\\.jar$");

    private TestJars() {}
}
