package dev.ariadne.sim.engine.settings;

import dev.ariadne.sim.option.SimOption;
import dev.ariadne.sim.text.Secrets;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.function.Function;

/**
 * The command that runs a test or scenario again with some options.
 *
 * @param format returns the command for the given options
 * @param options values by the names of their system properties
 */
public record ReplayLine(Function<Map<String, String>, String> format, Map<String, String> options) {
    /**
     * Returns the command for the tool that runs the tests, followed by the current Git commit if there is one. Another launcher can put its
     * own command in the system property {@code sim.command}.
     */
    public static ReplayLine ofTest(Class<?> testClass, String method) {
        return new ReplayLine(options -> text(testClass, method, options), Map.of());
    }

    /** Like {@link #ofTest}, but the command runs all tests of a class. */
    public static ReplayLine ofClass(Class<?> testClass) {
        return ofTest(testClass, "");
    }

    private static String text(Class<?> testClass, String method, Map<String, String> options) {
        Secrets.keepReadable(BuildTool.member(testClass.getName(), "#", method));
        Secrets.keepReadable(BuildTool.member(testClass.getName(), ".", method));
        String launcher = SimOption.COMMAND.value().orElse(null);
        if (launcher != null) {
            return withSelection(
                            launcher,
                            System.getProperty("test") != null,
                            BuildTool.member(nameOf(testClass), "#", method))
                    + BuildTool.MAVEN.properties(options);
        }
        String line = BuildTool.current().line(testClass.getName(), nameOf(testClass), method, options);
        return line
                + BuildTool.commit().map(commit -> "    # on commit " + commit).orElse("");
    }

    /** Adds the test to a custom Maven command if the user has selected it with {@code -Dtest}, because Maven may not run it by default. */
    static String withSelection(String launcher, boolean isSelected, String test) {
        return isSelected && launcher.startsWith("mvn ") && !launcher.contains("-Dtest=")
                ? launcher + " " + BuildTool.quoted("-Dtest=" + test)
                : launcher;
    }

    public String text() {
        return format.apply(options);
    }

    public ReplayLine with(SimOption option, String value) {
        if (option != SimOption.STOP_AT) { // a page names each of its events
            Secrets.keepReadable(value);
        }
        Map<String, String> more = new LinkedHashMap<>(options);
        more.put(option.property, value);
        return new ReplayLine(format, more);
    }

    /** Returns the class's name without its package, unless another test class has the same name. Maven accepts both forms. */
    public static String nameOf(Class<?> testClass) {
        String name = testClass.getName().substring(testClass.getName().lastIndexOf('.') + 1);
        return ClassNames.isAmbiguous(testClass, name) ? testClass.getName() : name;
    }
}
