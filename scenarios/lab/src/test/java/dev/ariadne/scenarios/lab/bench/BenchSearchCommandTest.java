package dev.ariadne.scenarios.lab.bench;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ariadne.scenarios.cli.Console;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("nightly")
class BenchSearchCommandTest {
    @Test
    void default_scheduling_finds_every_race_and_spares_the_correct_program() {
        Console bench = Console.run("bench", "search", "--seeds", "100");

        assertThat(bench.exitCode()).isZero();
        for (String program : RaceProgram.NAMES) {
            String found = program.equals(RaceProgram.CONTROL) ? "0\\R" : "\\d+ \\(first";
            assertThat(bench.out()).containsPattern(program + " +" + found);
        }
    }
}
