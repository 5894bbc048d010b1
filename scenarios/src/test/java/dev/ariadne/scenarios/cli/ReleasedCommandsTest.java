package dev.ariadne.scenarios.cli;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.io.Resources;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import picocli.CommandLine;
import picocli.CommandLine.Model.OptionSpec;

/** Checks that scripts written for the last release still work. */
class ReleasedCommandsTest {
    @Test
    void every_released_command_and_flag_is_still_accepted() throws IOException {
        List<String> released = Resources.readLines(
                Resources.getResource(ReleasedCommandsTest.class, "released-commands.txt"), StandardCharsets.UTF_8);
        List<String> taken = new ArrayList<>();
        describe("ariadne", Main.commandLine(), taken);
        assertThat(taken)
                .containsAll(
                        released.stream().filter(line -> !line.startsWith("# ")).toList());
    }

    /**
     * Lists a command's options in the format of the release's list. An option with an optional value appears twice.
     */
    private static void describe(String path, CommandLine command, List<String> lines) {
        lines.add(path);
        command.getCommandSpec().positionalParameters().forEach(argument -> lines.add(path + " #" + argument.index()));
        for (OptionSpec option : command.getCommandSpec().options()) {
            for (String name : option.names()) {
                if (option.arity().max() > 0) {
                    lines.add(path + " " + name + " VALUE");
                }
                if (option.arity().min() == 0) {
                    lines.add(path + " " + name);
                }
            }
        }
        command.getSubcommands().forEach((name, below) -> describe(path + " " + name, below, lines));
    }
}
