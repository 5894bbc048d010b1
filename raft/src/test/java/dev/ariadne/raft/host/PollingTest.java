package dev.ariadne.raft.host;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

/** A thread whose work comes after a given time, by a clock that each look moves on. */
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
    void while_work_comes_soon_it_does_not_sleep() {
        waits(Polling.PROBATION, SHORT);
        assertThat(looks).as("at first").isZero();
        waits(100, SHORT);
        assertThat(sleeps).isZero();
    }

    @Test
    void it_polls_no_longer_than_it_may_and_goes_on_after_one_long_wait() {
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
        assertThat(sleeps).as("and begins again however long it was idle").isZero();
    }

    @Test
    void it_does_not_poll_for_a_slow_disk_between_quick_clients() {
        for (int i = 0; i < 200; i++) {
            waits(1, SHORT);
            waits(1, LONG);
            assertThat(looks).isZero();
        }
    }

    @Test
    void it_stops_at_once_when_another_thread_has_kept_the_processor() {
        waits(100, SHORT);
        nanosPerLook = 3_000;
        waits(1, SHORT);
        waits(Polling.PROBATION, SHORT);
        assertThat(looks).isZero();
    }

    @Test
    void without_time_for_it_there_is_no_polling() {
        polling = new Polling(0, () -> now);
        waits(200, 0);
        assertThat(looks).isZero();
        assertThat(sleeps).isEqualTo(200);
    }

    /** Counts looks and sleeps anew. */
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
