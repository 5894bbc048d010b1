package dev.ariadne.raft.core;

import static dev.ariadne.raft.core.Script.ONE;
import static dev.ariadne.raft.core.Script.THREE;
import static dev.ariadne.raft.core.Script.TWO;
import static dev.ariadne.raft.core.Script.accepted;
import static org.assertj.core.api.Assertions.assertThat;

import dev.ariadne.raft.core.Message.AppendEntries;
import dev.ariadne.raft.core.Message.AppendEntriesResponse;
import dev.ariadne.raft.core.Message.Heartbeat;
import dev.ariadne.raft.core.Message.HeartbeatResponse;
import dev.ariadne.raft.core.Message.InstallSnapshot;
import dev.ariadne.raft.core.Message.ReadIndexResponse;
import dev.ariadne.raft.core.Message.RequestVote;
import dev.ariadne.raft.core.Message.RequestVoteResponse;
import dev.ariadne.raft.core.RaftConfig.Limits;
import dev.ariadne.raft.core.RawNode.Stepped;
import dev.ariadne.raft.log.Bytes;
import dev.ariadne.raft.log.Entry;
import dev.ariadne.raft.log.EntryId;
import dev.ariadne.raft.log.LogStorage;
import dev.ariadne.raft.log.MemoryLog;
import dev.ariadne.raft.log.Snapshot;
import dev.ariadne.raft.membership.Configuration;
import dev.ariadne.raft.membership.NodeId;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;

/**
 * Cases of {@link RawNode} that {@link RawNodeTest} does not cover. etcd's tests of the {@code Node} goroutine have no
 * counterpart here, because there are no blocking proposals, contexts or channels. {@code raft.node} has its own actor
 * and its own tests.
 */
class RawNodeScenarioTest {
    private static final NodeId NON_MEMBER = NodeId.of(9);

    @Test
    void all_responses_from_non_members_are_dropped_and_all_their_requests_accepted() {
        List<Message> answers = List.of(
                new RequestVoteResponse(NON_MEMBER, ONE, 5, false, true),
                new RequestVoteResponse(NON_MEMBER, ONE, 5, true, false),
                new AppendEntriesResponse(NON_MEMBER, ONE, 5, true, 1, EntryId.ZERO),
                new HeartbeatResponse(NON_MEMBER, ONE, 5, 1, 1),
                new ReadIndexResponse(NON_MEMBER, ONE, 5, 1, Bytes.EMPTY),
                new Message.SnapshotChunkResponse(NON_MEMBER, ONE, 5, new EntryId(1, 4), 0, 1));
        List<Message> requests = List.of(
                new RequestVote(NON_MEMBER, ONE, 5, EntryId.ZERO, Campaign.ELECTION),
                new AppendEntries(NON_MEMBER, ONE, 5, EntryId.ZERO, List.of(), 0),
                new Heartbeat(NON_MEMBER, ONE, 5, 0, 0, 0),
                new InstallSnapshot(NON_MEMBER, ONE, 5, new Snapshot(new EntryId(5, 1), Configuration.of(1))),
                new Message.TimeoutNow(NON_MEMBER, ONE, 5));
        for (Message answer : answers) {
            RawNode one = new Cluster(3).member(1).raw;
            assertThat(one.step(answer)).as("%s", answer).isEqualTo(Stepped.UNKNOWN_PEER);
            assertThat(one.hasReady()).isFalse();
        }
        for (Message request : requests) {
            RawNode one = new Cluster(3).member(1).raw;
            assertThat(one.step(request)).as("%s", request).isEqualTo(Stepped.TAKEN);
            assertThat(one.term()).isGreaterThanOrEqualTo(5);
        }
    }

    @Test
    void ready_repeats_nothing_from_the_previous_ready() {
        Cluster cluster = new Cluster(3);
        cluster.elect(1);
        RawNode one = cluster.member(1).raw;
        one.propose(Bytes.utf8("x"));
        cluster.drain(cluster.member(1));
        one.propose(Bytes.utf8("y"));
        one.tick();
        one.readIndex(Bytes.EMPTY);
        one.step(new HeartbeatResponse(TWO, ONE, 1, 1, 1));
        one.step(accepted(TWO, 1, 2));
        one.step(accepted(THREE, 1, 2));
        Ready first = one.ready();
        assertThat(first.entries()).hasSize(1);
        assertThat(first.messages()).isNotEmpty();
        assertThat(first.promises()).isNotEmpty();
        assertThat(first.committed()).hasSize(1);
        assertThat(first.reads()).hasSize(1);
        assertThat(first.hardState()).isNotNull();
        assertThat(one.hasReady()).isFalse();
        Ready second = one.ready();
        Ready.Ticket ticket = new Ready.Ticket(1, new EntryId(1, 3), null);
        assertThat(second)
                .isEqualTo(new Ready(
                        null, null, List.of(), null, List.of(), List.of(), List.of(), List.of(), false, ticket));
    }

    @Test
    void status_describes_the_node_and_on_a_leader_all_members() {
        Cluster cluster = new Cluster(3);
        cluster.elect(1);
        cluster.isolate(3);
        cluster.propose(1, "x");
        Cluster.Member one = cluster.member(1);
        assertThat(one.raw.status())
                .isEqualTo(new Status(
                        ONE,
                        Role.LEADER,
                        ONE,
                        new HardState(1, ONE, 2),
                        2,
                        1,
                        new EntryId(1, 2),
                        Configuration.of(1, 2, 3),
                        null,
                        one.raw.status().progress()));
        assertThat(one.raw.status().progress().values())
                .extracting(ProgressView::match)
                .containsExactly(2L, 2L, 1L);
        Status two = cluster.member(2).raw.status();
        assertThat(two.role()).isEqualTo(Role.FOLLOWER);
        assertThat(two.leader()).isEqualTo(ONE);
        assertThat(two.hardState()).isEqualTo(new HardState(1, ONE, 2));
        assertThat(two.progress()).isEmpty();
    }

    /** A {@link LogStorage} may return more bytes than requested. etcd once skipped an entry because of that. */
    @Test
    void storage_that_exceeds_the_size_limit_causes_no_skipped_or_repeated_entry() {
        MemoryLog disk = new MemoryLog(new Snapshot(EntryId.ZERO, Configuration.of(1)), EntryId.ZERO, List.of());
        for (int i = 1; i <= 11; i++) {
            disk.append(List.of(Entry.normal(1, i, Bytes.wrap(new byte[100]))));
        }
        for (long bytes = 1; bytes < 1300; bytes += 50) {
            RaftConfig config =
                    Cluster.config(ONE, false, false, ReadOption.SAFE, new Limits(1, 1, 1, bytes, Long.MAX_VALUE));
            RawNode one = new RawNode(
                    config, new Generous(disk), new HardState(1, null, 10), new SplittableRandom(1), event -> {});
            List<Long> applied = new ArrayList<>();
            while (one.hasReady()) {
                Ready ready = one.ready();
                ready.committed().forEach(entry -> applied.add(entry.index()));
                one.advance(ready);
            }
            assertThat(applied).containsExactly(1L, 2L, 3L, 4L, 5L, 6L, 7L, 8L, 9L, 10L);
        }
    }

    /** Returns one more entry than fits in the size limit, if the range has one. */
    private record Generous(MemoryLog disk) implements LogStorage {
        @Override
        public List<Entry> entries(long from, long to, long maxBytes) {
            int fit = disk.entries(from, to, maxBytes).size();
            return disk.entries(from, Math.min(to, from + fit + 1), Long.MAX_VALUE);
        }

        @Override
        public long firstIndex() {
            return disk.firstIndex();
        }

        @Override
        public long lastIndex() {
            return disk.lastIndex();
        }

        @Override
        public long termAt(long index) {
            return disk.termAt(index);
        }

        @Override
        public Snapshot snapshot() {
            return disk.snapshot();
        }
    }
}
