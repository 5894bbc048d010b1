package dev.ariadne.raft.core;

import static dev.ariadne.raft.core.Script.ONE;
import static dev.ariadne.raft.core.Script.THREE;
import static dev.ariadne.raft.core.Script.TWO;
import static org.assertj.core.api.Assertions.assertThat;

import dev.ariadne.raft.core.Message.AppendEntries;
import dev.ariadne.raft.core.Message.AppendEntriesResponse;
import dev.ariadne.raft.core.Message.Heartbeat;
import dev.ariadne.raft.core.Message.HeartbeatResponse;
import dev.ariadne.raft.core.Message.InstallSnapshot;
import dev.ariadne.raft.core.Message.RequestVote;
import dev.ariadne.raft.core.Message.RequestVoteResponse;
import dev.ariadne.raft.log.Bytes;
import dev.ariadne.raft.log.Entry;
import dev.ariadne.raft.log.EntryId;
import dev.ariadne.raft.log.Snapshot;
import dev.ariadne.raft.membership.Configuration;
import dev.ariadne.raft.membership.NodeId;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Tests the transfer of snapshots from a leader to a follower (§7 of the Raft paper). */
class SnapshotTest {
    /** A snapshot that covers the first ten of the leader's eleven entries. */
    private static final Snapshot TEN = new Snapshot(new EntryId(1, 10), Configuration.of(1, 2, 3));

    private final Cluster cluster = new Cluster(3);
    private final Cluster.Member one = cluster.member(1);

    // ---- the leader's side

    @Test
    void compacted_entries_are_sent_as_a_snapshot() {
        assertThat(leadAndMissTwo()).containsExactly(new InstallSnapshot(ONE, TWO, 1, TEN));
    }

    @Test
    void no_entries_are_sent_while_a_snapshot_is_in_flight() {
        leadAndMissTwo();
        one.raw.propose(Bytes.utf8("x"));
        cluster.drain(one);
        cluster.deliver(new HeartbeatResponse(TWO, ONE, 1, 0, 0));
        assertThat(toTwo()).isEmpty();
        one.raw.tick();
        cluster.drain(one);
        assertThat(toTwo()).containsExactly(new Heartbeat(ONE, TWO, 1, 0, 0, 1));
    }

    @Test
    void failed_snapshot_is_resent_after_the_next_heartbeat_response() {
        leadAndMissTwo();
        one.raw.reportSnapshot(TWO, false);
        cluster.drain(one);
        assertThat(toTwo()).isEmpty();
        cluster.deliver(new HeartbeatResponse(TWO, ONE, 1, 0, 0));
        assertThat(toTwo()).containsExactly(new InstallSnapshot(ONE, TWO, 1, TEN));
    }

    @Test
    void replication_resumes_after_the_follower_acknowledges_the_snapshot() {
        leadAndMissTwo();
        one.raw.reportSnapshot(TWO, true);
        one.raw.propose(Bytes.utf8("x"));
        cluster.drain(one);
        assertThat(toTwo()).isEmpty();
        cluster.deliver(accepted(10));
        List<Message> sent = toTwo();
        assertThat(sent).isNotEmpty().hasOnlyElementsOfType(AppendEntries.class);
        assertThat(((AppendEntries) sent.get(0)).prev()).isEqualTo(TEN.last());
    }

    @Test
    void an_acknowledgement_ends_the_transfer_even_without_a_report() {
        leadAndMissTwo();
        cluster.deliver(accepted(10));
        List<Message> sent = toTwo();
        assertThat(((AppendEntries) sent.get(0)).entries())
                .extracting(Entry::index)
                .startsWith(11L);
        one.raw.reportSnapshot(TWO, false); // a stale report
        one.raw.propose(Bytes.utf8("x"));
        cluster.drain(one);
        assertThat(toTwo()).hasSize(1);
    }

    @Test
    void acknowledgement_below_the_first_index_does_not_end_the_transfer() {
        leadAndMissTwo();
        cluster.deliver(accepted(8));
        assertThat(toTwo()).isEmpty();
    }

    @Test
    void a_repeated_rejection_does_not_disturb_the_transfer() {
        leadAndMissTwo();
        cluster.deliver(new AppendEntriesResponse(TWO, ONE, 1, false, 10, EntryId.ZERO));
        assertThat(toTwo()).isEmpty();
        one.raw.reportSnapshot(TWO, true);
        cluster.deliver(new HeartbeatResponse(TWO, ONE, 1, 0, 0));
        assertThat(toTwo()).first().extracting(m -> ((AppendEntries) m).prev()).isEqualTo(TEN.last());
    }

    @Test
    void report_for_a_follower_without_a_transfer_is_ignored() {
        leadAndMissTwo();
        one.raw.reportSnapshot(THREE, false);
        one.raw.reportSnapshot(NodeId.of(9), true);
        one.raw.reportUnreachable(NodeId.of(9));
        one.raw.propose(Bytes.utf8("x"));
        cluster.drain(one);
        assertThat(cluster.take()).anyMatch(m -> m.to().equals(THREE) && m instanceof AppendEntries);
    }

    @Test
    void inactive_follower_gets_no_snapshot_until_it_responds() {
        Cluster nodes = new Cluster(3, id -> Cluster.config(id, false, true, ReadOption.SAFE, RaftConfig.Limits.NONE));
        Cluster.Member leader = nodes.member(1);
        nodes.elect(1);
        nodes.isolate(2);
        nodes.tickAll(20);
        nodes.propose(1, "x");
        leader.log.snapshotTaken(new Snapshot(new EntryId(1, 2), TEN.configuration()));
        leader.log.compact(2);
        leader.raw.reportUnreachable(TWO);
        leader.raw.propose(Bytes.utf8("y"));
        nodes.drain(leader);
        assertThat(nodes.take()).isNotEmpty().noneMatch(InstallSnapshot.class::isInstance);
        nodes.deliver(new HeartbeatResponse(TWO, ONE, 1, 0, 0));
        assertThat(nodes.take()).hasOnlyElementsOfType(InstallSnapshot.class).hasSize(1);
    }

    // ---- the follower's side

    @Test
    void a_snapshot_replaces_a_log_that_lacks_its_last_entry() {
        Cluster.Member two = cluster.member(2);
        two.load(1, 0, 1, 1);
        assertThat(cluster.answers(new InstallSnapshot(ONE, TWO, 1, TEN))).containsExactly(accepted(10));
        assertThat(two.log.firstIndex()).isEqualTo(11);
        assertThat(two.raw.commit()).isEqualTo(10);
        assertThat(two.raw.applied()).isEqualTo(10);
        assertThat(two.raw.leader()).isEqualTo(ONE);
        assertThat(two.hardState.commit()).isEqualTo(10);
    }

    @Test
    void snapshot_whose_last_entry_is_in_the_log_only_advances_the_commit_index() {
        Cluster.Member two = cluster.member(2);
        two.load(1, 0, 1, 1, 1, 1, 1, 1, 1, 1, 1, 1, 1);
        assertThat(cluster.answers(new InstallSnapshot(ONE, TWO, 1, TEN))).containsExactly(accepted(10));
        assertThat(two.events).contains(new RaftEvent.Committed(0, 10), new RaftEvent.SnapshotIgnored(TEN, 10));
        assertThat(two.raw.isRestoring()).isFalse();
        assertThat(two.terms()).hasSize(11);
        assertThat(two.raw.commit()).isEqualTo(10);
        assertThat(two.applied).hasSize(10);
    }

    @Test
    void snapshot_at_the_commit_index_never_replaces_committed_entries() {
        Cluster.Member two = cluster.member(2);
        two.load(2, 2, 1, 1);
        Snapshot conflicting = new Snapshot(new EntryId(2, 2), TEN.configuration());
        cluster.deliver(new InstallSnapshot(ONE, TWO, 2, conflicting));
        assertThat(two.events).contains(new RaftEvent.SnapshotIgnored(conflicting, 2));
        assertThat(two.terms()).containsExactly(1L, 1L);
    }

    @Test
    void snapshot_from_before_the_receiver_was_added_is_installed() {
        Snapshot before = new Snapshot(TEN.last(), Configuration.of(1, 3));
        assertThat(cluster.answers(new InstallSnapshot(ONE, TWO, 1, before))).containsExactly(accepted(10));
        RawNode two = cluster.member(2).raw;
        assertThat(two.status().configuration()).isEqualTo(before.configuration());
        two.campaign();
        assertThat(two.role()).as("not a member yet").isEqualTo(Role.FOLLOWER);
    }

    @Test
    void nothing_is_acknowledged_or_applied_before_the_snapshot_is_installed() {
        cluster.deliver(new Heartbeat(ONE, TWO, 1, 0, 0, 0));
        RawNode two = cluster.member(2).raw;
        two.step(new InstallSnapshot(ONE, TWO, 1, TEN));
        two.step(new AppendEntries(ONE, TWO, 1, TEN.last(), List.of(Entry.normal(1, 11, Bytes.EMPTY)), 11));
        Ready ready = two.ready();
        assertThat(ready.snapshot()).isEqualTo(TEN);
        assertThat(two.restoring()).isEqualTo(TEN.last());
        assertThat(ready.messages()).isEmpty();
        assertThat(ready.promises()).containsExactly(accepted(10), accepted(11));
        assertThat(ready.committed()).isEmpty();
        assertThat(two.hasReady()).isFalse();
        cluster.member(2).log.reset(TEN);
        cluster.member(2).log.append(ready.entries());
        two.persisted(ready.ticket());
        assertThat(two.restoring()).isNull();
        assertThat(two.ready().committed()).extracting(Entry::index).containsExactly(11L);
    }

    @Test
    void node_with_a_pending_snapshot_votes_but_does_not_campaign() {
        RawNode two = cluster.member(2).raw;
        two.step(new InstallSnapshot(ONE, TWO, 1, TEN));
        two.campaign();
        for (int i = 0; i < 100; i++) {
            two.tick();
        }
        assertThat(two.role()).isEqualTo(Role.FOLLOWER);
        two.step(new RequestVote(THREE, TWO, 2, new EntryId(1, 9), Campaign.ELECTION));
        two.step(new RequestVote(THREE, TWO, 3, new EntryId(1, 10), Campaign.ELECTION));
        assertThat(two.ready().promises())
                .containsExactly(
                        accepted(10),
                        new RequestVoteResponse(TWO, THREE, 2, false, false, TEN.last()),
                        new RequestVoteResponse(TWO, THREE, 3, false, true));
    }

    /**
     * Makes node 1 the leader with eleven entries, of which nine are compacted. Node 3 is up to date, and node 2 has an
     * empty log.
     */
    private List<Message> leadAndMissTwo() {
        cluster.isolate(2);
        cluster.elect(1);
        for (int i = 2; i <= 11; i++) {
            cluster.propose(1, "x" + i);
        }
        one.log.snapshotTaken(TEN);
        one.log.compact(9);
        cluster.heal();
        cluster.deliver(new AppendEntriesResponse(TWO, ONE, 1, false, 0, EntryId.ZERO));
        cluster.deliver(new HeartbeatResponse(TWO, ONE, 1, 0, 0));
        return toTwo();
    }

    private List<Message> toTwo() {
        return Script.taken(cluster, TWO);
    }

    private static AppendEntriesResponse accepted(long index) {
        return new AppendEntriesResponse(TWO, ONE, 1, true, index, EntryId.ZERO);
    }
}
