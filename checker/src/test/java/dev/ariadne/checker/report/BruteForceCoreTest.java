package dev.ariadne.checker.report;

import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.common.base.VerifyException;
import dev.ariadne.checker.Scripts;
import dev.ariadne.checker.model.Model;
import dev.ariadne.checker.model.Models;
import java.util.BitSet;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** Tests that the brute-force check rejects invalid cores. */
class BruteForceCoreTest {
    private static final Model<?> REGISTER = Models.casRegister(0L);

    /** Operation 3 reads the value of operation 0, which operation 1 overwrote. Operation 2 is irrelevant. */
    private final Prefix prefix = new Prefix(
            Scripts.history("0 write 1; 0 ok 1; 1 write 2; 1 ok 2; 2 read; 2 ok 2; 3 read; 3 ok 1")
                    .operations(),
            7);

    @Test
    void a_minimal_core_passes() {
        assertThatCode(() -> check(true, 1, 3)).doesNotThrowAnyException();
    }

    @Test
    void set_with_a_valid_order_is_not_a_core() {
        assertThatThrownBy(() -> check(false, 0, 3))
                .isInstanceOf(VerifyException.class)
                .hasMessage("the core {0, 3} has an order");
    }

    @Test
    void core_with_a_redundant_operation_is_not_minimal() {
        assertThatCode(() -> check(false, 1, 2, 3)).doesNotThrowAnyException();
        assertThatThrownBy(() -> check(true, 1, 2, 3))
                .isInstanceOf(VerifyException.class)
                .hasMessageMatching("the core \\{1, 2, 3} does not need [12]");
    }

    private void check(boolean minimal, int... core) {
        BitSet numbers = new BitSet();
        IntStream.of(core).forEach(numbers::set);
        BruteForceCore.check(REGISTER, prefix, numbers, minimal);
    }
}
