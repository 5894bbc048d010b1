package dev.ariadne.raft.host;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

/** Simulates a thread whose work arrives after a given time, with a clock that advances on each poll. */
class PollingTest {
    private static final long MAX = 500;
    private static final long SHORT = 300;
    private static final long LONG = 100_000;

    private Polling polling = new Polling(MAX, () -> this.now);
    private long now;
    private long nanosPerLook = 100;
    private int looks;
    private int sleeps;

    @Test
    void thread_does_not_sleep_while_waits_are_short() {
        waits(Polling.PROBATION, SHORT);
        assertThat(looks).as("at first").isZero();
        waits(100, SHORT);
        assertThat(sleeps).isZero();
    }

    @Test
    void polling_time_is_limited_and_polling_continues_after_one_long_wait() {
        waits(100, SHORT);
        waits(1, LONG);
        assertThat(looks).isEqualTo(5);
        assertThat(sleeps).isOne();
        waits(1, SHORT);
        assertThat(sleeps).isZero();
    }

    @Test
    void an_idle_thread_soon_stops_polling_however_long_it_was_busy() {
        waits(1_000, SHORT);
        waits(5, LONG);
        waits(100, LONG);
        assertThat(looks).isZero();
        waits(Polling.PROBATION, SHORT);
        waits(1, SHORT);
        assertThat(sleeps)
                .as("polling resumes, however long the thread was idle")
                .isZero();
    }

    @Test
    void thread_does_not_poll_if_short_and_long_waits_alternate() {
        for (int i = 0; i < 200; i++) {
            waits(1, SHORT);
            waits(1, LONG);
            assertThat(looks).isZero();
        }
    }

    @Test
    void polling_stops_immediately_when_the_processor_is_contended() {
        waits(100, SHORT);
        nanosPerLook = 3_000;
        waits(1, SHORT);
        waits(Polling.PROBATION, SHORT);
        assertThat(looks).isZero();
    }

    @Test
    void zero_polling_time_disables_polling() {
        polling = new Polling(0, () -> now);
        waits(200, 0);
        assertThat(looks).isZero();
        assertThat(sleeps).isEqualTo(200);
    }

    /** Resets the counters, and then waits {@code count} times for {@code nanos} each. */
    private void waits(int count, long nanos) {
        looks = 0;
        sleeps = 0;
        for (int i = 0; i < count; i++) {
            long due = now + nanos;
            polling.await(
                    () -> {
                        looks++;
                        now += nanosPerLook;
                        return now >= due;
                    },
                    () -> {
                        sleeps++;
                        now = due;
                    });
        }
    }
}
