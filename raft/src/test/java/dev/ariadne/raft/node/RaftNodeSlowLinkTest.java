package dev.ariadne.raft.node;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ariadne.raft.core.Message;
import dev.ariadne.raft.core.Message.AppendEntries;
import dev.ariadne.raft.core.Message.SnapshotChunk;
import dev.ariadne.raft.core.RaftConfig.Limits;
import dev.ariadne.raft.core.ReadOption;
import dev.ariadne.raft.storage.WalOptions;
import java.io.IOException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Node 1 leads. Its link to node 3 delivers messages in order, and needs many ticks for a large one. */
class RaftNodeSlowLinkTest {
    private static final int CHUNK_BYTES = 2_000;
    private static final String LARGE = "x".repeat(CHUNK_BYTES);

    /** The time for a large message, which is longer than any timeout of the nodes. */
    private static final int TRANSIT_TICKS = 80;

    private final NodeCluster cluster = new NodeCluster(3, config());
    private final NodeCluster.Replica one = cluster.replica(1);
    private final NodeCluster.Replica three = cluster.replica(3);

    private final Deque<Message> link = new ArrayDeque<>();
    private final List<Message> largeMessages = new ArrayList<>();
    private int transitTicks;

    RaftNodeSlowLinkTest() throws IOException {
        cluster.elect(1);
        cluster.tick(1);
    }

    private static RaftNodeConfig config() {
        Limits limits = new Limits(1 << 20, 256, Long.MAX_VALUE, 1 << 20, Long.MAX_VALUE);
        return new RaftNodeConfig(
                NodeCluster.TICK,
                10,
                1,
                true,
                true,
                ReadOption.SAFE,
                0,
                false,
                limits,
                10,
                10_000,
                2,
                CHUNK_BYTES,
                new WalOptions(1 << 20));
    }

    @Test
    void leader_stays_while_a_command_takes_longer_than_the_election_timeout() {
        long term = one.term();
        slowDownLink();
        cluster.isolate(2);
        one.propose(LARGE);
        run(TRANSIT_TICKS + 5, false);
        assertThat(one.node.isLeader()).isTrue();
        assertThat(one.term()).isEqualTo(term);
        assertThat(one.machine.data).containsExactly(LARGE);
    }

    @Test
    void long_message_from_a_follower_keeps_it_active() {
        cluster.isolate(1);
        for (int i = 0; i < 30; i++) {
            one.node.receiving(one.now, three.node.identity());
            one.tick(1);
        }
        assertThat(one.node.isLeader()).isTrue();
        one.tick(20);
        assertThat(one.node.isLeader()).isFalse();
    }

    @Test
    void long_message_from_another_follower_does_not_delay_a_campaign() {
        for (int i = 0; i < 20; i++) {
            three.node.receiving(three.now, cluster.replica(2).node.identity());
            three.tick(1);
        }
        assertThat(three.node.leader()).isNull();
    }

    @Test
    void large_probe_is_sent_once() {
        missEntries(1);
        one.node.disconnected(one.now, three.id);
        slowDownLink();
        run(2 * TRANSIT_TICKS, false);
        assertThat(three.machine.data).containsExactly(LARGE);
        assertThat(largeMessages).hasSize(1);
    }

    @Test
    void large_probe_is_repeated_if_it_was_lost() {
        missEntries(1);
        one.node.disconnected(one.now, three.id);
        cluster.lost = RaftNodeSlowLinkTest::isLarge;
        cluster.tick(3);
        assertThat(three.machine.data).isEmpty();
        cluster.heal();
        cluster.tick(2);
        assertThat(three.machine.data).containsExactly(LARGE);
    }

    @Test
    void follower_catches_up_with_one_snapshot_although_the_leader_takes_newer_ones() {
        missEntries(12);
        long sentSnapshot = one.node.snapshotIndex();
        slowDownLink();
        run(20 * TRANSIT_TICKS, true);
        run(TRANSIT_TICKS, false);

        assertThat(one.node.snapshotIndex()).isGreaterThan(sentSnapshot + 30);
        assertThat(three.machine.data).isEqualTo(one.machine.data);
        assertThat(largeMessages)
                .filteredOn(SnapshotChunk.class::isInstance)
                .isNotEmpty()
                .doesNotHaveDuplicates()
                .allMatch(chunk -> ((SnapshotChunk) chunk).snapshot().index() == sentSnapshot);
    }

    @Test
    @Tag("live")
    void follower_that_stores_nothing_retains_only_a_bounded_log() {
        missEntries(12);
        cluster.lost = SnapshotChunk.class::isInstance;
        cluster.tick(2);
        long retainedFrom = one.node.status().firstIndex();
        cluster.propose(1, 1, 50);
        assertThat(one.node.status().firstIndex()).isLessThan(retainedFrom + 10);
        cluster.propose(1, 51, 1_000);
        assertThat(one.node.lastIndex() - one.node.status().firstIndex()).isLessThan(20);
    }

    @Test
    void silent_follower_retains_no_log() {
        missEntries(0);
        cluster.isolate(3);
        cluster.tick(11);
        one.node.disconnected(one.now, three.id);
        cluster.propose(1, 1, 20);
        assertThat(one.node.status().firstIndex()).isGreaterThan(three.node.lastIndex() + 1);
    }

    private void missEntries(int count) {
        cluster.isolate(3);
        for (int i = 0; i < 11; i++) {
            one.tick(1);
            cluster.settle();
        }
        for (int i = 0; i < count; i++) {
            one.propose(LARGE);
            cluster.settle();
        }
        cluster.heal();
    }

    private void slowDownLink() {
        cluster.lost = message -> message.from().equals(one.id) && message.to().equals(three.id) && link.add(message);
    }

    /** Runs the cluster and the link, with a small command in every tenth tick if there is load. */
    private void run(int ticks, boolean withLoad) {
        for (int tick = 0; tick < ticks; tick++) {
            if (withLoad && tick % 10 == 0) {
                one.propose("x" + tick);
            }
            cluster.tick(1);
            while (!link.isEmpty() && (!isLarge(link.element()) || ++transitTicks >= TRANSIT_TICKS)) {
                Message message = link.remove();
                if (isLarge(message)) {
                    largeMessages.add(message);
                    transitTicks = 0;
                }
                cluster.deliver(message);
                cluster.settle();
            }
            if (!link.isEmpty()) {
                three.node.receiving(three.now, one.node.identity());
            }
        }
    }

    private static boolean isLarge(Message message) {
        return message instanceof SnapshotChunk chunk
                ? chunk.data().length() == CHUNK_BYTES
                : message instanceof AppendEntries append
                        && append.entries().stream()
                                .anyMatch(entry -> entry.data().length() == CHUNK_BYTES);
    }
}
