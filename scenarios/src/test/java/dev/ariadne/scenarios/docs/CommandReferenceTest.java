package dev.ariadne.scenarios.docs;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ariadne.scenarios.cli.Main;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import picocli.CommandLine;
import picocli.CommandLine.Model.ArgSpec;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;

/**
 * Checks that {@code docs/cli.md} shows the commands, options and help texts that the program has. With {@code
 * -Ddocs.update}, the test rewrites the page's generated part instead.
 */
@DisabledOnOs(value = OS.WINDOWS, disabledReason = "The page shows default paths with slashes.")
class CommandReferenceTest {
    private static final Path PAGE = Path.of("../docs/cli.md");
    private static final String MARKER = "<!-- CommandReferenceTest generates the rest of this page. -->\n";

    @Test
    void the_reference_matches_the_commands() throws IOException {
        String page = Files.readString(PAGE);
        assertThat(page).contains(MARKER);
        String expected = page.substring(0, page.indexOf(MARKER)) + MARKER + reference();
        if (System.getProperty("docs.update") != null) {
            Files.writeString(PAGE, expected);
        }
        assertThat(Files.readAllLines(PAGE))
                .as("docs/cli.md is out of date; run this test with -Ddocs.update")
                .containsExactlyElementsOf(expected.lines().toList());
    }

    private static String reference() {
        List<CommandSpec> commands = subcommands(Main.commandLine().getCommandSpec());
        StringBuilder text = new StringBuilder("\n| command | purpose |\n|---|---|\n");
        for (CommandSpec command : commands) {
            text.append("| [`%1$s`](#%1$s) | %2$s |\n"
                    .formatted(command.name(), paragraphs(command).get(0)));
        }
        commands.forEach(command -> describe(command, command.name(), text));
        return text.toString();
    }

    private static List<CommandSpec> subcommands(CommandSpec parent) {
        return parent.subcommands().values().stream()
                .distinct()
                .map(CommandLine::getCommandSpec)
                .filter(command -> !command.usageMessage().hidden() && !command.helpCommand())
                .toList();
    }

    private static void describe(CommandSpec command, String path, StringBuilder text) {
        text.append(path.contains(" ") ? "\n### " : "\n## ").append(path).append('\n');
        paragraphs(command).forEach(each -> text.append('\n').append(each).append('\n'));
        StringBuilder rows = new StringBuilder();
        command.positionalParameters().forEach(argument -> row(argument.paramLabel(), argument, rows));
        for (OptionSpec option : command.options()) {
            if (!option.usageHelp() && !option.versionHelp()) {
                String value = option.arity().max() == 0
                        ? ""
                        : " " + option.paramLabel().replaceFirst("^<.*>$", "VALUE");
                String negated =
                        option.negatable() ? "`, `--no-" + option.longestName().substring(2) : "";
                row(option.longestName() + value + negated, option, rows);
            }
        }
        if (!rows.isEmpty()) {
            text.append("\n| argument | meaning |\n|---|---|\n").append(rows);
        }
        subcommands(command).forEach(below -> describe(below, path + " " + below.name(), text));
    }

    private static void row(String name, ArgSpec argument, StringBuilder rows) {
        if (!argument.hidden()) {
            String meaning = joined(String.join(" ", argument.description()));
            if (argument.isOption() && argument.required() && argument.group() == null) {
                meaning += " Required.";
            } else if (showsDefault(argument)) {
                meaning += " Default: " + argument.defaultValueString(true) + ".";
            }
            rows.append("| `%s` | %s |\n".formatted(name.replace("|", "\\|"), meaning.replace("|", "\\|")));
        }
    }

    /** Returns whether the help appends the default value to the description of an argument. */
    private static boolean showsDefault(ArgSpec argument) {
        boolean forAll = argument.command().usageMessage().showDefaultValues()
                && argument.showDefaultValue() == CommandLine.Help.Visibility.ON_DEMAND
                && argument.arity().max() > 0
                && argument.initialValue() != null;
        return forAll || argument.showDefaultValue() == CommandLine.Help.Visibility.ALWAYS;
    }

    /** Returns the paragraphs of a command's description, followed by those of its footer that are not examples. */
    private static List<String> paragraphs(CommandSpec command) {
        String description = String.join("\n\n", command.usageMessage().description());
        String footer = Arrays.stream(command.usageMessage().footer())
                .filter(line -> !line.startsWith(" "))
                .collect(Collectors.joining("\n\n"));
        return Arrays.stream((description + "\n\n" + footer).split("(?<!,)\n\n"))
                .map(CommandReferenceTest::joined)
                .filter(paragraph -> !paragraph.isEmpty())
                .toList();
    }

    /** Turns a help text into one line of Markdown, with quotations, options and annotations as code. */
    private static String joined(String help) {
        return help.replace("%n", " ")
                .replace("%%", "%")
                .replace("<", "&lt;")
                .replaceAll("\\s+", " ")
                .replaceAll("(?<!\\w)'([^']+)'(?!\\w)|(?<![\\w-])(--[a-z][a-z-]*)|(@\\w+)", "`$1$2$3`")
                .strip();
    }
}
