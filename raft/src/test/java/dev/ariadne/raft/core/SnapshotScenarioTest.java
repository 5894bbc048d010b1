package dev.ariadne.raft.core;

import static dev.ariadne.raft.core.Script.ONE;
import static dev.ariadne.raft.core.Script.THREE;
import static dev.ariadne.raft.core.Script.TWO;
import static dev.ariadne.raft.core.Script.compact;
import static dev.ariadne.raft.core.Script.tick;
import static org.assertj.core.api.Assertions.assertThat;

import dev.ariadne.raft.core.Message.InstallSnapshot;
import dev.ariadne.raft.log.EntryId;
import dev.ariadne.raft.log.Snapshot;
import dev.ariadne.raft.membership.ConfChange.Transition;
import dev.ariadne.raft.membership.Configuration;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Scenarios for the receiver of a snapshot. {@link SnapshotTest} tests the individual rules. */
class SnapshotScenarioTest {
    private static final EntryId ELEVENTH = new EntryId(1, 11);

    @Test
    void a_learner_receives_snapshots_too() {
        Cluster nodes = new Cluster(2);
        nodes.elect(1);
        Cluster.Member three = Script.join(nodes, 3);
        nodes.isolate(3);
        nodes.member(1).raw.propose(Script.change(Transition.AUTO, "l3"));
        nodes.settle();
        nodes.propose(1, "x");
        compact(nodes.member(1), 3);
        nodes.heal();
        nodes.tickAll(3);
        assertThat(three.log.snapshot().last()).isEqualTo(new EntryId(1, 3));
        assertThat(three.raw.configuration().isLearner(THREE)).isTrue();
        tick(three, 100);
        assertThat(three.raw.role()).isEqualTo(Role.FOLLOWER);
    }

    @Test
    void snapshot_can_demote_a_voter_or_promote_a_learner() {
        for (boolean demoted : new boolean[] {true, false}) {
            Configuration three = Configuration.of(1, 2, 3);
            Configuration two = new Configuration(List.of(ONE, TWO), List.of(), List.of(THREE), List.of(), false);
            Cluster.Member member = restored(demoted ? three : two, demoted ? two : three);
            assertThat(member.raw.configuration()).isEqualTo(demoted ? two : three);
            member.raw.campaign();
            assertThat(member.raw.role()).isEqualTo(demoted ? Role.FOLLOWER : Role.CANDIDATE);
        }
    }

    @Test
    void outgoing_voter_installs_a_snapshot_and_can_then_campaign() {
        Configuration joint =
                new Configuration(List.of(ONE, TWO), List.of(ONE, TWO, THREE), List.of(), List.of(THREE), true);
        Cluster.Member three = restored(Configuration.of(1, 2, 3), joint);
        assertThat(three.raw.configuration()).isEqualTo(joint);
        three.raw.campaign();
        assertThat(three.raw.role()).isEqualTo(Role.CANDIDATE);
    }

    /**
     * Makes node 3 install a snapshot with another configuration, and checks that it does not campaign in the meantime.
     */
    private static Cluster.Member restored(Configuration before, Configuration after) {
        Cluster nodes = new Cluster(0);
        Cluster.Member three = Script.join(nodes, 3, before);
        three.raw.step(new InstallSnapshot(ONE, THREE, 1, new Snapshot(ELEVENTH, after)));
        three.raw.campaign();
        tick(three, 100);
        assertThat(three.raw.role()).isEqualTo(Role.FOLLOWER);
        nodes.drain(three);
        assertThat(three.log.snapshot().last()).isEqualTo(ELEVENTH);
        return three;
    }

    @Test
    void newer_snapshot_replaces_a_pending_one() {
        Cluster nodes = new Cluster(3);
        RawNode three = nodes.member(3).raw;
        Configuration all = Configuration.of(1, 2, 3);
        three.step(new InstallSnapshot(ONE, THREE, 1, new Snapshot(ELEVENTH, all)));
        Ready first = three.ready();
        EntryId later = new EntryId(1, 20);
        three.step(new InstallSnapshot(ONE, THREE, 1, new Snapshot(later, all)));
        nodes.member(3).log.reset(first.snapshot());
        three.persisted(first.ticket());
        assertThat(three.restoring()).isEqualTo(later);
        Ready second = three.ready();
        assertThat(second.snapshot().last()).isEqualTo(later);
        nodes.member(3).log.reset(second.snapshot());
        three.persisted(second.ticket());
        assertThat(three.isRestoring()).isFalse();
        assertThat(three.applied()).isEqualTo(20);
    }
}
