package dev.ariadne.sim.nemesis;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class KindInfoTest {
    @Test
    void each_kind_has_one_row() {
        assertThat(KindInfo.all()).map(KindInfo::kind).containsExactlyInAnyOrder(FaultKind.values());
    }

    @Test
    void request_for_all_kinds_keeps_the_addresses_of_servers() {
        Faults all = Faults.of(FaultKind.values());

        assertThat(all.kinds()).contains(FaultKind.KILL).doesNotContain(FaultKind.NEW_ADDRESS);
        assertThat(Faults.usual().and(FaultKind.values()).kinds()).isEqualTo(all.kinds());
        assertThat(all.and(FaultKind.NEW_ADDRESS).kinds()).containsExactlyInAnyOrder(FaultKind.values());
    }

    @Test
    void usual_kinds_keep_the_order_on_which_saved_seeds_depend() {
        assertThat(Faults.usual()
                        .resolved(/* usesNetwork= */ true, /* usesDisk= */ true)
                        .names())
                .containsExactly(
                        "CRASH STOP PAUSE PARTITION RESET LATE_DELIVERY BLACK_HOLE POWER_LOSS CRASH_IN_CALL WRITE_FAILURE SYNC_FAILURE DISK_FULL"
                                .split(" "));
    }
}
