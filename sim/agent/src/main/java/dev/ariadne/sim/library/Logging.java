package dev.ariadne.sim.library;

import java.util.List;
import java.util.Set;

/** The types of logging libraries. Tested with Logback 1.6.8 and Log4j 2.26.1. */
public final class Logging {
    /** The internal names of the types whose methods are log statements. */
    public static final Set<String> LOGGERS = Set.of(
            "org/slf4j/Logger",
            "org/apache/logging/log4j/Logger",
            "org/apache/commons/logging/Log",
            "java/util/logging/Logger",
            "java/lang/System$Logger");

    public static final List<String> PACKAGES =
            List.of("org/slf4j/", "org/apache/logging/", "org/apache/commons/logging/", "ch/qos/logback/");

    /** Matches the name of a marker, which can precede the message of a log statement. */
    public static final String MARKER = "org\\.(slf4j|apache\\.logging\\.log4j)\\.Marker";

    /** The type of an argument that Log4j evaluates only if the statement is on. */
    public static final String LAZY_ARGUMENT = "org.apache.logging.log4j.util.Supplier";

    private Logging() {}
}
