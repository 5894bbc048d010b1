package dev.ariadne.raft.node;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ariadne.raft.core.Message.AppendEntries;
import dev.ariadne.raft.core.ProposeResult;
import dev.ariadne.raft.core.ProposeResult.Refused;
import dev.ariadne.raft.log.Bytes;
import dev.ariadne.raft.log.Entry;
import dev.ariadne.raft.log.EntryId;
import dev.ariadne.raft.membership.AddressBook;
import dev.ariadne.raft.membership.ConfChange;
import dev.ariadne.raft.membership.ConfChange.Single;
import dev.ariadne.raft.membership.ConfChange.Transition;
import dev.ariadne.raft.membership.ConfChange.V2;
import dev.ariadne.raft.membership.Configuration;
import dev.ariadne.raft.membership.Contact;
import dev.ariadne.raft.membership.NodeId;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Membership changes in a cluster of three, in which node 1 leads. A fourth node is waiting to be added. */
class RaftNodeMembershipTest {
    private static final NodeId THREE = NodeId.of(3);
    private static final NodeId FOUR = NodeId.of(4);
    private static final Contact MOVED = new Contact("elsewhere", 0);
    private static final Configuration FOUR_FOR_THREE = Configuration.of(1, 2, 4);

    private final NodeCluster cluster = new NodeCluster(3);
    private final NodeCluster.Replica one = cluster.replica(1);
    private final NodeCluster.Replica three = cluster.replica(3);
    private final NodeCluster.Replica four = cluster.join(4, 0);

    RaftNodeMembershipTest() throws IOException {
        cluster.elect(1);
    }

    // ---- joint changes

    @ParameterizedTest
    @CsvSource({"AUTO", "JOINT_IMPLICIT"})
    void one_member_replaces_another_in_one_step(Transition transition) {
        change(transition, "v4 r3", NodeCluster.contacts(4));
        assertThatMembersHave(FOUR_FOR_THREE, NodeCluster.contacts(1, 2, 4));
        assertThat(one.node.entries(5, 7)).extracting(Entry::change).last().isEqualTo(V2.LEAVE_JOINT);
        cluster.elect(4);
    }

    @Test
    void an_explicit_joint_configuration_lasts_until_it_is_left_and_its_members_keep_their_contacts() {
        change(Transition.JOINT_EXPLICIT, "v4 r3", NodeCluster.contacts(4));
        cluster.tick(3);
        Configuration joint = joint("1 2 4", List.of(), false);
        assertThat(cluster.replicas.values()).allSatisfy(r -> {
            assertThat(r.configuration()).isEqualTo(joint);
            assertThat(r.node.addresses()).isEqualTo(NodeCluster.contacts(1, 2, 3, 4));
        });
        leave();
        assertThatMembersHave(FOUR_FOR_THREE, NodeCluster.contacts(1, 2, 4));
    }

    @Test
    void a_voter_becomes_a_learner_when_the_joint_configuration_is_left_and_not_before() {
        change(Transition.JOINT_EXPLICIT, "l3", AddressBook.EMPTY);
        assertThat(one.configuration()).isEqualTo(joint("1 2", List.of(THREE), false));
        cluster.isolate(2);
        cluster.propose(1, 1, 1);
        assertThat(one.machine.data)
                .as("node 1 alone is not a majority of the incoming half")
                .isEmpty();
        cluster.heal();
        leave();
        assertThatMembersHave(
                new Configuration(Configuration.of(1, 2).voters(), List.of(), List.of(THREE), List.of(), false),
                NodeCluster.contacts(1, 2, 3));
        assertThat(three.machine.data).containsExactly("x1");
        long term = three.term();
        three.tick(100);
        assertThat(three.term()).isEqualTo(term);
    }

    // ---- moves

    @Test
    void move_is_pending_from_its_append_until_it_is_applied_even_after_a_restart() throws IOException {
        NodeCluster.Replica two = cluster.replica(2);
        cluster.lost = message -> message.to().equals(one.id);
        one.change(Transition.AUTO, "u3", AddressBook.of(THREE, MOVED));
        cluster.settle();
        assertThat(two.node.pendingMoves()).isEqualTo(Map.of(THREE, MOVED));
        two.restartAfterPowerFailure();
        assertThat(two.node.pendingMoves()).isEqualTo(Map.of(THREE, MOVED));
        cluster.heal();
        cluster.tick(3);
        assertThat(two.node.addresses().get(THREE)).isEqualTo(MOVED);
        assertThat(two.node.pendingMoves()).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({"1", "30"}) // 30 entries make the new leader send a snapshot
    void move_is_no_longer_pending_once_another_leader_has_replaced_it(int entries) {
        cluster.isolate(1);
        one.change(Transition.AUTO, "u3", AddressBook.of(THREE, MOVED));
        cluster.elect(2);
        cluster.propose(2, 1, entries);
        assertThat(one.node.pendingMoves()).isEqualTo(Map.of(THREE, MOVED));
        cluster.lost = message -> {
            assertThat(one.node.pendingMoves()).as("at every step").isIn(Map.of(), Map.of(THREE, MOVED));
            return false;
        };
        cluster.tick(3);
        assertThat(one.machine.data).hasSize(entries);
        assertThat(one.node.pendingMoves()).isEmpty();
    }

    @Test
    void new_member_is_not_a_pending_move() {
        one.change(Transition.AUTO, "l4", NodeCluster.contacts(4));
        assertThat(one.node.pendingMoves()).isEmpty();
    }

    // ---- restarts

    @Test
    void a_joint_configuration_and_its_contacts_are_recovered_from_the_log() throws IOException {
        change(Transition.JOINT_EXPLICIT, "v4 r3", NodeCluster.contacts(4));
        cluster.propose(1, 1, 1); // this write also persists the commit index of the change
        losePowerAll();
        assertThat(cluster.replicas.values()).allSatisfy(r -> {
            assertThat(r.node.status().firstIndex()).isEqualTo(1);
            assertThat(r.configuration()).isEqualTo(joint("1 2 4", List.of(), false));
            assertThat(r.node.addresses()).isEqualTo(NodeCluster.contacts(1, 2, 3, 4));
        });
        cluster.elect(2);
        cluster.replica(2).change(Transition.AUTO, "", AddressBook.EMPTY);
        cluster.settle();
        cluster.tick(1);
        assertThatMembersHave(FOUR_FOR_THREE, NodeCluster.contacts(1, 2, 4));
        cluster.propose(2, 2, 2);
        losePowerAll();
        assertThatMembersHave(FOUR_FOR_THREE, NodeCluster.contacts(1, 2, 4));
    }

    /**
     * The latest commit index need not be durable. But a node that has stored a change has also stored a commit index
     * that covers the previous change.
     */
    @Test
    void power_failure_undoes_at_most_one_change_and_a_leader_commits_it_again() throws IOException {
        change(Transition.JOINT_EXPLICIT, "v4 r3", NodeCluster.contacts(4));
        leave();
        losePowerAll();
        for (long id = 1; id <= 2; id++) {
            assertThat(cluster.replica(id).configuration()).isIn(joint("1 2 4", List.of(), false), FOUR_FOR_THREE);
        }
        cluster.elect(1);
        cluster.tick(1);
        assertThatMembersHave(FOUR_FOR_THREE, NodeCluster.contacts(1, 2, 4));
    }

    @Test
    void a_joint_configuration_and_its_contacts_are_recovered_from_a_snapshot() throws IOException {
        change(Transition.JOINT_EXPLICIT, "v4 r3", NodeCluster.contacts(4));
        long entered = one.node.applied();
        cluster.propose(1, 1, 30);
        losePowerAll();
        assertThat(cluster.replicas.values()).allSatisfy(r -> {
            assertThat(r.node.status().firstIndex()).isGreaterThan(entered);
            assertThat(r.configuration()).isEqualTo(joint("1 2 4", List.of(), false));
            assertThat(r.node.addresses()).isEqualTo(NodeCluster.contacts(1, 2, 3, 4));
        });
        cluster.elect(1);
        leave();
        long left = one.node.applied();
        cluster.propose(1, 31, 60);
        losePowerAll();
        assertThatMembersHave(FOUR_FOR_THREE, NodeCluster.contacts(1, 2, 4));
        assertThat(four.node.status().firstIndex()).isGreaterThan(left);
    }

    @Test
    void leader_elected_after_a_restart_leaves_an_implicit_joint_configuration() throws IOException {
        cluster.lost = message -> message instanceof AppendEntries append
                && append.entries().stream().anyMatch(entry -> V2.LEAVE_JOINT.equals(entry.change()));
        change(Transition.JOINT_IMPLICIT, "v4 r3", NodeCluster.contacts(4));
        losePowerAll();
        assertThat(one.configuration()).isEqualTo(joint("1 2 4", List.of(), true));
        cluster.heal();
        cluster.elect(2);
        cluster.tick(1);
        assertThatMembersHave(FOUR_FOR_THREE, NodeCluster.contacts(1, 2, 4));
    }

    @Test
    void contacts_survive_compaction_and_power_failure() throws IOException {
        cluster.propose(1, 1, 40);
        losePowerAll();
        for (long id = 1; id <= 3; id++) {
            assertThat(cluster.replica(id).node.status().firstIndex()).isGreaterThan(3);
            assertThat(cluster.replica(id).node.addresses()).isEqualTo(NodeCluster.contacts(1, 2, 3));
        }
    }

    // ---- removals

    @Test
    void a_leader_that_removes_itself_applies_its_log_as_a_follower_if_its_disk_is_slow() {
        one.node.propose(one.now, Bytes.utf8("before"));
        one.node.propose(one.now, Transition.AUTO, Single.parseAll("r1"), AddressBook.EMPTY);
        one.diskPaused = true;
        one.node.flush();
        cluster.settle();
        assertThat(one.machine.data).isEmpty();
        assertThat(cluster.replica(2).node.isLeader()).isTrue();
        one.diskPaused = false;
        cluster.settle();
        assertThat(one.machine.data).containsExactly("before");
        assertThat(one.configuration()).isEqualTo(Configuration.of(2, 3));
        assertThat(one.propose("more")).isInstanceOf(Refused.class);
        cluster.replica(2).propose("behind");
        cluster.tick(1);
        assertThatMembersHave(Configuration.of(2, 3), NodeCluster.contacts(2, 3));
        assertThat(three.machine.data).containsExactly("before", "behind");
        long term = one.term();
        one.tick(100);
        assertThat(one.term()).as("it no longer campaigns").isEqualTo(term);
    }

    @Test
    void removed_member_learns_of_its_removal_and_then_receives_nothing() {
        change(Transition.AUTO, "r3", AddressBook.EMPTY);
        assertThat(three.configuration()).isEqualTo(Configuration.of(1, 2));
        assertThat(three.node.addresses()).isEqualTo(NodeCluster.contacts(1, 2));
        assertThatMembersHave(Configuration.of(1, 2), NodeCluster.contacts(1, 2));
        cluster.propose(1, 1, 1);
        cluster.tick(1);
        assertThat(three.machine.data).isEmpty();
        assertThat(cluster.replica(2).machine.data).containsExactly("x1");
        long term = three.term();
        three.tick(100);
        assertThat(three.term()).isEqualTo(term);
        cluster.isolate(2);
        cluster.propose(1, 2, 2);
        assertThat(one.machine.data).as("one of two is not enough").containsExactly("x1");
    }

    @ParameterizedTest
    @CsvSource({"AUTO, r1 r2 r3", "JOINT_EXPLICIT, r1 r2 r3", "JOINT_IMPLICIT, l1 l2 l3", "JOINT_EXPLICIT, r1 r2 l3"})
    void change_that_leaves_no_voter_has_no_effect_and_stops_no_node(Transition transition, String changes)
            throws IOException {
        change(transition, changes, AddressBook.EMPTY);
        assertThat(one.node.entries(5, 6)).extracting(Entry::change).containsOnlyNulls();
        cluster.propose(1, 1, 1);
        cluster.tick(1);
        assertThatMembersHave(Configuration.of(1, 2, 3), NodeCluster.contacts(1, 2, 3));
        assertThat(three.machine.data).containsExactly("x1");
        for (NodeCluster.Replica replica : cluster.replicas.values()) {
            replica.restartAfterPowerFailure();
            assertThat(replica.node.failure()).isNull();
        }
    }

    @ParameterizedTest
    @CsvSource({"AUTO, r1", "AUTO, l1", "JOINT_EXPLICIT, r1", "JOINT_IMPLICIT, l1"})
    void last_voter_cannot_be_removed_or_demoted(Transition transition, String changes) throws IOException {
        NodeCluster alone = new NodeCluster(1);
        NodeCluster.Replica last = alone.replica(1);
        alone.elect(1);
        assertThat(last.change(transition, changes, AddressBook.EMPTY)).isInstanceOf(ProposeResult.Accepted.class);
        alone.settle();
        assertThat(last.node.failure()).isNull();
        assertThat(last.node.isLeader()).isTrue();
        assertThat(last.configuration()).isEqualTo(Configuration.of(1));
        assertThat(last.node.addresses()).isEqualTo(NodeCluster.contacts(1));
        alone.propose(1, 1, 1);
        assertThat(last.machine.data).containsExactly("x1");
    }

    // ---- one change at a time

    @Test
    void second_change_while_one_is_pending_becomes_a_no_op() {
        ProposeResult first = one.change(Transition.AUTO, "l4", NodeCluster.contacts(4));
        ProposeResult second = one.change(Transition.AUTO, "r3", NodeCluster.contacts(5));
        assertThat(List.of(first, second))
                .containsExactly(
                        new ProposeResult.Accepted(new EntryId(2, 5)), new ProposeResult.Accepted(new EntryId(2, 6)));
        cluster.settle();
        cluster.tick(1);
        assertThat(one.node.entries(6, 7)).containsExactly(Entry.normal(2, 6, Bytes.EMPTY));
        assertThatMembersHave(
                new Configuration(Configuration.of(1, 2, 3).voters(), List.of(), List.of(FOUR), List.of(), false),
                NodeCluster.contacts(1, 2, 3, 4));
    }

    // ---- invalid changes in the log

    @Test
    void malformed_contacts_stop_the_node() {
        receive(new V2(Transition.AUTO, Single.parseAll("l4"), Bytes.utf8("?").buffer()));
        assertThat(three.node.failure()).isEqualTo("entry 2/5 cannot be applied: contacts at byte 0 is cut off");
        assertThat(three.machine.data).isEmpty();
        assertThat(three.node.applied()).isEqualTo(4);
        assertThat(three.configuration()).isEqualTo(Configuration.of(1, 2, 3));
        assertThat(three.node.addresses()).isEqualTo(NodeCluster.contacts(1, 2, 3));
    }

    @Test
    void invalid_committed_change_stops_the_node() {
        receive(new V2(Transition.JOINT_EXPLICIT, Single.parseAll("r1 r2 r3"), Bytes.EMPTY.buffer()));
        assertThat(three.node.failure())
                .startsWith("entry 2/5 cannot be applied: JOINT_EXPLICIT r1 r2 r3 cannot be applied to ")
                .endsWith(": removed all voters");
        assertThat(three.node.applied()).isEqualTo(4);
        assertThat(three.machine.data).isEmpty();
    }

    /** Sends node 3 a change that its leader never had, followed by another entry. Both are committed. */
    private void receive(ConfChange change) {
        Entry entry = new Entry(new EntryId(2, 5), Bytes.EMPTY, change);
        Entry behind = Entry.normal(2, 6, Bytes.utf8("behind"));
        cluster.tick(1);
        three.receive(new AppendEntries(one.id, THREE, 2, new EntryId(2, 4), List.of(entry, behind), 6));
        three.finishJobs();
    }

    private void change(Transition transition, String changes, AddressBook contacts) {
        assertThat(one.change(transition, changes, contacts)).isInstanceOf(ProposeResult.Accepted.class);
        cluster.settle();
        cluster.tick(1);
    }

    private void leave() {
        change(Transition.AUTO, "", AddressBook.EMPTY);
    }

    private void losePowerAll() throws IOException {
        for (NodeCluster.Replica replica : cluster.replicas.values()) {
            replica.restartAfterPowerFailure();
        }
        cluster.take();
    }

    private static Configuration joint(String voters, List<NodeId> learnersNext, boolean autoLeave) {
        List<NodeId> incoming = List.of(voters.split(" ")).stream()
                .map(word -> NodeId.of(Long.parseLong(word)))
                .toList();
        return new Configuration(incoming, Configuration.of(1, 2, 3).voters(), List.of(), learnersNext, autoLeave);
    }

    private void assertThatMembersHave(Configuration configuration, AddressBook addresses) {
        for (NodeId member : configuration.members()) {
            RaftNode node = cluster.replica(member.value()).node;
            assertThat(node.status().configuration()).as("of %s", member).isEqualTo(configuration);
            assertThat(node.addresses()).as("of %s", member).isEqualTo(addresses);
        }
    }
}
