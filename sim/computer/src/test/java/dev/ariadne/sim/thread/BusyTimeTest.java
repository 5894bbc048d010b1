package dev.ariadne.sim.thread;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class BusyTimeTest {
    private static final int BATCH = 16;

    @Test
    void polling_loop_that_calls_mocks_lets_time_pass_after_far_fewer_iterations() {
        assertThat(iterationsFor100Millis(0)).isGreaterThan(10_000);
        assertThat(iterationsFor100Millis(10)).isBetween(256, 400);
    }

    private static int iterationsFor100Millis(int mockCalls) {
        BusyTime busy = new BusyTime();
        int iterations = 0;
        long nanos = 0;
        while (nanos < 100_000_000) {
            busy.polled();
            for (int call = 0; call < mockCalls; call++) {
                busy.calledMock();
            }
            if (++iterations % BATCH == 0) {
                nanos += busy.afterIterations(BATCH, iterations);
            }
        }
        return iterations;
    }
}
