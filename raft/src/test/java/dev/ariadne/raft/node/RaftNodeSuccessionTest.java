package dev.ariadne.raft.node;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ariadne.raft.core.Message;
import dev.ariadne.raft.core.Message.AppendEntries;
import dev.ariadne.raft.core.Message.TimeoutNow;
import dev.ariadne.raft.core.ProposeResult.Reason;
import dev.ariadne.raft.core.ProposeResult.Refused;
import dev.ariadne.raft.core.ReadOption;
import dev.ariadne.raft.core.Role;
import dev.ariadne.raft.membership.AddressBook;
import dev.ariadne.raft.membership.ConfChange.Transition;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Changes of the leader that must not wait for an election timeout, and elections on slow disks. */
class RaftNodeSuccessionTest {
    private static final RaftNodeConfig CONFIG = NodeCluster.config(true, true, ReadOption.SAFE);

    @ParameterizedTest
    @CsvSource({"2, AUTO, r1", "3, AUTO, r1", "3, AUTO, l1", "3, JOINT_IMPLICIT, r1 r2", "5, AUTO, r1"})
    void leader_that_ends_its_own_vote_has_a_successor_without_a_tick(int size, Transition transition, String changes)
            throws IOException {
        NodeCluster cluster = new NodeCluster(size, CONFIG);
        cluster.elect(1);
        cluster.replica(1).change(transition, changes, AddressBook.EMPTY);
        cluster.settle();
        assertThat(leaders(cluster)).singleElement().satisfies(successor -> {
            assertThat(successor.configuration().isVoter(successor.id)).isTrue();
            assertThat(successor.configuration().isVoter(cluster.replica(1).id)).isFalse();
        });
    }

    @Test
    void leader_appends_nothing_after_its_removal() throws IOException {
        NodeCluster cluster = new NodeCluster(3, CONFIG);
        cluster.elect(1);
        cluster.replica(1).change(Transition.AUTO, "r1", AddressBook.EMPTY);
        assertThat(cluster.replica(1).propose("x")).isEqualTo(new Refused(Reason.TRANSFERRING, null));
    }

    @Test
    void transferee_applies_a_committed_change_before_it_campaigns() throws IOException {
        NodeCluster cluster = new NodeCluster(3, CONFIG);
        NodeCluster.Replica one = cluster.replica(1);
        NodeCluster.Replica two = cluster.replica(2);
        cluster.elect(1);
        cluster.lost = message -> message instanceof AppendEntries append
                && append.entries().isEmpty()
                && message.to().equals(two.id);
        one.change(Transition.AUTO, "r3", AddressBook.EMPTY);
        cluster.settle();
        one.tick(1);
        one.transferLeadership(2);

        List<Message> batch = cluster.take().stream()
                .filter(message -> message.to().equals(two.id))
                .toList();
        assertThat(batch).hasSize(2).last().isInstanceOf(TimeoutNow.class);
        batch.forEach(message -> two.node.receive(two.now, message));
        assertThat(two.node.applied()).isLessThan(two.node.commit());
        two.node.flush();
        assertThat(two.node.status().role()).isEqualTo(Role.CANDIDATE);
    }

    @Test
    void leader_that_resigns_lets_another_voter_campaign_first() throws IOException {
        NodeCluster cluster = new NodeCluster(3, CONFIG);
        NodeCluster.Replica one = cluster.replica(1);
        cluster.elect(1);
        one.node.resign(one.now);
        one.tick(30);
        assertThat(one.node.status().role()).isEqualTo(Role.FOLLOWER);
        one.tick(20);
        assertThat(one.node.status().role()).isEqualTo(Role.PRE_CANDIDATE);
    }

    @ParameterizedTest
    @CsvSource({"3, 8", "3, 35", "5, 20"})
    void cluster_whose_syncs_outlast_the_election_timeout_elects_one_leader(int size, int syncTicks)
            throws IOException {
        long tick = RaftNodeConfig.DEFAULT.tickNanos();
        NodeCluster cluster = new NodeCluster(size, CONFIG.withTickNanos(tick));
        Map<Long, Integer> syncEnds = new TreeMap<>();
        for (int now = 0; now < 20 + 10 * syncTicks; now++) {
            for (NodeCluster.Replica replica : cluster.replicas.values()) {
                replica.diskPaused = true;
                replica.now += tick;
                replica.node.wake(replica.now);
                replica.node.flush();
                cluster.settle();
                boolean needsSync = replica.jobs.stream()
                        .anyMatch(job -> job instanceof StorageJob.Write write && write.hardState() != null);
                if (needsSync) {
                    syncEnds.putIfAbsent(replica.id.value(), now + syncTicks);
                }
                if (!needsSync || syncEnds.remove(replica.id.value(), now)) {
                    replica.finishJobs();
                }
            }
        }
        assertThat(leaders(cluster))
                .singleElement()
                .extracting(NodeCluster.Replica::term)
                .isEqualTo(2L);
    }

    private static List<NodeCluster.Replica> leaders(NodeCluster cluster) {
        return cluster.replicas.values().stream()
                .filter(replica -> replica.node.isLeader())
                .toList();
    }
}
