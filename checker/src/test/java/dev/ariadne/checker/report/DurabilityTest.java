package dev.ariadne.checker.report;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.ariadne.checker.history.Recorder;
import java.io.IOException;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;

class DurabilityTest {
    private final Recorder history = new Recorder(() -> 3_865_000_000L);

    private static void timeOut() throws IOException {
        throw new IOException("timeout");
    }

    private void assertLost(Map<?, ?> state, String detail) {
        assertThatThrownBy(() -> Durability.assertHolds(history, state))
                .isInstanceOf(AssertionError.class)
                .hasMessageStartingWith("Acknowledged writes were lost")
                .hasMessageContaining(detail);
    }

    @Test
    void only_acknowledged_writes_must_survive() {
        history.write(0, "a", () -> {});
        history.write(0, "b", DurabilityTest::timeOut);
        history.write(0, "c", () -> {});
        Durability.assertHolds(history, List.of("a", "c"));
        Durability.assertHolds(history, Set.of("a", "b", "c"));
        assertThatThrownBy(() -> Durability.assertHolds(history, List.of("a", "b")))
                .isInstanceOf(AssertionError.class)
                .hasMessage("Acknowledged writes were lost: 1 of 2, starting with \"c\".\n"
                        + "  \"c\", acknowledged to client 0 at 3.865 s\n"
                        + "3 operations: 2 succeeded, 0 failed, 1 indeterminate");
    }

    @Test
    void long_list_of_lost_writes_is_abbreviated() {
        for (int i = 0; i < 100; i++) {
            history.run(0, "add", i, () -> {});
        }
        assertThatThrownBy(() -> Durability.assertHolds(history, List.of(0L)))
                .hasMessageStartingWith("Acknowledged writes were lost: 99 of 100, starting with 1.")
                .hasMessageContaining("\n  and 94 more\n");
    }

    @Test
    void key_may_hold_the_last_write_a_concurrent_one_or_an_indeterminate_one() {
        history.write(0, "x", "old", () -> {});
        history.write(0, "x", "late", DurabilityTest::timeOut);
        history.write(0, "x", "outer", () -> history.write(1, "x", "inner", () -> {}));
        for (String value : List.of("late", "outer", "inner")) {
            Durability.assertHolds(history, Map.of("x", value));
        }
        assertLost(Map.of("x", "old"), "the key holds \"old\"");
        assertLost(Map.of(), "the key is absent");
    }

    @Test
    void deletes_and_successful_swaps_are_writes() {
        history.write(0, "x", 1, () -> {});
        history.compareAndSet(0, "x", 1, 2, () -> true);
        history.compareAndSet(0, "x", 1, 3, () -> false);
        history.write(0, "y", 1, () -> {});
        history.write(0, "y", null, () -> {});
        Durability.assertHolds(history, Map.of("x", 2L));
        assertLost(Map.of("x", 3), "2 for key \"x\"");
        assertLost(Map.of("x", 2, "y", 1), "nil for key \"y\"");
    }

    @Test
    void steps_of_committed_transactions_are_writes() {
        history.transaction(0, transaction -> {
            transaction.append("list", 1, () -> {});
            transaction.write("x", 1, () -> {});
            transaction.write("x", 2, () -> {});
        });
        Durability.assertHolds(history, Map.of("list", List.of(1), "x", 2));
        assertLost(Map.of("x", 2), "1 for key \"list\"");
        assertLost(Map.of("list", List.of(1), "x", 1), "2 for key \"x\"");
    }

    @Test
    void history_without_an_acknowledged_write_fails() {
        history.read(0, () -> "a");
        history.write(0, "a", DurabilityTest::timeOut);
        assertThatThrownBy(() -> Durability.assertHolds(history, List.of("a")))
                .isInstanceOf(AssertionError.class)
                .hasMessageStartingWith("Cannot check durability: no write was acknowledged.\n");
    }

    @Test
    void final_state_by_key_requires_keyed_writes() {
        history.write(0, "a", () -> {});
        assertThatThrownBy(() -> Durability.assertHolds(history, Map.of("x", "a")))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageStartingWith("A write was recorded without a key.");
    }

    private void assertLostFrom(List<?> survivors, String first) {
        assertThatThrownBy(() -> Durability.assertHolds(history, survivors))
                .isInstanceOf(AssertionError.class)
                .hasMessageContaining("starting with " + first);
    }

    @Test
    void delete_removes_only_the_earlier_values_of_its_key_from_a_collection() {
        history.write(0, "x", "a", () -> {});
        history.write(0, "y", "b", () -> {});
        history.run(0, "y", "delete", null, () -> {});
        history.write(0, "y", "c", () -> {});
        Durability.assertHolds(history, List.of("a", "c"));
        assertLostFrom(List.of("c"), "\"a\"");
        assertLostFrom(List.of("a"), "\"c\"");
        assertLostFrom(List.of("a", "b", "c"), "the delete for key \"y\"");

        // A log with a tombstone keeps the deleted value.
        Durability.assertHolds(history, Arrays.asList("a", "b", null, "c"));
        assertLostFrom(Arrays.asList("a", null, "c"), "\"b\"");
    }

    @Test
    void indeterminate_or_concurrent_delete_may_remove_its_element_but_an_unsuccessful_delete_may_not() {
        history.run(0, "add", 1, () -> {});
        history.run(0, "delete", 1, DurabilityTest::timeOut);
        history.run(0, "add", 2, () -> history.run(1, "delete", 2, () -> {}));
        history.run(0, "add", 3, () -> {});
        history.call(0, "delete", 3, () -> false);
        Durability.assertHolds(history, List.of(3));
        Durability.assertHolds(history, List.of(1, 2, 3));
        assertLostFrom(List.of(1, 2), "3");
    }

    @Test
    void deletes_that_a_collection_cannot_confirm_are_rejected() {
        history.run(0, "delete", 1, () -> {});
        assertThatThrownBy(() -> Durability.assertHolds(history, List.of())).hasMessageContaining("only deletes");
        history.run(0, "delete", null, () -> {});
        assertThatThrownBy(() -> Durability.assertHolds(history, List.of()))
                .isInstanceOf(IllegalArgumentException.class);
    }
}
