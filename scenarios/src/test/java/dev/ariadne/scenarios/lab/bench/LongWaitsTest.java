package dev.ariadne.scenarios.lab.bench;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class LongWaitsTest {
    private static final long MILLI = 1_000_000;

    private final LongWaits waits = new LongWaits();

    @Test
    void overlapping_waits_count_as_one() {
        waits.answered(100 * MILLI, 60 * MILLI);
        waits.answered(110 * MILLI, 80 * MILLI);
        waits.answered(111 * MILLI, 70 * MILLI);
        waits.answered(300 * MILLI, 90 * MILLI);
        assertThat(waits.longestFirst())
                .containsExactly(new TimeInterval(210 * MILLI, 300 * MILLI), new TimeInterval(30 * MILLI, 110 * MILLI));
    }

    @Test
    void short_waits_are_ignored() {
        waits.answered(100 * MILLI, 49 * MILLI);
        assertThat(waits.longestFirst()).isEmpty();
    }
}
