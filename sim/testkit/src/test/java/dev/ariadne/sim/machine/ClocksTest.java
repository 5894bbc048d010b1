package dev.ariadne.sim.machine;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ariadne.sim.Plays;
import dev.ariadne.sim.harness.Sim;
import dev.ariadne.sim.harness.Simulator;
import dev.ariadne.sim.nemesis.FaultKind;
import dev.ariadne.sim.nemesis.FaultLimits;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import programs.Clocks;

/** Tests a machine's wall clock and monotonic clock, and their faults. */
class ClocksTest {
    /** The seconds that a program measures on each of its clocks. */
    private record Shown(long wall, long monotonic) {
        static Shown parse(String line) {
            String[] words = line.split(" ", -1);
            return new Shown(seconds(words[0]), seconds(words[1]));
        }

        private static long seconds(String millis) {
            return Math.round(Long.parseLong(millis) / 1000.0);
        }
    }

    private interface Script {
        void run(Sim sim, Machine machine);
    }

    private static List<Shown> play(long seed, Script script) {
        List<Shown> shown = new ArrayList<>();
        Plays.pass(
                seed,
                sim -> script.run(sim, sim.server("one", Clocks.class).onPrint(line -> shown.add(Shown.parse(line)))));
        return shown;
    }

    @Test
    void wall_clock_change_does_not_affect_the_monotonic_clock_and_is_healed() {
        List<Shown> shown = play(1, (sim, machine) -> {
            sim.after(Duration.ofMillis(1_500), () -> machine.setClock(Duration.ofSeconds(-10)));
            sim.after(Duration.ofMillis(2_500), () -> machine.setClock(Duration.ofSeconds(60)));
            sim.runFor(Duration.ofMillis(3_500));
            Simulator.of(sim).heal();
            sim.runFor(Duration.ofSeconds(1));
        });
        assertThat(shown).containsExactly(new Shown(1, 1), new Shown(-8, 2), new Shown(53, 3), new Shown(4, 4));
    }

    @Test
    void a_clock_that_runs_twice_as_fast_ends_waits_after_half_the_time() {
        List<Shown> shown = play(1, (sim, machine) -> {
            machine.drift(1_000_000);
            sim.runFor(Duration.ofMillis(2_200));
        });
        assertThat(shown).containsExactly(new Shown(1, 1), new Shown(2, 2), new Shown(3, 3), new Shown(4, 4));
    }

    @Test
    void random_clock_changes_affect_only_wall_clocks() {
        FaultLimits limits = FaultLimits.upTo(Duration.ofSeconds(20)).only(FaultKind.WALL_CLOCK);
        int wrong = 0;
        for (long seed = 1; seed <= 10; seed++) {
            List<Shown> shown = play(seed, (sim, machine) -> {
                Simulator.of(sim).faults(limits);
                sim.runFor(Duration.ofMillis(20_500));
            });
            assertThat(shown.stream().map(Shown::monotonic))
                    .containsExactlyElementsOf(
                            LongStream.rangeClosed(1, 20).boxed().toList());
            wrong += shown.stream().allMatch(each -> each.wall == each.monotonic) ? 0 : 1;
        }
        assertThat(wrong).as("seeds in which the wall clock was wrong").isBetween(2, 9);
    }
}
