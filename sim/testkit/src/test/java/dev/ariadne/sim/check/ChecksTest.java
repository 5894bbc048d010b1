package dev.ariadne.sim.check;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Map;
import org.junit.jupiter.api.Test;

class ChecksTest {
    private long now = 1_234_567_890;
    private final Checks checks = new Checks(new Alarms(() -> now, () -> false));

    @Test
    void first_failed_check_is_the_violation() {
        checks.always("holds", true, () -> "never asked for");
        assertThat(checks.violation()).isNull();
        checks.always("first", false, () -> "of two");
        now++;
        checks.always("second", false, () -> "of two");
        assertThat(checks.violation()).isEqualTo(new Violation("first", 1_234_567_890, "of two"));
        assertThat(checks.violation()).hasToString("first  at 1,234.567 ms  of two");
        assertThat(checks.where()).hasMessage("first");
    }

    @Test
    void passing_check_does_not_build_its_message() {
        checks.always("holds", true, () -> {
            throw new AssertionError("built");
        });
        assertThat(checks.violation()).isNull();
    }

    @Test
    void always_is_reached_when_evaluated_and_sometimes_when_it_holds() {
        checks.declare("declared", "evaluated");
        checks.always("evaluated", true, () -> "");
        checks.sometimes("not yet", false);
        checks.sometimes("now and then", true);
        checks.sometimes("now and then", false);
        checks.sometimes("now and then", true);
        assertThat(checks.reached())
                .isEqualTo(Map.of("declared", 0L, "evaluated", 1L, "not yet", 0L, "now and then", 2L));
    }

    @Test
    void batch_counts_runs_and_lists_unreached_names() {
        Reached reached = new Reached();
        reached.add(Map.of("a", 5L, "b", 0L, "d", 0L));
        reached.add(Map.of("a", 1L, "b", 0L, "c", 2L));
        assertThat(reached.runsByName()).isEqualTo(Map.of("a", 2L, "b", 0L, "c", 1L, "d", 0L));
        assertThat(reached.never()).containsExactly("b", "d");
    }
}
