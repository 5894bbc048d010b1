package dev.ariadne.raft.core;

import static dev.ariadne.raft.core.Script.ONE;
import static org.assertj.core.api.Assertions.assertThat;

import dev.ariadne.raft.core.ProposeResult.Reason;
import dev.ariadne.raft.core.ProposeResult.Refused;
import dev.ariadne.raft.log.Bytes;
import org.junit.jupiter.api.Test;

/** A leader that gives up its role on the application's request. */
class StepDownTest {
    private final Cluster cluster = new Cluster(3);
    private final RawNode one = cluster.member(1).raw;

    @Test
    void leader_becomes_a_follower_and_keeps_its_term_and_its_vote() {
        cluster.elect(1);
        HardState before = one.status().hardState();

        one.stepDown();

        assertThat(one.role()).isEqualTo(Role.FOLLOWER);
        assertThat(one.status().hardState()).isEqualTo(before);
        assertThat(one.propose(Bytes.utf8("x"))).isEqualTo(new Refused(Reason.NOT_LEADER, null));
    }

    @Test
    void voters_elect_a_new_leader_after_their_timeout() {
        cluster.elect(1);
        one.stepDown();

        cluster.tickAll(9);
        assertThat(cluster.leader()).isNull();

        cluster.tickAll(10);
        assertThat(cluster.leader()).isNotNull();
        assertThat(one.term()).isEqualTo(2);
    }

    @Test
    void follower_keeps_its_leader_and_a_candidate_continues_its_campaign() {
        cluster.elect(1);
        RawNode two = cluster.member(2).raw;
        two.stepDown();
        assertThat(two.leader()).isEqualTo(ONE);

        two.campaign();
        two.stepDown();
        assertThat(two.role()).isEqualTo(Role.CANDIDATE);
    }
}
