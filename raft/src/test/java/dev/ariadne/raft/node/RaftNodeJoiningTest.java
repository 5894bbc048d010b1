package dev.ariadne.raft.node;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ariadne.raft.core.Message;
import dev.ariadne.raft.core.Message.AppendEntries;
import dev.ariadne.raft.core.Message.SnapshotChunk;
import dev.ariadne.raft.core.Role;
import dev.ariadne.raft.membership.AddressBook;
import dev.ariadne.raft.membership.ConfChange.Transition;
import dev.ariadne.raft.membership.Configuration;
import dev.ariadne.raft.membership.Contact;
import dev.ariadne.raft.membership.NodeId;
import dev.ariadne.raft.storage.Identity;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/** A fourth node with an empty disk joins a cluster of three, in which node 1 leads. */
class RaftNodeJoiningTest {
    private static final NodeId FOUR = NodeId.of(4);
    private static final Configuration WITH_LEARNER =
            new Configuration(Configuration.of(1, 2, 3).voters(), List.of(), List.of(FOUR), List.of(), false);

    private final NodeCluster cluster = new NodeCluster(3);
    private final NodeCluster.Replica one = cluster.replica(1);

    RaftNodeJoiningTest() throws IOException {
        cluster.elect(1);
    }

    // ---- the log

    @Test
    void a_learner_reads_the_log_from_its_first_entry_and_gets_every_contact() throws IOException {
        cluster.propose(1, 1, 2);
        NodeCluster.Replica four = join();
        assertThatFourIsUpToDate(four);
        assertThat(four.node.status().firstIndex()).isEqualTo(1);
        assertThat(four.node.entries(1, 8)).isEqualTo(one.node.entries(1, 8));
        assertThat(four.machine.data).containsExactly("x1", "x2");
    }

    @Test
    void a_learner_gets_a_snapshot_with_the_configuration_and_every_contact() throws IOException {
        cluster.isolate(4);
        NodeCluster.Replica four = join();
        cluster.propose(1, 1, 30);
        cluster.heal();
        // Drop all entries, so that the learner can catch up only from the snapshot.
        cluster.lost = message -> message instanceof AppendEntries append
                && append.to().equals(FOUR)
                && !append.entries().isEmpty();
        cluster.tick(2);
        assertThat(four.node.applied()).isEqualTo(30);
        assertThat(four.configuration()).isEqualTo(WITH_LEARNER);
        assertThat(four.node.addresses()).isEqualTo(NodeCluster.contacts(1, 2, 3, 4));
        assertThat(four.machine.data).startsWith("x1", "x2");
        cluster.heal();
        cluster.tick(1);
        assertThatFourIsUpToDate(four);
    }

    @Test
    void a_learner_may_be_sent_a_snapshot_from_before_it_was_added() throws IOException {
        cluster.propose(1, 1, 30);
        List<Configuration> sent = new ArrayList<>();
        cluster.lost = message -> message instanceof SnapshotChunk chunk
                && !sent.add(chunk.snapshot().configuration());
        NodeCluster.Replica four = join();
        assertThat(sent).isNotEmpty().containsOnly(Configuration.of(1, 2, 3));
        assertThatFourIsUpToDate(four);
        assertThat(four.node.status().firstIndex()).isEqualTo(31);
    }

    @Test
    void node_that_has_not_been_added_sends_nothing() throws IOException {
        NodeCluster.Replica four = cluster.join(4, 0);
        four.tick(100);
        assertThat(cluster.wire).isEmpty();
        assertThat(four.jobs).isEmpty();
        assertThat(four.term()).isZero();
        assertThat(four.configuration()).isEqualTo(Configuration.EMPTY);
        assertThat(four.node.addresses()).isEqualTo(AddressBook.EMPTY);
    }

    @Test
    void restarted_learner_recovers_the_membership_from_its_disk() throws IOException {
        NodeCluster.Replica four = join();
        cluster.isolate(4);
        four.restartAfterPowerFailure();
        assertThat(four.configuration()).isEqualTo(WITH_LEARNER);
        assertThat(four.node.addresses()).isEqualTo(NodeCluster.contacts(1, 2, 3, 4));
    }

    // ---- promotion

    @Test
    void a_learner_that_becomes_a_voter_counts_and_can_lead() throws IOException {
        NodeCluster.Replica four = join();
        four.tick(40);
        assertThat(four.term()).as("a learner does not campaign").isEqualTo(one.term());
        one.change(Transition.AUTO, "v4", AddressBook.EMPTY);
        cluster.settle();
        cluster.tick(1);
        assertThat(four.configuration()).isEqualTo(Configuration.of(1, 2, 3, 4));
        cluster.isolate(2);
        cluster.propose(1, 1, 1);
        assertThat(one.machine.data).as("three of four").containsExactly("x1");
        cluster.elect(4);
        cluster.propose(4, 2, 2);
        cluster.tick(1);
        assertThat(cluster.replica(3).machine.data).containsExactly("x1", "x2");
        assertThat(four.node.addresses()).as("the contact stays").isEqualTo(NodeCluster.contacts(1, 2, 3, 4));
    }

    @Test
    void second_voter_is_required_as_soon_as_it_is_added() throws IOException {
        NodeCluster alone = new NodeCluster(1);
        alone.elect(1);
        alone.join(2, 0);
        alone.replica(1).change(Transition.AUTO, "v2", NodeCluster.contacts(2));
        alone.settle();
        alone.tick(1);
        assertThat(alone.replica(2).configuration()).isEqualTo(Configuration.of(1, 2));
        alone.isolate(2);
        alone.propose(1, 1, 1);
        assertThat(alone.replica(1).machine.data).isEmpty();
        alone.heal();
        alone.tick(1);
        assertThat(alone.replica(1).machine.data).containsExactly("x1");
    }

    // ---- incarnations

    @Test
    void other_incarnation_of_a_member_may_only_send_requests_and_receive_responses() {
        one.change(Transition.AUTO, "u2", AddressBook.of(NodeId.of(2), new Contact("room-2", 5)));
        cluster.settle();
        assertThat(talksTo(identity(2, 5)))
                .isEqualTo("sends requests, receives requests, sends responses, receives responses");
        assertThat(talksTo(identity(2, 6))).isEqualTo("receives requests, sends responses");
        assertThat(talksTo(identity(2, 0))).isEqualTo("receives requests, sends responses");
    }

    @Test
    void any_incarnation_is_accepted_if_the_contact_has_none_or_is_missing() {
        for (Identity other : List.of(identity(2, 0), identity(2, 9), identity(8, 9))) {
            assertThat(talksTo(other))
                    .isEqualTo("sends requests, receives requests, sends responses, receives responses");
        }
    }

    @Test
    void no_messages_are_exchanged_with_another_cluster() {
        for (long id : new long[] {2, 8}) {
            assertThat(talksTo(new Identity(NodeCluster.CLUSTER + 1, NodeId.of(id), 0)))
                    .isEmpty();
        }
    }

    private String talksTo(Identity other) {
        Message question = new Message.Heartbeat(NodeId.of(1), NodeId.of(2), 1, 0, 0, 0);
        Message answer = new Message.HeartbeatResponse(NodeId.of(1), NodeId.of(2), 1, 0, 0);
        List<String> ways = new ArrayList<>();
        if (one.node.maySend(other, question)) {
            ways.add("sends requests");
        }
        if (one.node.mayReceive(other, question)) {
            ways.add("receives requests");
        }
        if (one.node.maySend(other, answer)) {
            ways.add("sends responses");
        }
        if (one.node.mayReceive(other, answer)) {
            ways.add("receives responses");
        }
        return String.join(", ", ways);
    }

    @Test
    void member_that_lost_its_disk_does_not_count_until_it_is_added_again() throws IOException {
        cluster.join(4, 5);
        one.change(Transition.AUTO, "v4", AddressBook.of(FOUR, new Contact("room-4", 5)));
        cluster.settle();
        cluster.tick(1);
        assertThat(cluster.replica(4).configuration()).isEqualTo(Configuration.of(1, 2, 3, 4));

        NodeCluster.Replica wiped = cluster.join(4, 6);
        cluster.isolate(3);
        cluster.propose(1, 1, 1);
        assertThat(one.machine.data).as("its acknowledgement does not count").isEmpty();
        cluster.heal();
        cluster.tick(1);
        assertThat(one.machine.data).containsExactly("x1");

        one.change(Transition.AUTO, "r4", AddressBook.EMPTY);
        cluster.settle();
        one.change(Transition.AUTO, "v4", AddressBook.of(FOUR, new Contact("room-4", 6)));
        cluster.settle();
        cluster.tick(1);
        assertThat(wiped.configuration()).isEqualTo(Configuration.of(1, 2, 3, 4));
        assertThat(wiped.node.addresses().get(FOUR)).isEqualTo(new Contact("room-4", 6));
        assertThat(wiped.machine.data).containsExactly("x1");
    }

    @Test
    void replacement_does_not_campaign_on_a_snapshot_that_lists_its_predecessor() throws IOException {
        cluster.join(4, 5);
        one.change(Transition.AUTO, "v4", AddressBook.of(FOUR, new Contact("room-4", 5)));
        cluster.settle();
        cluster.propose(1, 1, 30);
        one.change(Transition.AUTO, "r4", AddressBook.EMPTY);
        cluster.settle();

        NodeCluster.Replica four = cluster.join(4, 6);
        cluster.lost = message ->
                message instanceof AppendEntries append && append.to().equals(FOUR) && four.node.applied() > 0;
        one.change(Transition.AUTO, "v4", AddressBook.of(FOUR, new Contact("room-4", 6)));
        cluster.settle();
        cluster.tick(2);
        assertThat(four.configuration()).isEqualTo(Configuration.of(1, 2, 3, 4));
        assertThat(four.node.addresses().get(FOUR)).isEqualTo(new Contact("room-4", 5));
        four.tick(100);
        assertThat(four.node.status().role()).isEqualTo(Role.FOLLOWER);
        four.restartAfterPowerFailure();
        four.tick(100);
        assertThat(four.node.status().role()).as("nor after a restart").isEqualTo(Role.FOLLOWER);
        cluster.heal();
        cluster.tick(2);
        cluster.elect(4);
    }

    private static Identity identity(long id, long incarnation) {
        return new Identity(NodeCluster.CLUSTER, NodeId.of(id), incarnation);
    }

    private NodeCluster.Replica join() throws IOException {
        NodeCluster.Replica four = cluster.join(4, 0);
        one.change(Transition.AUTO, "l4", NodeCluster.contacts(4));
        cluster.settle();
        cluster.tick(1);
        return four;
    }

    private void assertThatFourIsUpToDate(NodeCluster.Replica four) {
        assertThat(four.node.applied()).isEqualTo(one.node.applied());
        assertThat(four.machine.data).isEqualTo(one.machine.data);
        assertThat(four.configuration()).isEqualTo(WITH_LEARNER);
        assertThat(four.node.addresses()).isEqualTo(NodeCluster.contacts(1, 2, 3, 4));
    }
}
