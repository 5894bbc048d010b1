package dev.ariadne.checker.search;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.ariadne.checker.history.Operation;
import dev.ariadne.checker.history.Outcome;
import dev.ariadne.checker.history.Recorder;
import dev.ariadne.checker.model.Models;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class ZonesTest {
    private static final Limits LIMITS = Limits.steps(1);

    @Test
    void value_written_twice_is_rejected_in_one_line() {
        assertThatThrownBy(() -> new Zones().check(Models.casRegister(0L), writes(1, 2, 1), LIMITS))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageStartingWith("the zones engine supports only registers")
                .hasMessageNotContaining("\n");
    }

    @Test
    void write_of_the_initial_value_is_rejected() {
        assertThatThrownBy(() -> new Zones().check(Models.casRegister(0L), writes(1, 0), LIMITS))
                .isInstanceOf(IllegalArgumentException.class);
    }

    @Test
    void empty_history_is_linearizable() {
        assertThat(new Zones().check(Models.casRegister(0L), List.of(), LIMITS).isLinearizable())
                .isTrue();
    }

    @Test
    void a_long_history_takes_no_more_steps_than_operations() {
        List<Operation> operations = writes(IntStream.rangeClosed(1, 100_000).toArray());
        assertThat(new Zones().check(Models.casRegister(0L), operations, LIMITS))
                .isEqualTo(ObjectVerdict.linearizable(100_000, 100_000));
    }

    /** Returns sequential writes. */
    private static List<Operation> writes(int... values) {
        Recorder recorder = new Recorder();
        for (int value : values) {
            recorder.complete(recorder.invoke(0, null, "write", (long) value, 0), Outcome.OK, null, 0);
        }
        return recorder.history().operations();
    }
}
