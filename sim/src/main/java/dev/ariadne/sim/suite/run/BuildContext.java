package dev.ariadne.sim.suite.run;

import dev.ariadne.sim.engine.settings.BuildTool;
import dev.ariadne.sim.file.MachinePaths;
import dev.ariadne.sim.file.ProjectFolder;
import dev.ariadne.sim.junit.launch.BuildProperties;
import dev.ariadne.sim.machine.Machine;
import dev.ariadne.sim.machine.Task;
import dev.ariadne.sim.machine.TestProcess;
import dev.ariadne.sim.option.OptionNames;
import java.lang.management.ManagementFactory;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Pattern;

/** The system properties and environment variables that the build has given to its tests. */
public record BuildContext(Map<String, String> properties, Map<String, String> environment) {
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
        Map<String, String> environment = new TreeMap<>(System.getenv());
        environment.keySet().removeIf(OF_SHELL.asMatchPredicate());
        return new BuildContext(BuildProperties.all(explicit), environment);
    }

    /** Returns the system properties for a plain JVM, which inherits the environment and defines the properties of its own launch. */
    public static Map<String, String> forPlainJvm() {
        Map<String, String> properties = new TreeMap<>();
        for (String name : System.getProperties().stringPropertyNames()) {
            if (!name.startsWith("jdk.module.") && !name.equals("sun.java.command") && !OptionNames.isKnown(name)) {
                properties.put(name, System.getProperty(name, ""));
            }
        }
        return properties;
    }

    /** Returns a process that sees the folder of the outermost project, and starts in the working directory of this JVM. */
    TestProcess processFor(Class<?> testClass, Task task, int processors) {
        Path directory = Path.of("").toAbsolutePath().normalize();
        Path project = BuildTool.top();
        boolean isInProject = directory.startsWith(project);
        return new TestProcess(
                testClass.getName(),
                task,
                new ProjectFolder(isInProject ? project : directory),
                MachinePaths.text(directory.toString()),
                processors);
    }

    void applyTo(Machine machine) {
        properties.forEach(machine::property);
        environment.forEach(machine::environment);
    }
}
