package dev.ariadne.raft.core;

import static dev.ariadne.raft.core.Script.FOUR;
import static dev.ariadne.raft.core.Script.ONE;
import static dev.ariadne.raft.core.Script.THREE;
import static dev.ariadne.raft.core.Script.TWO;
import static org.assertj.core.api.Assertions.assertThat;

import dev.ariadne.raft.core.Message.HeartbeatResponse;
import dev.ariadne.raft.membership.NodeId;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Checks {@link RawNode#reportReceiving}, which stands in for the heartbeats behind a long message. */
class ReceivingReportTest {
    /** More than two election timeouts. */
    private static final int TICKS = 40;

    private final Cluster cluster = Script.clusterOf(3, false, true);
    private final RawNode leader = cluster.member(1).raw;
    private final RawNode follower = cluster.member(2).raw;

    @BeforeEach
    void elect_node_1() {
        cluster.elect(1);
    }

    @Test
    void follower_responds_to_its_leader_without_confirming_a_read() {
        follower.reportReceiving(ONE);
        cluster.drain(cluster.member(2));

        assertThat(cluster.take()).containsExactly(new HeartbeatResponse(TWO, ONE, 1, 0, 0));
    }

    @Test
    void only_a_message_from_the_leader_delays_a_campaign() {
        receive(follower, ONE);
        assertThat(follower.role()).isEqualTo(Role.FOLLOWER);

        receive(follower, THREE);
        assertThat(follower.role()).isEqualTo(Role.CANDIDATE);
    }

    @Test
    void only_a_message_from_a_member_counts_for_check_quorum() {
        receive(leader, TWO);
        assertThat(leader.role()).isEqualTo(Role.LEADER);

        receive(leader, FOUR);
        assertThat(leader.role()).isNotEqualTo(Role.LEADER);
    }

    private static void receive(RawNode node, NodeId from) {
        for (int tick = 0; tick < TICKS; tick++) {
            node.reportReceiving(from);
            node.tick();
        }
    }
}
