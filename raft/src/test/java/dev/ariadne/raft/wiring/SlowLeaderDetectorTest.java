package dev.ariadne.raft.wiring;

import static java.util.concurrent.TimeUnit.MILLISECONDS;
import static org.assertj.core.api.Assertions.assertThat;

import dev.ariadne.raft.membership.NodeId;
import dev.ariadne.raft.wiring.LeaderDelays.Write;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SlowLeaderDetectorTest {
    private static final int TICK_MILLIS = 100;
    private static final int NEVER = -1;

    private SlowLeaderDetector detector = new SlowLeaderDetector(nanos(TICK_MILLIS), 0);

    @ParameterizedTest
    @CsvSource({"1, 3500, 3000", "1, 20, 3000", "100, 500, 3000", "200, 1000, 5000"})
    void disk_that_is_much_slower_than_the_followers_is_detected(int commitMillis, int ownMillis, int detectedMillis) {
        assertThat(millisUntilSlowDisk(commitMillis, ownMillis)).isEqualTo(detectedMillis);
    }

    @ParameterizedTest
    @CsvSource({"1, 10", "3500, 3500", "3500, 7000", "900, 1"})
    void disk_that_keeps_up_with_the_followers_is_not_slow(int commitMillis, int ownMillis) {
        assertThat(millisUntilSlowDisk(commitMillis, ownMillis)).isEqualTo(NEVER);
    }

    @Test
    void occasional_slow_writes_are_tolerated() {
        for (int i = 0; i < 100; i++) {
            detector.add(new Write(nanos(1), nanos(i % 2 == 0 ? 90 : 1), true));
            assertThat(detector.slowDiskNanos()).isLessThanOrEqualTo(nanos(TICK_MILLIS));
        }
    }

    @Test
    void round_trips_must_be_slow_for_two_seconds() {
        assertThat(millisUntilSlowRoundTrips(40)).isEqualTo(NEVER);
        assertThat(millisUntilSlowRoundTrips(200)).isEqualTo(2_000);
    }

    @Test
    void successor_that_is_as_slow_as_its_predecessor_stays_until_it_has_done_better() {
        detector = new SlowLeaderDetector(nanos(TICK_MILLIS), nanos(200));
        assertThat(millisUntilSlowRoundTrips(250)).isEqualTo(NEVER);
        assertThat(millisUntilSlowRoundTrips(1)).isEqualTo(NEVER);
        assertThat(millisUntilSlowRoundTrips(250)).isEqualTo(2_000);
    }

    @Test
    void stalls_count_only_against_a_successor_that_stalls_less() {
        NodeId alike = NodeId.of(2);
        NodeId healthy = NodeId.of(3);
        for (int tick = 0; tick < 610; tick++) {
            int phase = tick % 100;
            detector.tick(phase >= 50 && phase < 59 ? List.of(alike) : List.of());
            detector.add(new Write(nanos(1), nanos(phase < 9 ? (phase + 1) * TICK_MILLIS : 1), phase >= 8));
            assertThat(detector.excessStallNanos(alike)).isLessThan(nanos(1_000));
            assertThat(detector.slowDiskNanos()).isLessThan(nanos(1_000));
        }
        assertThat(detector.excessStallNanos(healthy)).isGreaterThan(nanos(2_000));
    }

    /** Times one write after the other for a minute. */
    private int millisUntilSlowDisk(int commitMillis, int ownMillis) {
        int durableMillis = Math.max(commitMillis, ownMillis);
        for (int now = TICK_MILLIS, age = now; now <= 60_000; now += TICK_MILLIS, age += TICK_MILLIS) {
            boolean isComplete = age >= durableMillis;
            detector.add(
                    new Write(nanos(Math.min(age, commitMillis)), nanos(Math.min(age, durableMillis)), isComplete));
            if (detector.slowDiskNanos() >= nanos(3_000)) {
                return now;
            }
            age = isComplete ? 0 : age;
        }
        return NEVER;
    }

    private int millisUntilSlowRoundTrips(int millis) {
        for (int now = TICK_MILLIS; now <= 60_000; now += TICK_MILLIS) {
            detector.addRoundTrip(nanos(millis));
            if (detector.slowRoundTripsNanos() >= nanos(2_000)) {
                return now;
            }
        }
        return NEVER;
    }

    private static long nanos(int millis) {
        return MILLISECONDS.toNanos(millis);
    }
}
