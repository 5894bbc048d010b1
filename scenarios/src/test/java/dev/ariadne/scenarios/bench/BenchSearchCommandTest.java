package dev.ariadne.scenarios.bench;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.PrintWriter;
import java.io.StringWriter;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import picocli.CommandLine;

@Tag("live")
class BenchSearchCommandTest {
    @Test
    void default_scheduling_finds_every_race_and_spares_the_correct_program() {
        StringWriter out = new StringWriter();

        int status = new CommandLine(new BenchSearchCommand())
                .setOut(new PrintWriter(out))
                .execute("--seeds", "100");

        assertThat(status).isZero();
        for (String program : RaceProgram.NAMES) {
            String found = program.equals(RaceProgram.CONTROL) ? "0 " : "\\d+ \\(first";
            assertThat(out.toString()).containsPattern(program + " +" + found);
        }
    }
}
