package dev.ariadne.scenarios.docs;

import dev.ariadne.scenarios.cli.Main;
import java.io.IOException;
import java.util.List;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import picocli.CommandLine;
import picocli.CommandLine.Model.CommandSpec;

/**
 * Checks that {@code docs/cli.md} lists the commands and options that the program has. The page leaves their details to {@code --help}. With
 * {@code -Ddocs.update}, the test rewrites the page's generated part instead.
 */
class CommandReferenceTest {
    @Test
    void the_reference_matches_the_commands() throws IOException {
        GeneratedPage.check("cli.md", getClass(), reference());
    }

    private static String reference() {
        StringBuilder table = new StringBuilder("\n| command | purpose | options |\n|---|---|---|\n");
        addRows(Main.commandLine().getCommandSpec(), "", table);
        return table.toString();
    }

    /** Adds a row for each visible command below the parent, at any depth. */
    private static void addRows(CommandSpec parent, String prefix, StringBuilder table) {
        List<CommandSpec> commands = parent.subcommands().values().stream()
                .distinct()
                .map(CommandLine::getCommandSpec)
                .filter(command -> !command.usageMessage().hidden() && !command.helpCommand())
                .toList();
        for (CommandSpec command : commands) {
            String name = prefix + command.name();
            String parameters = command.positionalParameters().stream()
                    .filter(parameter -> !parameter.hidden())
                    .map(parameter -> " " + parameter.paramLabel())
                    .collect(Collectors.joining());
            table.append("| `%s%s` | %s | %s |\n".formatted(name, parameters, purpose(command), options(command)));
            addRows(command, name + " ", table);
        }
    }

    /** Returns the first paragraph of a command's description, on one line. */
    private static String purpose(CommandSpec command) {
        String description = String.join("\n\n", command.usageMessage().description());
        return description
                .split("(?<!,)\n\n", 2)[0]
                .replace("%n", " ")
                .replaceAll("\\s+", " ")
                .strip();
    }

    private static String options(CommandSpec command) {
        return command.options().stream()
                .filter(option -> !option.hidden() && !option.usageHelp() && !option.versionHelp())
                .map(option -> "`" + option.longestName() + "`")
                .collect(Collectors.joining(", "));
    }
}
