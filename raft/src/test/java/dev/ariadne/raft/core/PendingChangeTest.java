package dev.ariadne.raft.core;

import static dev.ariadne.raft.core.Script.change;
import static org.assertj.core.api.Assertions.assertThat;

import dev.ariadne.raft.core.Message.AppendEntriesResponse;
import dev.ariadne.raft.membership.ConfChange.Transition;
import dev.ariadne.raft.membership.ConfChange.V2;
import org.junit.jupiter.api.Test;

/** Checks {@link RawNode#isChanging}, which reports whether a leader would reject a membership change. */
class PendingChangeTest {
    private final Cluster cluster = new Cluster(3);
    private final RawNode leader = cluster.member(1).raw;

    @Test
    void leader_is_changing_from_the_proposal_until_the_change_is_applied() {
        cluster.elect(1);
        assertThat(leader.isChanging()).isFalse();

        leader.propose(change(Transition.AUTO, "r3"));
        assertThat(leader.isChanging()).isTrue();

        cluster.settle();
        assertThat(leader.isChanging()).isFalse();
    }

    @Test
    void only_the_leader_is_changing_while_the_configuration_is_joint() {
        cluster.elect(1);
        leader.propose(change(Transition.JOINT_EXPLICIT, "r3"));
        cluster.settle();
        RawNode follower = cluster.member(2).raw;

        assertThat(leader.isChanging()).isTrue();
        assertThat(follower.configuration().isJoint()).isTrue();
        assertThat(follower.isChanging()).isFalse();

        leader.propose(V2.LEAVE_JOINT);
        cluster.settle();
        assertThat(leader.isChanging()).isFalse();
    }

    @Test
    void new_leader_is_changing_until_it_has_applied_its_inherited_log() {
        Cluster.Member one = cluster.member(1);
        one.load(1, 0, 1, 1);
        cluster.lost = AppendEntriesResponse.class::isInstance;
        cluster.elect(1);
        assertThat(one.raw.role()).isEqualTo(Role.LEADER);
        assertThat(one.raw.isChanging()).isTrue();

        cluster.heal();
        cluster.tickAll(1);
        assertThat(one.raw.isChanging()).isFalse();
    }
}
