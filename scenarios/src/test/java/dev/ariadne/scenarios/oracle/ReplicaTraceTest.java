package dev.ariadne.scenarios.oracle;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ariadne.sim.network.SimNetwork;
import dev.ariadne.sim.story.Replication.LogChange;
import dev.ariadne.sim.story.Replication.QuorumChange;
import dev.ariadne.sim.world.Chronicle;
import dev.ariadne.sim.world.Trace;
import dev.ariadne.sim.world.World;
import java.util.List;
import org.junit.jupiter.api.Test;

class ReplicaTraceTest {
    private final Chronicle chronicle = new Chronicle();
    private final Trace trace = new Trace(chronicle);
    private final SimNetwork network = new SimNetwork(new World(1, trace));
    private final ReplicaTrace replicas = new ReplicaTrace(trace, network::isBlocked);

    @Test
    void quorum_needs_a_running_and_connected_majority_of_each_group() {
        replicas.voters(List.of(List.of(1, 2, 3), List.of(4)));
        trace.tell(1, "crash", 1, 1, "");
        network.clog(2, 3);
        trace.tell(2, "send", 2, 3, "");
        trace.tell(3, "start", 1, 1, "");
        trace.tell(4, "pause", 4, 4, "");

        assertThat(chronicle.attachments(QuorumChange.class))
                .containsExactly(
                        new QuorumChange(
                                2,
                                "Quorum lost: a commit needs 2 of 3 voters, but the network separates the running voters."),
                        new QuorumChange(3, ""),
                        new QuorumChange(4, "Quorum lost: a commit needs 1 of 1 voters, but 0 are running."));
    }

    @Test
    void repeated_state_is_reported_once_and_is_not_hashed() {
        long hash = trace.hash();
        for (int time = 0; time < 3; time++) {
            replicas.role(time, 1, "LEADER", 2);
            replicas.log(time, 1, time / 2, 1, 0, List.of(2L));
        }
        assertThat(chronicle.events()).hasSize(1);
        assertThat(chronicle.attachments(LogChange.class))
                .extracting(LogChange::time)
                .containsExactly(0L, 2L);
        assertThat(trace.hash()).isEqualTo(hash);
    }
}
