package dev.ariadne.checker.transaction.report;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.ariadne.checker.history.Recorder;
import dev.ariadne.checker.transaction.model.ConsistencyModel;
import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.Test;

class IndeterminateTransactionTest {
    /** Returns a history in which the first transaction reads its own append, and the second does not see that append. */
    private static Recorder history(boolean isCommitAcknowledged) {
        Recorder history = new Recorder();
        history.transaction(1, transaction -> {
            transaction.append("x", 1, () -> {});
            transaction.read("x", () -> List.of(1));
            if (!isCommitAcknowledged) {
                throw new IOException("Connection reset");
            }
        });
        history.transaction(2, transaction -> {
            transaction.append("x", 2, () -> {});
            transaction.read("x", () -> List.of(2));
        });
        return history;
    }

    @Test
    void reading_its_own_append_does_not_prove_that_a_transaction_committed() {
        Isolation.assertHolds(ConsistencyModel.STRICT_SERIALIZABLE, history(false));
    }

    @Test
    void a_transaction_that_may_have_aborted_closes_no_cycle() {
        Recorder history = new Recorder();
        history.transaction(1, transaction -> {
            transaction.read("x", List::of);
            transaction.append("y", 1, () -> {});
            throw new IOException("Connection reset");
        });
        history.transaction(2, transaction -> {
            transaction.append("x", 2, () -> {});
            transaction.append("y", 2, () -> {});
        });
        history.transaction(3, transaction -> {
            transaction.read("x", () -> List.of(2));
            transaction.read("y", () -> List.of(2));
        });
        Isolation.assertHolds(ConsistencyModel.STRICT_SERIALIZABLE, history);
    }

    @Test
    void a_read_counts_once_the_commit_is_acknowledged() {
        assertThatThrownBy(() -> Isolation.assertHolds(ConsistencyModel.SERIALIZABLE, history(true)))
                .hasMessageContaining("incompatible-order");
    }
}
