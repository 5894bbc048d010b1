package dev.ariadne.sim.engine.settings;

import com.google.common.base.Splitter;
import dev.ariadne.sim.option.OptionNames;
import dev.ariadne.sim.option.SimOption;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Composes the Maven command that runs one test with the profiles and properties of the current build. */
public final class MavenCommand {
    private static final String LAUNCHER = "org.codehaus.plexus.classworlds.launcher.Launcher";

    /** Matches the properties that select tests or hide their failures. A replay sets its own selection, and must be able to fail. */
    private static final Pattern OMITTED = Pattern.compile(
            "test|it\\.test|maven\\.test\\.failure\\.ignore|(surefire\\.|failsafe\\.|it\\.)?(failIfNoSpecifiedTests|rerunFailingTestsCount)");

    /** Matches the properties whose values must not appear in reports. */
    private static final Pattern SECRET =
            Pattern.compile("(?i).*(password|passwd|passphrase|secret|token|credentials?|api.?key)");

    private MavenCommand() {}

    /**
     * @param module the path of the test's module below the outermost project
     * @param test the class and the method, in Surefire's syntax
     */
    static String forTest(String module, String test) {
        String execution =
                SimOption.GOAL.value().orElse(null); // the Maven plugin passes its goal with the build's arguments
        boolean isFailsafe = execution == null ? isStartedByFailsafe() : execution.contains("=failsafe:");
        List<String> words = new ArrayList<>(List.of("mvn"));
        if (execution != null) {
            words.add(execution);
        } else {
            words.add(isFailsafe ? "verify" : "test");
            words.addAll(repeatedArguments(argumentsOfMaven()));
        }
        if (!module.isEmpty()) {
            String upstream =
                    execution == null || needsUpstream(SimOption.ALL.value().orElse(""), argumentsOfMaven())
                            ? " -am"
                            : "";
            words.add("-pl " + BuildTool.quoted(module) + upstream + " -D" + (isFailsafe ? "failsafe" : "surefire")
                    + ".failIfNoSpecifiedTests=false");
        }
        if (isFailsafe && execution == null) {
            words.add("-Dtest=none -Dsurefire.failIfNoSpecifiedTests=false");
        }
        words.add(BuildTool.quoted((isFailsafe ? "-Dit.test=" : "-Dtest=") + test));
        return String.join(" ", words);
    }

    /** Returns whether the plugin's replay gets {@code -am}. The other modes always get it, because their replay lines must not change. */
    static boolean needsUpstream(String mode, List<String> arguments) {
        return !mode.equals("requests") || !buildsOneModule(arguments);
    }

    /**
     * Returns whether a build takes the other modules from the repository. With {@code -am}, its replay would use their class folders instead, and
     * another class path can change the hash of a run.
     */
    private static boolean buildsOneModule(List<String> arguments) {
        List<String> words = arguments.stream()
                .flatMap(word -> Splitter.on('=').limit(2).splitToStream(word))
                .map(word -> word.equals("--projects") ? "-pl" : word)
                .toList();
        int option = words.indexOf("-pl");
        return option >= 0
                && option == words.lastIndexOf("-pl")
                && option + 1 < words.size()
                && words.get(option + 1).matches("[^-!,][^,]*")
                && words.stream().noneMatch(word -> word.matches("-amd?|--also-make.*"));
    }

    /** Failsafe's fork reads a file of settings, which names the folder for its reports. */
    private static boolean isStartedByFailsafe() {
        List<String> command = Splitter.on(' ').splitToList(System.getProperty("sun.java.command", ""));
        try {
            return command.size() >= 4
                    && Files.readString(Path.of(command.get(1), command.get(3)), StandardCharsets.ISO_8859_1)
                            .contains("failsafe-reports");
        } catch (IOException | InvalidPathException e) {
            return false;
        }
    }

    /** Returns the process of Maven, if Maven has started this JVM and the system reveals the arguments of processes. */
    public static Optional<ProcessHandle> process() {
        return Stream.iterate(
                        Optional.of(ProcessHandle.current()),
                        Optional::isPresent,
                        each -> each.flatMap(ProcessHandle::parent))
                .flatMap(Optional::stream)
                .filter(process -> argumentsOf(process).contains(LAUNCHER))
                .findFirst();
    }

    private static List<String> argumentsOf(ProcessHandle process) {
        return process.info().arguments().map(List::of).orElse(List.of());
    }

    private static List<String> argumentsOfMaven() {
        return process()
                .map(MavenCommand::argumentsOf)
                .map(all -> all.subList(all.indexOf(LAUNCHER) + 1, all.size()))
                .orElseGet(() -> Splitter.on(' ').splitToList(System.getenv().getOrDefault("MAVEN_CMD_LINE_ARGS", "")));
    }

    /** Returns the profiles and properties among Maven's arguments that a replay needs, quoted for the shell. */
    public static List<String> repeatedArguments(List<String> arguments) {
        List<String> repeated = new ArrayList<>();
        for (Iterator<String> rest = arguments.iterator(); rest.hasNext(); ) {
            String word = rest.next().replaceFirst("^--define=?", "-D").replaceFirst("^--activate-profiles=?", "-P");
            word += word.matches("-[DP]") && rest.hasNext() ? rest.next() : "";
            String name = word.replaceFirst("(?s)^-D([^=]*).*", "$1");
            if (word.startsWith("-D") && SECRET.matcher(name).matches()) {
                repeated.add(BuildTool.quoted("-D" + name + "=") + "\"$" + SimOption.variableOf(name) + "\"");
            } else if (word.startsWith("-P") || (word.startsWith("-D") && isRepeated(name))) {
                repeated.add(BuildTool.quoted(word));
            }
        }
        return repeated;
    }

    /** A replay chooses its own options, except those that describe the computer's servers and libraries. */
    private static boolean isRepeated(String property) {
        return OptionNames.isKnown(property)
                ? Stream.of(SimOption.values())
                        .anyMatch(option -> option.property.equals(property) && option.scope == SimOption.Scope.JVM)
                : !OMITTED.matcher(property).matches();
    }
}
