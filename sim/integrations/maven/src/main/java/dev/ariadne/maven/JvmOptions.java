package dev.ariadne.maven;

import java.io.File;
import java.util.List;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Chooses the options that speed up the test JVM; see docs/troubleshooting.md#jvm-options.
 *
 * @param agent the jar of the agent, or null if the agent must attach itself
 * @param settings the values of the properties and environment variables that can add to the project's own options
 */
record JvmOptions(@Nullable File agent, List<String> settings) {
    private static final String ALWAYS =
            "-XX:TieredStopAtLevel=1 -XX:ReservedCodeCacheSize=400m -XX:MetaspaceSize=256m";

    /** Matches the choice of a collector, or a file of options that may contain one. A JVM with two collectors does not start. */
    private static final Pattern COLLECTOR =
            Pattern.compile("-XX:\\+Use\\w+GC\\b|-XX:(Flags|VMOptionsFile)=|(^|\\s)\"?@[^{\\s]");

    /** Returns these options followed by the project's own, which therefore take precedence. */
    String before(String own) {
        // The JVM treats an equals sign as the end of the agent's path.
        boolean hasAgent = agent != null && agent.isFile() && agent.getPath().matches("[^=\"]*");
        return tuning(own) + (hasAgent ? " \"-javaagent:" + agent + "\"" : "") + " " + own;
    }

    /** Returns the options for the compiler and the collector, given the project's own options. */
    String tuning(String own) {
        boolean hasCollector =
                COLLECTOR.matcher(own).find() || settings.stream().anyMatch(COLLECTOR.asPredicate());
        return ALWAYS + (hasCollector ? "" : " -XX:+UseParallelGC");
    }
}
