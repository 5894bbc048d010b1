package dev.ariadne.scenarios.machines.store;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

class ThroughputTest {
    private static final long MILLI = 1_000_000;

    private final Throughput throughput = new Throughput();

    private void acknowledgeAt(long... millis) {
        LongStream.of(millis).forEach(time -> throughput.addSuccess(time * MILLI));
    }

    @Test
    void second_with_half_of_the_usual_writes_counts_as_halved() {
        acknowledgeAt(100, 100, 500, 1_000, 1_200, 1_900, 3_100, 3_200, 3_300);

        assertThat(throughput.describe(0, 4_500 * MILLI, 4))
                .isEqualTo("the successes per second were [4, 2, 0, 3] instead of 4");
        assertThat(throughput.halvedSeconds(0, 4_500 * MILLI, 4)).isEqualTo(2);
    }

    @Test
    void longest_gap_includes_both_ends_of_the_interval() {
        acknowledgeAt(100, 500, 700, 2_000);

        assertThat(throughput.longestGap(200 * MILLI, 800 * MILLI)).isEqualTo(Duration.ofMillis(300));
        assertThat(throughput.longestGap(0, 800 * MILLI)).isEqualTo(Duration.ofMillis(400));
        assertThat(throughput.longestGap(0, 1_500 * MILLI)).isEqualTo(Duration.ofMillis(800));
    }
}
