package dev.ariadne.scenarios.zookeeper;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ariadne.sim.harness.Sim;
import dev.ariadne.sim.junit.SimTest;
import dev.ariadne.sim.machine.Machine;
import java.util.List;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;

class TransactionLogTest {
    private static final long FIRST = 1L << 32;
    private static final long SECOND = 2L << 32;

    private static TransactionLog log(List<Long> logged, Long... snapshots) {
        return new TransactionLog(new TreeSet<>(logged), new TreeSet<>(List.of(snapshots)));
    }

    @Test
    void a_log_without_gaps_is_whole() {
        assertThat(log(List.of(FIRST + 1, FIRST + 2, SECOND + 1), 0L).hole(List.of(FIRST + 2, SECOND + 1)))
                .isEmpty();
    }

    @Test
    void a_gap_among_the_transactions_of_one_leader_is_a_hole() {
        assertThat(log(List.of(FIRST + 1, FIRST + 3), 0L).hole(List.of())).hasValue(FIRST + 2);
    }

    @Test
    void missing_last_transactions_of_an_epoch_are_a_hole_if_a_client_saw_them() {
        TransactionLog log = log(List.of(FIRST + 1, SECOND + 1), 0L);
        assertThat(log.hole(List.of())).isEmpty();
        assertThat(log.hole(List.of(FIRST + 2))).hasValue(FIRST + 2);
    }

    @Test
    void gap_covered_by_an_earlier_snapshot_is_not_a_hole() {
        assertThat(log(List.of(FIRST + 1, FIRST + 5), FIRST + 4).hole(List.of(FIRST + 2)))
                .isEmpty();
    }

    @Test
    void a_later_snapshot_may_have_the_hole_too() {
        assertThat(log(List.of(FIRST + 1, FIRST + 5, FIRST + 6), FIRST + 6).hole(List.of()))
                .hasValue(FIRST + 4);
    }

    @Test
    void transactions_after_the_end_of_the_log_are_not_a_hole() {
        assertThat(log(List.of(FIRST + 1), 0L).hole(List.of(FIRST + 2))).isEmpty();
    }

    @SimTest(seeds = 1)
    void a_server_whose_data_was_deleted_has_an_empty_log(Sim sim) {
        Machine server = sim.client("zk1", () -> {});
        server.write("/data/myid", "1");
        sim.run();
        assertThat(TransactionLog.of(server)).isEqualTo(log(List.of()));
    }
}
