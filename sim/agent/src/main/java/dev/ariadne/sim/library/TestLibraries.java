package dev.ariadne.sim.library;

import java.util.List;

/**
 * The names of test frameworks and assertion libraries. Tested with JUnit 4.13.2 and 5.14.5, TestNG 7.12.0, jqwik 1.9.3, Spock 2.4 and Kotest
 * 6.1.11.
 */
public final class TestLibraries {
    /** Matches the configuration parameters of the test engines. */
    public static final String PARAMETERS = "(junit|testng|jqwik|spock|kotest|cucumber)\\..*";

    /** The prefixes of the classes whose stack frames do not belong to the user. */
    public static final List<String> FRAMES = List.of(
            "org.junit.",
            "junit.framework.",
            "org.testng.",
            "org.spockframework.",
            "net.jqwik.",
            "org.opentest4j.",
            "org.assertj.",
            "org.hamcrest.",
            "org.mockito.",
            "org.awaitility.",
            "com.google.common.truth.",
            "com.google.common.base.Preconditions",
            "com.google.common.base.Verify",
            "com.antithesis.sdk.",
            "io.kotest.",
            "kotlin.test.",
            "org.apache.maven.surefire.",
            "org.gradle.");

    /** The prefixes of further classes that wait on behalf of a test. The wait of any other library may be a timeout of the code under test. */
    private static final List<String> WAITS = List.of(
            "com.google.common.util.concurrent.Uninterruptibles",
            "com.jayway.awaitility.",
            "net.jodah.concurrentunit.",
            "reactor.test.",
            "io.reactivex.observers.",
            "io.reactivex.rxjava3.observers.",
            "kotlinx.coroutines.test.",
            "io.mockk.",
            "akka.testkit.",
            "org.apache.pekko.testkit.",
            "io.vertx.junit5.",
            "okhttp3.mockwebserver.",
            "org.springframework.test.");

    /** Test libraries, whose objects pass between the test engine, the test and its machines. */
    private static final String[] SHARED = {
        "org/junit/", "junit/", "org/hamcrest/", "org/opentest4j/", "org/assertj/", "org/mockito/", "net/jqwik/"
    };

    /** TestNG belongs to the program, so the packages of test libraries that use its classes must belong to the program too. */
    private static final String[] TESTNG_ADAPTERS = {"org/junit/support/testng/", "org/mockito/testng/"};

    private TestLibraries() {}

    public static boolean waitsForTest(String className) {
        return FRAMES.stream().anyMatch(className::startsWith) || WAITS.stream().anyMatch(className::startsWith);
    }

    /** Returns whether a class reads the clock on behalf of its caller. */
    public static boolean measuresTime(String className) {
        return className.startsWith("com.google.common.base.")
                || className.endsWith(".StopWatch")
                || className.startsWith("kotlin.time.")
                || className.startsWith("org.junit.jupiter.api.Assert");
    }

    /** @param type an internal name */
    public static boolean isShared(String type) {
        return startsWithAny(type, SHARED)
                && !startsWithAny(type, TESTNG_ADAPTERS)
                && !(Mockito.IS_VERSION_1 && Mockito.contains(type));
    }

    private static boolean startsWithAny(String type, String[] prefixes) {
        for (String prefix : prefixes) {
            if (type.startsWith(prefix)) {
                return true;
            }
        }
        return false;
    }

    /** Mockito and AssertJ give the classes that they generate random names. */
    public static boolean hasRandomName(String type) {
        return type.contains(Mockito.MOCK_SUFFIX) || type.contains("$ByteBuddy$");
    }

    /** Returns whether the runs of an engine must not overlap. jqwik keeps the state of a property in static fields that machines share. */
    public static boolean needsJvmAlone(String engineClass) {
        return engineClass.startsWith("net.jqwik.");
    }
}
