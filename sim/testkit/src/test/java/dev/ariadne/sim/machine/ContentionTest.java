package dev.ariadne.sim.machine;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ariadne.sim.ProgramRun;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import programs.Contender;

/** Concurrent runs share the JDK's caches and locks. Checks that a run is the same whether or not it meets another real thread there. */
class ContentionTest {
    @ParameterizedTest
    @EnumSource
    void contention_does_not_change_the_run(Contention contention) {
        assertThat(run(contention)).isEqualTo(run(Contention.NONE));
    }

    /** Returns the program's output and the hash of the run. */
    private static List<String> run(Contention contention) {
        Contention.selected = contention;
        ProgramRun run = ProgramRun.of(Contender.class);
        List<String> result = new ArrayList<>(run.output());
        assertThat(result).hasSize(Contender.LINES);
        result.add(run.hash());
        return result;
    }
}
