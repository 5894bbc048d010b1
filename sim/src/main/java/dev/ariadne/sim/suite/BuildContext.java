package dev.ariadne.sim.suite;

import dev.ariadne.sim.machine.Machine;
import java.lang.management.ManagementFactory;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Pattern;

/** The system properties and environment variables that the build has given to its tests. */
record BuildContext(Map<String, String> properties, Map<String, String> environment) {
    /** Matches the properties that a JVM defines for itself. A machine has its own values for them. */
    private static final Pattern OF_JVM = Pattern.compile(
            "(java\\.(class|home|io\\.tmpdir|library|runtime|specification|vendor|version|vm)|sun\\.(arch|boot|cpu|io|java|jnu|management|os|std)"
                    + "|jdk\\.(debug|module)|os\\.|user\\.|file\\.|path\\.|line\\.|native\\.|std(in|out|err)\\.).*");

    /** Matches the properties that differ between a search and its replay, or that would let a program leave its machine. */
    private static final Pattern OF_COMMAND = Pattern.compile(
            "test|user\\.dir|(sim|surefire|maven|env|idea|org\\.gradle|jdk\\.module)\\..*|java\\.(class|library)\\.path");

    /** Matches the variables that describe the computer, its Docker daemon, the shell or the command. */
    private static final Pattern OF_SHELL = Pattern.compile(
            "_|HOME|HOSTNAME|LANG|LOGNAME|(OLD)?PWD|SHLVL|USER|(SIM|MAVEN|LC|DOCKER|TESTCONTAINERS)_.*");

    static BuildContext ofThisJvm() {
        Set<String> explicit = new HashSet<>();
        for (String argument : ManagementFactory.getRuntimeMXBean().getInputArguments()) {
            if (argument.startsWith("-D")) {
                explicit.add(argument.substring(2).replaceFirst("(?s)=.*", ""));
            }
        }
        Map<String, String> properties = new TreeMap<>();
        for (String name : System.getProperties().stringPropertyNames()) {
            if (!OF_COMMAND.matcher(name).matches()
                    && (explicit.contains(name) || !OF_JVM.matcher(name).matches())) {
                properties.put(name, System.getProperty(name, ""));
            }
        }
        Map<String, String> environment = new TreeMap<>(System.getenv());
        environment.keySet().removeIf(OF_SHELL.asMatchPredicate());
        return new BuildContext(properties, environment);
    }

    void applyTo(Machine machine) {
        properties.forEach(machine::property);
        environment.forEach(machine::environment);
    }
}
