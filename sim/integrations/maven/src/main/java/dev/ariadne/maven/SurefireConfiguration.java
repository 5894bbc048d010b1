package dev.ariadne.maven;

import dev.ariadne.sim.option.SimOption;
import java.util.Map;
import java.util.Properties;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.codehaus.plexus.util.xml.Xpp3Dom;

/** Adds the simulator to the configuration of Surefire or Failsafe. */
final class SurefireConfiguration {
    /** The simulator runs seeds in parallel, so one JVM examines all tests. A rerun would hide a flaky test. */
    private static final Map<String, String> REPLACED =
            Map.of("forkCount", "1", "reuseForks", "true", "rerunFailingTestsCount", "0");

    private static final Set<String> REMOVED = Set.of("parallel", "suiteXmlFiles");

    /** Matches the name of a property that a goal such as JaCoCo's sets. The expressions that Maven itself evaluates contain dots. */
    private static final Pattern PLACEHOLDER = Pattern.compile("[@$]\\{(\\w+|(?:failsafe|jacoco)[\\w.-]*)}");

    private SurefireConfiguration() {}

    /**
     * @param properties the properties of the project and of the command line
     * @param options the system properties for the simulator
     * @param version the version of Ariadne
     */
    static Xpp3Dom of(
            TestExecution execution,
            Properties properties,
            JvmOptions jvm,
            Map<String, String> options,
            String version) {
        Xpp3Dom own = new Xpp3Dom("configuration");
        for (Xpp3Dom parameter : execution.configuration().getChildren()) {
            if (!REMOVED.contains(parameter.getName())) {
                own.addChild(new Xpp3Dom(parameter));
            }
        }
        Xpp3Dom variables = child(own, "systemPropertyVariables");
        options.forEach((name, value) -> set(variables, name, value));
        if (valueOf(own, "reuseForks", properties).equals("false")
                || valueOf(own, "forkMode", properties).matches("always|pertest")) {
            set(variables, SimOption.PROCESS_PER_CLASS.property, "true");
        }
        REPLACED.forEach((name, value) -> set(own, name, value));
        if (!execution.knowsModules()) {
            set(own, "useModulePath", "false");
        }
        String argLine = withoutUnsetProperties(valueOf(own, "argLine", properties), properties);
        set(own, "argLine", jvm.before(argLine));
        set(variables, SimOption.ADDED_JVM_OPTIONS.property, jvm.tuning(argLine));
        if (own.getChild("includeJUnit5Engines") != null) {
            append(child(own, "includeJUnit5Engines"), "ariadne");
        }
        addDependency(own, "dev.ariadne:ariadne-sim:" + version);
        return own;
    }

    private static String valueOf(Xpp3Dom configuration, String name, Properties properties) {
        Xpp3Dom parameter = configuration.getChild(name);
        return parameter != null && parameter.getValue() != null
                ? parameter.getValue()
                : properties.getProperty(name, "");
    }

    /** The goals after the phase {@code process-test-classes} have not run, and the JVM would not start with one of their placeholders. */
    private static String withoutUnsetProperties(String argLine, Properties properties) {
        return PLACEHOLDER
                .matcher(argLine)
                .replaceAll(match ->
                        properties.containsKey(match.group(1)) || match.group(1).equals("basedir")
                                ? Matcher.quoteReplacement(match.group())
                                : "");
    }

    /** Adds an item to a list, which a POM may also write as text with commas. */
    static void append(Xpp3Dom list, String value) {
        if (list.getValue() != null && !list.getValue().isBlank()) {
            list.setValue(list.getValue() + "," + value);
        } else {
            Xpp3Dom item = new Xpp3Dom("item");
            item.setValue(value);
            list.addChild(item);
        }
    }

    /** @param coordinates the group, artifact and version, separated by colons */
    static void addDependency(Xpp3Dom configuration, String coordinates) {
        String[] parts = coordinates.split(":", 3);
        Xpp3Dom dependency = new Xpp3Dom("additionalClasspathDependency");
        set(dependency, "groupId", parts[0]);
        set(dependency, "artifactId", parts[1]);
        set(dependency, "version", parts[2]);
        if (parts[0].equals("dev.ariadne")) {
            // Ariadne uses only its relocated ASM. Surefire would warn of a conflict with the project's version.
            Xpp3Dom exclusion = child(child(dependency, "exclusions"), "exclusion");
            set(exclusion, "groupId", "org.ow2.asm");
            set(exclusion, "artifactId", "asm");
        }
        child(configuration, "additionalClasspathDependencies").addChild(dependency);
    }

    static void set(Xpp3Dom parent, String name, String value) {
        child(parent, name).setValue(value);
    }

    static Xpp3Dom child(Xpp3Dom parent, String name) {
        if (parent.getChild(name) == null) {
            parent.addChild(new Xpp3Dom(name));
        }
        return parent.getChild(name);
    }
}
