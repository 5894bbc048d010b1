package dev.ariadne.scenarios.zookeeper;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ariadne.checker.history.Operation;
import dev.ariadne.checker.model.Models;
import dev.ariadne.checker.search.Limits;
import dev.ariadne.checker.search.LinearizabilityChecker;
import dev.ariadne.scenarios.zookeeper.Caller.Due;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Tests how an ensemble's responses are recorded and checked. */
class CallerTest {
    private final List<String> complaints = new ArrayList<>();
    private final Ledger ledger = new Ledger(complaints::add);

    @Test
    void a_conditional_set_expects_the_value_that_had_the_version() {
        Caller caller = caller(0, "create a x", "cas a y", "read a");
        assertThat(caller.apply(List.of())).containsExactly("create", "/a", "x");
        assertThat(caller.apply(answer("x", 7, 7, 0))).containsExactly("set", "/a", "y", 0L);
        assertThat(caller.apply(answer("y", 7, 8, 1))).containsExactly("read", "/a");
        caller.apply(answer("y", 7, 8, 1));
        assertThat(ledger.history().operations().get(1).toString()).contains("cas", "[x, y]", "output=true");
        assertThat(isLinearizable()).isTrue();
        assertThat(complaints).isEmpty();
    }

    @Test
    void conditional_set_on_a_recreated_znode_is_a_plain_write() {
        Caller caller = caller(0, "create a x", "cas a y");
        caller.apply(List.of());
        caller.apply(answer("x", 7, 7, 0));
        caller.apply(answer("y", 9, 10, 1)); // another client deleted and created it
        assertThat(ledger.history().operations().get(1).function()).isEqualTo("put");
    }

    @Test
    void lost_acknowledged_write_is_detected() {
        Caller caller = caller(0, "create a x", "read a");
        caller.apply(List.of());
        caller.apply(answer("x", 7, 7, 0));
        caller.apply(List.of("NONODE", 1L));
        assertThat(isLinearizable()).isFalse();
    }

    @Test
    void connection_loss_makes_the_operation_indeterminate() {
        Caller caller = caller(0, "create a x", "read a");
        caller.apply(List.of());
        caller.apply(List.of("CONNECTIONLOSS", 1L));
        caller.apply(List.of("NONODE", 1L));
        Caller other = caller(1, "create a y"); // a history without a successful write has no verdict
        other.apply(List.of());
        other.apply(answer("y", 7, 7, 0));
        assertThat(isLinearizable()).isTrue();
        assertThat(caller.unknown()).isEqualTo(1);
        assertThat(caller.isIdle()).isTrue();
    }

    @Test
    void write_with_a_zxid_below_a_known_one_is_detected() {
        Caller one = caller(0, "set a x");
        Caller other = caller(1, "set b y");
        one.apply(List.of());
        one.apply(answer("x", 3, 9, 4));
        other.apply(List.of());
        other.apply(answer("y", 4, 8, 4));
        assertThat(complaints).hasSize(1).first().asString().contains("transaction 8, but 9 had been seen");
    }

    @Test
    void zxid_with_two_different_states_is_detected() {
        Caller one = caller(0, "look a");
        Caller other = caller(1, "look a");
        one.apply(List.of());
        one.apply(answer("x", 3, 9, 4));
        other.apply(List.of());
        other.apply(answer("y", 3, 9, 4));
        assertThat(complaints).hasSize(1).first().asString().startsWith("transaction 9 made");
    }

    @Test
    void only_a_new_session_may_see_older_state() {
        Caller caller = caller(0, "look a", "look a", "look a");
        caller.apply(List.of());
        caller.apply(answer("x", 3, 9, 4));
        caller.apply(List.of("OK", 2L, "w", 3L, 8L, 3L));
        assertThat(complaints).isEmpty();
        caller.apply(List.of("OK", 2L, "v", 3L, 7L, 2L));
        assertThat(complaints).hasSize(1).first().asString().endsWith("after 8 on the same session");
    }

    private Caller caller(int client, String... calls) {
        List<Due> due = new ArrayList<>();
        for (String call : calls) {
            due.add(new Due(0, PlannedCall.parse("client=" + client + " " + call)));
        }
        return new Caller(client, due, ledger, () -> 1, complaints::add);
    }

    private static List<Object> answer(String value, long created, long changed, long version) {
        return List.of("OK", 1L, value, created, changed, version);
    }

    private boolean isLinearizable() {
        assertThat(ledger.history().operations()).extracting(Operation::key).containsOnly("a");
        return LinearizabilityChecker.check(Models.keyValue(), ledger.history(), Limits.steps(1_000))
                .isLinearizable();
    }
}
