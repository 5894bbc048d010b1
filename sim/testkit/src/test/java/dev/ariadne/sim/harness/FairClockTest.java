package dev.ariadne.sim.harness;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class FairClockTest {
    @Test
    void computation_is_charged_processor_time_and_waiting_is_charged_real_time() {
        assertThat(FairClock.counted(1_000, 2_000)).as("on two processors").isEqualTo(1_000);
        assertThat(FairClock.counted(1_000, 100))
                .as("beside ten others on each processor")
                .isEqualTo(100);
        assertThat(FairClock.counted(1_000, 3)).as("all threads wait").isEqualTo(1_000);
        assertThat(FairClock.counted(240_000_000_000L, 1_000))
                .as("the process was stopped for four minutes")
                .isEqualTo(1_000_000_000);
    }
}
