package dev.ariadne.scenarios.lab.bench;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import org.junit.jupiter.api.Test;

class TimeIntervalTest {
    private static final TimeInterval MIDDLE = new TimeInterval(10, 20);

    @Test
    void intervals_meet_if_they_touch_or_overlap() {
        assertThat(List.of(new TimeInterval(0, 9), new TimeInterval(21, 30))).noneMatch(MIDDLE::meets);
        assertThat(List.of(
                        new TimeInterval(0, 10),
                        new TimeInterval(20, 30),
                        new TimeInterval(12, 13),
                        new TimeInterval(0, 30)))
                .allMatch(MIDDLE::meets)
                .allMatch(other -> other.meets(MIDDLE));
    }

    @Test
    void covered_time_is_the_sum_of_the_overlaps() {
        assertThat(MIDDLE.covered(List.of())).isZero();
        assertThat(MIDDLE.covered(List.of(new TimeInterval(0, 9), new TimeInterval(21, 30))))
                .isZero();
        assertThat(MIDDLE.covered(List.of(new TimeInterval(5, 12), new TimeInterval(14, 15), new TimeInterval(19, 25))))
                .isEqualTo(4);
        assertThat(MIDDLE.covered(List.of(new TimeInterval(0, 100)))).isEqualTo(10);
    }

    @Test
    void intervals_tolerate_clock_overflow() {
        TimeInterval late = new TimeInterval(Long.MAX_VALUE - 5, Long.MIN_VALUE + 4);
        assertThat(late.nanos()).isEqualTo(10);
        assertThat(late.with(new TimeInterval(Long.MIN_VALUE, Long.MIN_VALUE + 9))
                        .nanos())
                .isEqualTo(15);
        assertThatThrownBy(() -> new TimeInterval(2, 1)).isInstanceOf(IllegalArgumentException.class);
    }
}
