package dev.ariadne.scenarios.lab;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ariadne.scenarios.cli.Console;
import dev.ariadne.scenarios.cli.Main;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import picocli.CommandLine;

/** Checks the command line of a clone, which has all commands. */
class LabCommandsTest {
    @Test
    void only_the_requested_command_is_loaded() {
        Map<String, CommandLine> all = Main.commandLine().getSubcommands();
        assertThat(all).hasSizeGreaterThan(15);
        all.keySet().stream()
                .filter(name -> !name.equals("help"))
                .forEach(name ->
                        assertThat(Main.commandLine(name).getSubcommands()).containsOnlyKeys(name));
    }

    @ParameterizedTest
    @ValueSource(strings = {"help", "--help", "-h"})
    void help_lists_all_commands(String asked) {
        String all = Main.commandLine().getUsageMessage();

        Console help = Console.run(asked);

        assertThat(help.exitCode()).isZero();
        assertThat(help.out())
                .isEqualTo(all)
                .containsSubsequence("  fuzz ", "  snapshot ", "maintainers:", "  bugs ")
                .containsOnlyOnce("  bugs ");
    }

    @Test
    void the_list_of_commands_has_whole_sentences() {
        Main.commandLine().getSubcommands().forEach((name, command) -> {
            CommandLine.Model.UsageMessageSpec usage = command.getCommandSpec().usageMessage();
            if (!usage.hidden() && !name.equals("help")) {
                assertThat(usage.description()[0]).as(name).endsWith(".").hasSizeLessThan(98);
            }
        });
    }
}
