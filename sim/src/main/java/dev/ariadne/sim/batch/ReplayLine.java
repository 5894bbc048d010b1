package dev.ariadne.sim.batch;

import java.util.LinkedHashMap;
import java.util.Map;

/**
 * The command that runs a test again with some options.
 *
 * @param options values by the names of their system properties
 */
public record ReplayLine(Class<?> testClass, String method, Map<String, String> options) {
    ReplayLine with(String option, String value) {
        Map<String, String> more = new LinkedHashMap<>(options);
        more.put(option, value);
        return new ReplayLine(testClass, method, more);
    }

    /**
     * Returns the command for the tool that runs the tests, followed by the current Git commit if there is one. Another launcher can put its
     * own command in the system property {@code sim.command}.
     */
    public String text() {
        String launcher = System.getProperty("sim.command");
        if (launcher != null) {
            return launcher + BuildTool.MAVEN.properties(options);
        }
        String line = BuildTool.current().line(testClass.getName(), nameOf(testClass), method, options);
        String commit = BuildTool.commit();
        return commit.isEmpty() ? line : line + "    # on commit " + commit;
    }

    /** Returns the class's name without its package, as Maven expects it. */
    public static String nameOf(Class<?> testClass) {
        return testClass
                .getName()
                .substring(testClass.getPackageName().length())
                .replaceFirst("^\\.", "");
    }
}
