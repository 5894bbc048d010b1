package dev.ariadne.checker.search;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ariadne.checker.history.Operation;
import dev.ariadne.checker.history.Recorder;
import dev.ariadne.checker.model.Model;
import dev.ariadne.checker.model.Models;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class AutoEngineTest {
    private static final Model<?> REGISTER = Models.named("register", 0L);
    private static final int CLIENTS = 12;
    private static final int VALUES = 20;
    private static final Limits LIMITS = Limits.steps(2_000_000);

    @ParameterizedTest
    @ValueSource(ints = {1_000, 4_000, 16_000})
    void easy_history_is_decided_in_the_first_turn(int operations) {
        List<Operation> history = FrontierTest.registers(new Recorder(), operations, CLIENTS, VALUES, 0);
        ObjectVerdict alone = new FrontierEngine().check(REGISTER, history, LIMITS);
        ObjectVerdict auto = new AutoEngine().check(REGISTER, history, LIMITS);
        assertThat(auto.isLinearizable()).isTrue();
        assertThat(auto.steps()).isEqualTo(alone.steps());
    }

    @ParameterizedTest
    @CsvSource({"10, 1000000, 20000", "1000, 1000000, 50000", "1000000, 1000000, 250000", "1000000, 1000, 20000"})
    void first_turn_grows_with_the_history_but_leaves_most_of_the_budget(int operations, long all, long first) {
        assertThat(AutoEngine.stepsAtFirst(operations, Limits.steps(all))).isEqualTo(first);
    }
}
