package dev.ariadne.raft.core;

import static dev.ariadne.raft.core.Script.ONE;
import static dev.ariadne.raft.core.Script.THREE;
import static dev.ariadne.raft.core.Script.TWO;
import static dev.ariadne.raft.core.Script.accepted;
import static dev.ariadne.raft.core.Script.compact;
import static dev.ariadne.raft.core.Script.lead;
import static dev.ariadne.raft.core.Script.taken;
import static dev.ariadne.raft.core.Script.tick;
import static org.assertj.core.api.Assertions.assertThat;

import dev.ariadne.raft.core.Message.AppendEntries;
import dev.ariadne.raft.core.Message.AppendEntriesResponse;
import dev.ariadne.raft.core.Message.InstallSnapshot;
import dev.ariadne.raft.log.Bytes;
import dev.ariadne.raft.log.EntryId;
import dev.ariadne.raft.log.Snapshot;
import dev.ariadne.raft.membership.ConfChange.Transition;
import dev.ariadne.raft.membership.Configuration;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Snapshot scenarios for the sender and the receiver. {@link SnapshotTest} tests the individual rules. */
class SnapshotScenarioTest {
    private static final EntryId ELEVENTH = new EntryId(1, 11);

    private final Cluster cluster = new Cluster(2);
    private final Cluster.Member one = cluster.member(1);

    // ---- the sender

    @Test
    void leader_tracks_a_snapshot_in_flight_and_sends_nothing_else() {
        send();
        assertThat(two()).isEqualTo(new ProgressView(ProgressState.SNAPSHOT, 0, 12, true, 11, true, 0, false));
        one.raw.propose(Bytes.EMPTY);
        cluster.drain(one);
        assertThat(cluster.take()).isEmpty();
    }

    @Test
    void leader_probes_from_the_match_index_after_a_failed_snapshot() {
        send();
        one.raw.reportSnapshot(TWO, false);
        assertThat(two()).isEqualTo(new ProgressView(ProgressState.PROBE, 0, 1, true, 0, true, 0, false));
    }

    @Test
    void leader_waits_for_a_response_after_a_delivered_snapshot() {
        send();
        one.raw.reportSnapshot(TWO, true);
        assertThat(two()).isEqualTo(new ProgressView(ProgressState.PROBE, 0, 12, true, 0, true, 0, false));
    }

    @Test
    void acknowledgement_before_the_snapshot_report_resumes_replication() {
        send();
        one.raw.propose(Bytes.EMPTY);
        cluster.drain(one);
        assertThat(cluster.answers(accepted(TWO, 2, 11)))
                .first()
                .satisfies(m -> assertThat(((AppendEntries) m).entries()).hasSize(2));
        assertThat(two()).isEqualTo(new ProgressView(ProgressState.REPLICATE, 11, 14, false, 0, true, 1, false));
    }

    /** Node 1 leads term 2. It has compacted the first eleven entries, and sends the snapshot to node 2. */
    private void send() {
        one.load(1, 0, 1, 1, 1, 1, 1, 1, 1, 1, 1, 1, 1);
        one.hardState = new HardState(1, null, 11);
        one.restart(1);
        cluster.drain(one);
        compact(one, 11);
        lead(cluster, one);
        cluster.deliver(new AppendEntriesResponse(TWO, ONE, 2, false, 11, EntryId.ZERO));
        assertThat(taken(cluster, TWO)).containsExactly(new InstallSnapshot(ONE, TWO, 2, one.log.snapshot()));
    }

    private ProgressView two() {
        return one.raw.status().progress().get(TWO);
    }

    // ---- the receiver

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
