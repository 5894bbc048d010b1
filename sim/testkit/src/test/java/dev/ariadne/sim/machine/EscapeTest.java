package dev.ariadne.sim.machine;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ariadne.sim.Plays;
import dev.ariadne.sim.harness.Sim;
import dev.ariadne.sim.world.Trace;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import programs.Escape;

class EscapeTest {
    private final List<String> story = new ArrayList<>();

    @ParameterizedTest
    @ValueSource(strings = {"process", "runtime"})
    void starting_a_command_fails_as_for_a_missing_program(String way) {
        assertThat(play(way).violation()).isNull();
        assertThat(story)
                .anyMatch(line -> line.contains("IOException: Cannot run program \"true\""))
                .anyMatch(line -> line.endsWith("machines have no other programs: true"));
    }

    @Test
    void an_unknown_native_library_is_not_loaded() {
        play("library");
        assertThat(story)
                .anyMatch(line -> line.contains("native library anything is not loaded on a simulated machine"));
    }

    @Test
    void process_id_is_simulated() {
        play("identity");
        assertThat(story).anyMatch(line -> line.endsWith("1001 1001@host"));
    }

    private Sim play(String way) {
        return Plays.play(1, new Trace(story::add), sim -> {
            sim.server("host", Escape.class, way);
            sim.runFor(Duration.ofMillis(500));
        });
    }
}
