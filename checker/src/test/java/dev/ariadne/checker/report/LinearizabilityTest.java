package dev.ariadne.checker.report;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.ariadne.checker.history.Operation;
import dev.ariadne.checker.history.Recorder;
import dev.ariadne.checker.model.Model;
import dev.ariadne.checker.model.Models;
import dev.ariadne.checker.search.Limits;
import java.io.IOException;
import org.assertj.core.api.AbstractThrowableAssert;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

class LinearizabilityTest {
    /** Issues consecutive tickets, starting with 1. */
    private static final class Tickets implements Model<Integer> {
        @Override
        public Integer initial() {
            return 0;
        }

        @Override
        public @Nullable Integer step(Integer last, Operation take) {
            return !take.ok() || Integer.valueOf(last + 1).equals(take.output()) ? Integer.valueOf(last + 1) : null;
        }
    }

    private final Recorder history = new Recorder();

    private AbstractThrowableAssert<?, ?> assertFails(Model<?> model) {
        return assertThatThrownBy(() -> Linearizability.assertHolds(model, history))
                .isInstanceOf(AssertionError.class);
    }

    private static Object timeOut() throws IOException {
        throw new IOException("timeout");
    }

    @Test
    void indeterminate_write_may_take_effect_late_but_only_once() {
        history.write(0, "a", LinearizabilityTest::timeOut);
        history.write(0, "b", () -> {});
        history.read(0, () -> "b");
        history.read(0, () -> "a");
        Linearizability.assertHolds(Models.register(), history);

        history.write(0, "c", () -> {});
        history.read(0, () -> "a");
        assertFails(Models.register()).hasMessageStartingWith("The history is not linearizable: ");
    }

    @Test
    void null_read_after_an_acknowledged_write_is_a_lost_write() {
        history.write(0, "a", () -> {});
        history.read(1, () -> null);
        assertFails(Models.register()).hasMessageStartingWith("The history is not linearizable: lost write.\n");
    }

    @Test
    void keys_are_separate_registers_and_the_failure_names_the_key_and_time() {
        Recorder timed = new Recorder(() -> 1_500_000_000L);
        timed.write(0, "x", 1, () -> {});
        timed.write(0, "y", 2, () -> {});
        timed.read(1, "x", () -> 1L);
        Linearizability.assertHolds(Models.register(), timed);

        timed.read(1, "y", () -> 1L);
        assertThatThrownBy(() -> Linearizability.assertHolds(Models.register(), timed))
                .hasMessageStartingWith("The history of key \"y\" is not linearizable: value never written.\n")
                .hasMessageContaining("at 1.500 s");
    }

    @Test
    void two_swaps_of_one_value_are_a_lost_update() {
        history.compareAndSet(0, 0, 1, () -> true);
        history.compareAndSet(1, 0, 2, () -> false);
        Linearizability.assertHolds(Models.register(0), history);

        history.compareAndSet(1, 0, 3, () -> true);
        assertFails(Models.register(0)).hasMessageStartingWith("The history is not linearizable: lost update.\n");
    }

    @Test
    void user_model_receives_the_recorded_values() {
        history.call(0, "take", null, () -> 1);
        history.call(0, "take", null, LinearizabilityTest::timeOut);
        history.call(1, "take", null, () -> 3);
        Linearizability.assertHolds(new Tickets(), history);

        history.call(0, "take", null, () -> 3);
        assertFails(new Tickets()).hasMessageContaining("take -> 3");
    }

    @Test
    void counter_accepts_ints() {
        history.run(0, "add", 2, () -> {});
        history.read(0, () -> 3);
        assertFails(Models.named("counter", null)).hasMessageContaining("read -> 3");
    }

    @Test
    void history_without_a_successful_operation_fails() {
        assertFails(Models.register())
                .hasMessageStartingWith("Cannot check linearizability: no operation succeeded.\n");
        history.write(0, "a", LinearizabilityTest::timeOut);
        assertFails(Models.register())
                .hasMessageContaining("The first exception was java.io.IOException: timeout")
                .hasCauseInstanceOf(IOException.class);
    }

    @Test
    void unknown_verdict_fails() {
        for (int ticket = 1; ticket <= 20; ticket++) {
            int response = ticket;
            history.call(0, "take", null, () -> response);
        }
        assertThatThrownBy(() -> Linearizability.assertHolds(new Tickets(), history, Limits.steps(3)))
                .isInstanceOf(AssertionError.class)
                .hasMessageStartingWith("The history could not be checked for linearizability within the step budget");
    }
}
