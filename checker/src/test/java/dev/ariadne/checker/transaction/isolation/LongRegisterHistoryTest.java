package dev.ariadne.checker.transaction.isolation;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ariadne.checker.history.Recorder;
import dev.ariadne.checker.transaction.history.ObjectKind;
import dev.ariadne.checker.transaction.history.TransactionReader;
import dev.ariadne.checker.transaction.model.ConsistencyModel;
import dev.ariadne.checker.transaction.model.Decision;
import org.junit.jupiter.api.Test;

class LongRegisterHistoryTest {
    /** An edge from every earlier write to the source of every read would need gigabytes of memory. */
    @Test
    void causal_consistency_of_a_long_chain_of_updates_is_decided() {
        Recorder history = new Recorder();
        history.transaction(0, transaction -> transaction.write("x", 0, () -> {}));
        for (int i = 0; i < 20_000; i++) {
            int seen = i;
            history.transaction(0, transaction -> {
                transaction.read("x", () -> seen);
                transaction.write("x", seen + 1, () -> {});
            });
        }
        history.transaction(0, transaction -> transaction.read("x", () -> 19_999));

        IsolationVerdict verdict = IsolationChecker.check(
                TransactionReader.of(history.history(), ObjectKind.RW_REGISTER), ConsistencyModel.CAUSAL);

        assertThat(verdict.decision()).isEqualTo(Decision.BROKEN);
        assertThat(verdict.strongest()).containsExactly(ConsistencyModel.SERIALIZABLE);
    }
}
