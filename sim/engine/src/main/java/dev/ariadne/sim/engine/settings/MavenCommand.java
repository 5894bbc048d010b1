package dev.ariadne.sim.engine.settings;

import com.google.common.base.Ascii;
import com.google.common.base.Splitter;
import dev.ariadne.sim.option.OptionNames;
import dev.ariadne.sim.option.SimOption;
import dev.ariadne.sim.text.Secrets;
import java.io.File;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import java.util.function.BiPredicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Composes the Maven command that runs one test with the profiles and properties of the current build. */
public final class MavenCommand {
    private static final String LAUNCHER = "org.codehaus.plexus.classworlds.launcher.Launcher";

    /** Matches the properties that select tests or hide their failures. A replay sets its own selection, and must be able to fail. */
    private static final Pattern OMITTED = Pattern.compile(
            "test|it\\.test|maven\\.test\\.failure\\.ignore|(surefire\\.|failsafe\\.|it\\.)?(failIfNoSpecifiedTests|rerunFailingTestsCount)");

    /** Matches Booleans, numbers, versions and short words, such as {@code lost-update} or {@code jdk17}. Any other value may be a credential. */
    private static final Pattern PRINTABLE = Pattern.compile(
            "(?=.{0,24}$)-?(([A-Z]?[a-z]++([A-Z][a-z]{2,}+)*+\\d{0,2}+|[A-Z]++\\d{0,2}+|\\d++[a-z]{0,2}+)([-_.,]|$))*");

    private static final Pattern PROPERTY = Pattern.compile("(?s)(-[DP]([^=]*)=)(.*)");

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
            words.addAll(repeatedArguments(
                    argumentsOfMaven(),
                    SimOption.ALL.value().isPresent() ? MavenCommand::always : PropertyUsers::exist));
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

    /** An existing test gets all properties on its machine, where a framework may look them up under other spellings. */
    private static boolean always(String name, String value) {
        return true;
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
        return repeatedArguments(arguments, MavenCommand::always);
    }

    /** @param isUsed returns whether the run may need a credential, given its name and its value */
    static List<String> repeatedArguments(List<String> arguments, BiPredicate<String, String> isUsed) {
        List<String> repeated = new ArrayList<>();
        for (Iterator<String> rest = arguments.iterator(); rest.hasNext(); ) {
            String word = rest.next().replaceFirst("^--define=?", "-D").replaceFirst("^--activate-profiles=?", "-P");
            word += word.matches("-[DP]") && rest.hasNext() ? rest.next() : "";
            String name = word.replaceFirst("(?s)^-D([^=]*).*", "$1");
            if (word.startsWith("-P") || (word.startsWith("-D") && isRepeated(name))) {
                withoutSecret(word, isUsed).ifPresent(repeated::add);
            }
        }
        return repeated;
    }

    /** Returns an argument for the shell, with a variable in place of a value that may be a credential. Returns nothing for an unused credential. */
    private static Optional<String> withoutSecret(String argument, BiPredicate<String, String> isUsed) {
        Matcher property = PROPERTY.matcher(argument);
        if (!property.matches() || property.group(3).matches("true|false|")) {
            return Optional.of(BuildTool.quoted(argument));
        }
        String name = property.group(2);
        String value = property.group(3);
        boolean isSecret = Secrets.isCredential(name, value);
        if (!isSecret
                && !Secrets.isIn(value)
                && (PRINTABLE.matcher(value).matches() || OptionNames.isKnown(name) || new File(value).exists())) {
            return Optional.of(BuildTool.quoted(argument));
        } else if (isSecret && !name.endsWith("argLine") && !isUsed.test(name, value)) {
            return Optional.empty();
        }
        String variable = Ascii.toUpperCase(Secrets.snakeCase(name));
        // A variable such as PATH already has another meaning.
        variable += System.getenv().getOrDefault(variable, value).equals(value) ? "" : "_VALUE";
        return Optional.of(BuildTool.quoted(property.group(1)) + "\"$" + variable + "\"");
    }

    /** A replay chooses its own options, except those that describe the computer's servers and libraries. */
    private static boolean isRepeated(String property) {
        return OptionNames.isKnown(property)
                ? Stream.of(SimOption.values())
                        .anyMatch(option -> option.property.equals(property) && option.scope == SimOption.Scope.JVM)
                : !OMITTED.matcher(property).matches();
    }
}
