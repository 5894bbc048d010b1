package dev.ariadne.checker.transaction.report;

import static dev.ariadne.checker.transaction.model.ConsistencyModel.READ_COMMITTED;
import static dev.ariadne.checker.transaction.model.ConsistencyModel.SERIALIZABLE;
import static dev.ariadne.checker.transaction.model.ConsistencyModel.SNAPSHOT_ISOLATION;
import static dev.ariadne.checker.transaction.model.ConsistencyModel.STRICT_SERIALIZABLE;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.ariadne.checker.history.Recorder;
import java.io.IOException;
import java.util.List;
import java.util.UUID;
import org.junit.jupiter.api.Test;

class IsolationTest {
    private final Recorder history = new Recorder();

    private static void timeOut() throws IOException {
        throw new IOException("timeout");
    }

    @Test
    void write_skew_satisfies_snapshot_isolation_but_not_serializability() {
        history.transaction("alice", first -> {
            first.read("y", List::of);
            history.transaction("bob", second -> {
                second.read("x", List::of);
                second.append("y", 1, () -> {});
            });
            first.append("x", 1, () -> {});
        });
        Isolation.assertHolds(SNAPSHOT_ISOLATION, history);
        assertThatThrownBy(() -> Isolation.assertHolds(SERIALIZABLE, history))
                .isInstanceOf(AssertionError.class)
                .hasMessageStartingWith("The history is not serializable: G2-item.\n")
                .hasMessageContainingAll("process \"alice\"", "process \"bob\"");
    }

    @Test
    void write_that_throws_may_become_visible_after_later_transactions_of_its_client() {
        history.transaction(0, transaction -> transaction.append("x", 1, IsolationTest::timeOut));
        history.transaction(0, transaction -> transaction.read("x", () -> null));
        history.transaction(0, transaction -> transaction.read("x", () -> List.of(1)));
        Isolation.assertHolds(STRICT_SERIALIZABLE, history);
    }

    @Test
    void writes_of_a_killed_thread_are_recorded() {
        assertThatThrownBy(() -> history.transaction(
                        0,
                        transaction -> transaction.write("x", 1, () -> {
                            throw new Error("killed");
                        })))
                .hasMessage("killed");
        history.transaction(0, transaction -> transaction.read("x", () -> 1));
        Isolation.assertHolds(STRICT_SERIALIZABLE, history);
    }

    @Test
    void reading_an_aborted_write_of_any_type_is_an_anomaly() {
        UUID value = new UUID(1, 2);
        history.transaction(0, transaction -> {
            transaction.write("x", value, () -> {});
            transaction.markAborted();
        });
        history.transaction(1, transaction -> transaction.read("x", () -> value));
        assertThatThrownBy(() -> Isolation.assertHolds(READ_COMMITTED, history))
                .hasMessageStartingWith("The history is not read-committed: G1a.\n");
    }

    @Test
    void history_without_a_committed_step_fails() {
        history.transaction(0, transaction -> {});
        history.transaction(0, transaction -> transaction.append("x", 1, IsolationTest::timeOut));
        assertThatThrownBy(() -> Isolation.assertHolds(SERIALIZABLE, history))
                .isInstanceOf(AssertionError.class)
                .hasMessageStartingWith("Cannot check isolation: no committed transaction has a read.\n");
    }

    @Test
    void mixed_histories_are_rejected() {
        history.transaction(0, transaction -> transaction.append("x", 1, () -> {}));
        history.transaction(0, transaction -> transaction.write("y", 1, () -> {}));
        assertThatThrownBy(() -> Isolation.assertHolds(SERIALIZABLE, history))
                .hasMessageContaining("both append and write");
        history.read(0, () -> 1);
        assertThatThrownBy(() -> Isolation.assertHolds(SERIALIZABLE, history))
                .hasMessageContaining("a read outside a transaction");
    }
}
