package dev.ariadne.kvstore.cli;

import dev.ariadne.kvstore.cli.FileUse.Role;
import java.lang.reflect.AnnotatedElement;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Model.ArgSpec;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;

/**
 * A file or folder that a command is about to use.
 *
 * @param text describes the path in a message, such as "--html report.html"
 */
public record FileArgument(String text, Path path, Role role) {
    /** A command that also uses paths which no argument names, such as defaults and derived names. */
    public interface Implied {
        List<FileArgument> impliedFiles();
    }

    /** Creates an argument whose text is a label, such as the name of an option, followed by the path. */
    public static FileArgument of(String label, Path path, Role role) {
        return new FileArgument(label + " " + path, path, role);
    }

    /** Returns the paths of a command whose arguments have been parsed. */
    static List<FileArgument> allOf(CommandSpec command) {
        List<FileArgument> all = new ArrayList<>();
        for (ArgSpec argument : command.args()) {
            Role role = roleOf(argument);
            Object value = role == null ? null : argument.getValue();
            if (role != null && value != null) {
                String label = argument instanceof OptionSpec option
                        ? option.longestName()
                        : role == Role.READS ? "the input" : "the output";
                for (Object each : value instanceof Collection<?> several ? several : List.of(value)) {
                    add(all, label, each, role);
                }
            }
        }
        // The parser has replaced each word @FILE with the contents of that file.
        for (String word : command.commandLine().getParseResult().originalArgs()) {
            if (word.startsWith("@")) {
                add(all, "the argument file", word.substring(1), Role.READS);
            }
        }
        if (command.userObject() instanceof Implied implied) {
            all.addAll(implied.impliedFiles());
        }
        return all;
    }

    private static @Nullable Role roleOf(ArgSpec argument) {
        FileUse use =
                argument.userObject() instanceof AnnotatedElement field ? field.getAnnotation(FileUse.class) : null;
        if (use != null) {
            return use.value();
        }
        return List.of(argument.auxiliaryTypes()).contains(Path.class) ? Role.MAINTAINS : null;
    }

    private static void add(List<FileArgument> all, String label, Object value, Role role) {
        try {
            all.add(
                    role == Role.READS && value.equals("-")
                            ? new FileArgument("standard input", Path.of("/dev/stdin"), role)
                            : of(label, value instanceof Path path ? path : Path.of(value.toString()), role));
        } catch (InvalidPathException e) {
            // No output can have this name, and the command reports that it cannot read the file.
        }
    }
}
