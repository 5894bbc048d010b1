package dev.ariadne.raft.node;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ariadne.raft.log.EntryId;
import dev.ariadne.raft.log.Snapshot;
import dev.ariadne.raft.membership.Configuration;
import dev.ariadne.raft.membership.NodeId;
import org.junit.jupiter.api.Test;

class SnapshotTransfersTest {
    private static final NodeId TO = NodeId.of(2);
    private static final Snapshot SNAPSHOT = new Snapshot(new EntryId(3, 9), Configuration.of(1, 2));

    private final SnapshotTransfers transfers = new SnapshotTransfers(2);

    @Test
    void transfer_ends_with_the_term_in_which_it_started() {
        transfers.start(3, TO, SNAPSHOT);
        transfers.keepOnly(3);
        assertThat(transfers.find(TO, SNAPSHOT.last())).isNotNull();
        transfers.keepOnly(4);
        assertThat(transfers.find(TO, SNAPSHOT.last())).isNull();
    }

    @Test
    void unacknowledged_chunk_is_resent_up_to_the_retry_limit() {
        transfers.start(3, TO, SNAPSHOT);
        int repeats = 0;
        while (!SnapshotTransfers.isHopeless(transfers.get(TO))) {
            assertThat(transfers.tick()).isEmpty();
            assertThat(transfers.tick()).containsExactly(TO);
            repeats++;
        }
        assertThat(repeats).isEqualTo(6);
    }

    @Test
    void response_resets_the_timer_and_the_retry_count() {
        transfers.start(3, TO, SNAPSHOT);
        transfers.tick();
        transfers.tick();
        transfers.moveTo(TO, 100);
        assertThat(transfers.get(TO).offset()).isEqualTo(100);
        assertThat(transfers.get(TO).repeats()).isZero();
        assertThat(transfers.tick()).isEmpty();
    }
}
