package dev.ariadne.scenarios.docs;

import dev.ariadne.scenarios.cli.Main;
import java.io.IOException;
import java.util.List;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import picocli.CommandLine;
import picocli.CommandLine.Model.CommandSpec;

/**
 * Checks that {@code docs/cli.md} lists the program's commands. With {@code -Ddocs.update}, the test rewrites the page's generated part instead.
 */
class CommandReferenceTest {
    @Test
    void the_reference_matches_the_commands() throws IOException {
        GeneratedPage.check("cli.md", getClass(), reference());
    }

    private static String reference() {
        StringBuilder page = new StringBuilder("\n| command | purpose |\n|---|---|\n");
        addRows(Main.commandLine().getCommandSpec(), "", page);
        return page.toString();
    }

    private static List<CommandSpec> commandsOf(CommandSpec parent) {
        return parent.subcommands().values().stream()
                .distinct()
                .map(CommandLine::getCommandSpec)
                .filter(command -> !command.usageMessage().hidden() && !command.helpCommand())
                .toList();
    }

    /** Adds a row for each visible command below the parent, at any depth. A command that only groups others has no row. */
    private static void addRows(CommandSpec parent, String prefix, StringBuilder table) {
        for (CommandSpec command : commandsOf(parent)) {
            String name = prefix + command.name();
            String parameters = command.positionalParameters().stream()
                    .filter(parameter -> !parameter.hidden())
                    .map(parameter -> " " + parameter.paramLabel())
                    .collect(Collectors.joining());
            if (!parameters.isEmpty() || commandsOf(command).isEmpty()) {
                table.append("| `%s%s` | %s |\n".formatted(name, parameters, purpose(command)));
            }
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
}
