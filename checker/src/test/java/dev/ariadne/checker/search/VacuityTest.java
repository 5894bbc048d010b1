package dev.ariadne.checker.search;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.ariadne.checker.history.Operation;
import dev.ariadne.checker.history.Outcome;
import dev.ariadne.checker.history.Recorder;
import dev.ariadne.checker.model.Model;
import dev.ariadne.checker.model.Models;
import dev.ariadne.checker.report.Linearizability;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class VacuityTest {
    /** Has the default {@link Model#readOnly}, which cannot distinguish reads from writes. */
    private static final class PlainRegister implements Model<Object> {
        @Override
        public Object initial() {
            return 0L;
        }

        @Override
        public Object step(Object state, Operation operation) {
            if (operation.function().equals("write")) {
                return operation.input();
            }
            return !operation.ok() || state.equals(operation.output()) ? state : null;
        }
    }

    /** Each operation has the form "FUNCTION VALUE OUTCOME", and a semicolon separates them. */
    private static Recorder record(String operations) {
        Recorder history = new Recorder();
        int process = 0;
        for (String operation : operations.split("; ", -1)) {
            String[] words = operation.split(" ", -1);
            boolean isRead = words[0].equals("read");
            Long value = Long.valueOf(words[1]);
            Outcome outcome = Outcome.valueOf(words[2]);
            int id = history.invoke(process++, null, words[0], isRead ? null : value, 0);
            history.complete(id, outcome, isRead && outcome == Outcome.OK ? value : null, 0);
        }
        return history;
    }

    @ParameterizedTest
    @CsvSource({
        "write 1 FAIL; read 0 OK, UNKNOWN",
        "write 1 UNKNOWN; read 0 OK, UNKNOWN",
        "write 1 UNKNOWN; read 1 OK, LINEARIZABLE",
        "write 1 FAIL; write 0 OK; read 0 OK, LINEARIZABLE",
        "read 0 FAIL; read 0 UNKNOWN; read 0 OK, LINEARIZABLE",
        "write 1 FAIL; read 1 OK, NOT_LINEARIZABLE"
    })
    void a_history_is_unknown_if_none_of_its_writes_has_a_known_effect(String operations, Answer expected) {
        for (Model<?> model : new Model<?>[] {Models.register(0L), new PlainRegister()}) {
            assertThat(LinearizabilityChecker.check(model, record(operations).history(), Limits.steps(1_000))
                            .answer())
                    .isEqualTo(expected);
        }
    }

    @Test
    void the_assertion_fails_outside_a_simulation_if_every_write_has_failed() {
        assertThatThrownBy(
                        () -> Linearizability.assertHolds(Models.named("counter", 0L), record("add 1 FAIL; read 0 OK")))
                .hasMessageStartingWith("Cannot check linearizability: no write succeeded.");
    }
}
