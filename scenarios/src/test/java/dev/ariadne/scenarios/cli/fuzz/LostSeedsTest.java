package dev.ariadne.scenarios.cli.fuzz;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ariadne.sim.check.Violation;
import dev.ariadne.sim.engine.run.ProgressLine;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

class LostSeedsTest {
    private final StringWriter said = new StringWriter();
    private final PrintWriter out = new PrintWriter(said, true);
    private final List<Long> played = new ArrayList<>();
    private final LostSeeds seeds =
            new LostSeeds("some-store", this::play, new ProgressLine(10, new PrintWriter(new StringWriter())));

    private @Nullable Violation play(long seed) {
        played.add(seed);
        if (seed == 3) {
            return new Violation("Opens", 5_000_000, "Some 1.2 does not open: Corrupt in Page.read, Page@3f2a is gone");
        }
        return seed > 4
                ? new Violation("Keeps", 7_000_000, "Some 1.2 lost " + seed + " of 9 commits, the first")
                : null;
    }

    private List<String> lines() {
        return said.toString().lines().toList();
    }

    @Test
    void the_first_seed_that_loses_something_ends_the_search() {
        assertThat(seeds.run(1, 9, false, out)).isFalse();
        assertThat(played).containsExactly(1L, 2L, 3L);
        assertThat(lines())
                .containsExactly(
                        "  Opens  at 5.000 ms  Some 1.2 does not open: Corrupt in Page.read, Page@3f2a is gone",
                        "  again: ./ariadne power-loss some-store --seed 3");
    }

    @Test
    void all_seeds_run_and_each_kind_of_loss_is_reported_once() {
        assertThat(seeds.run(1, 9, true, out)).isFalse();
        assertThat(played).hasSize(9);
        assertThat(lines())
                .containsExactly(
                        "  6 of 9 seeds lost data",
                        "",
                        "       5  Keeps  at 7.000 ms  Some 1.2 lost 5 of 9 commits, the first",
                        "          again: ./ariadne power-loss some-store --seed 5",
                        "",
                        "       1  Opens  at 5.000 ms  Some 1.2 does not open: Corrupt in Page.read, Page@3f2a is gone",
                        "          again: ./ariadne power-loss some-store --seed 3");
    }

    @Test
    void both_modes_report_no_loss_in_the_same_words() {
        assertThat(seeds.run(1, 2, false, out)).isTrue();
        assertThat(seeds.run(1, 2, true, out)).isTrue();
        assertThat(lines())
                .containsExactly("  no data was lost in 20 power failures", "  no data was lost in 20 power failures");
    }
}
