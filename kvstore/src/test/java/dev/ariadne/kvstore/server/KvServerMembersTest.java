package dev.ariadne.kvstore.server;

import static dev.ariadne.kvstore.server.Replies.assertRefused;
import static dev.ariadne.kvstore.server.Replies.assertUnknown;
import static org.assertj.core.api.Assertions.assertThat;

import dev.ariadne.kvstore.command.Administration.ChangeMembers;
import dev.ariadne.kvstore.command.Administration.Promote;
import dev.ariadne.kvstore.command.Administration.TransferLeadership;
import dev.ariadne.kvstore.command.Command;
import dev.ariadne.kvstore.command.KvOperation;
import dev.ariadne.kvstore.command.KvReply;
import dev.ariadne.kvstore.command.KvReply.Reason;
import dev.ariadne.kvstore.command.Result;
import dev.ariadne.kvstore.server.Cluster.Member;
import dev.ariadne.raft.log.Bytes;
import dev.ariadne.raft.membership.AddressBook;
import dev.ariadne.raft.membership.ConfChange.Single;
import dev.ariadne.raft.membership.ConfChange.Transition;
import dev.ariadne.raft.membership.Configuration;
import dev.ariadne.raft.membership.Contact;
import dev.ariadne.raft.membership.NodeId;
import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Membership changes and leadership transfers. */
class KvServerMembersTest {
    private static final Result CHANGED = new Result.MembersChanged();
    private static final Command OPEN = new Command.OpenSession();
    private static final Bytes KEY = Bytes.utf8("k");
    private static final Contact NEW = new Contact("member-4", 0);

    private Cluster cluster = Cluster.of(3);

    @Test
    void membership_change_completes_when_it_is_applied() {
        Member leader = cluster.settledLeader();
        cluster.lost = message -> message.to().equals(leader.id);
        List<KvReply> replies = cluster.ask(leader, change("l4"));
        cluster.run(5);
        assertThat(replies).isEmpty();
        assertThat(leader.node.addresses().get(NodeId.of(4))).isNull();
        cluster.lost = message -> false;
        cluster.run(3);
        assertThat(Replies.result(replies)).isEqualTo(CHANGED);
        assertThat(configuration(leader).learners()).containsExactly(NodeId.of(4));
        assertThat(leader.node.addresses().get(NodeId.of(4))).isEqualTo(NEW);
    }

    @Test
    void leadership_transfer_to_a_non_voter_is_refused() {
        Member leader = cluster.settledLeader();
        assertThat(cluster.done(leader, change("l4"))).isEqualTo(CHANGED);
        for (long id = 4; id <= 5; id++) {
            assertRefused(cluster.ask(leader, new TransferLeadership(NodeId.of(id))), Reason.CHANGE_REFUSED, leader.id);
        }
    }

    @Test
    void follower_that_forwards_a_command_replies_unknown() {
        cluster = Cluster.forwarding(3);
        Member leader = cluster.settledLeader();
        long applied = leader.node.applied();
        Member follower = cluster.member(leader.id.value() % 3 + 1);
        assertUnknown(cluster.ask(follower, OPEN));
        cluster.settle();
        assertThat(leader.node.applied()).isEqualTo(applied + 1);
    }

    @Test
    void a_second_change_while_the_first_is_pending_is_refused_by_the_leader() {
        Member leader = cluster.settledLeader();
        List<KvReply> first = cluster.ask(leader, change("l4"));
        List<KvReply> second = cluster.ask(leader, change("l5"));
        cluster.settle();
        assertThat(Replies.result(first)).isEqualTo(CHANGED);
        assertRefused(second, Reason.CHANGE_REFUSED, leader.id);
        assertThat(configuration(leader).learners()).containsExactly(NodeId.of(4));
        assertThat(cluster.done(leader, change("l5"))).isEqualTo(CHANGED);
    }

    @Test
    void membership_change_is_refused_during_a_joint_configuration() {
        Member leader = cluster.settledLeader();
        assertThat(cluster.done(leader, change(Transition.JOINT_EXPLICIT, "l4")))
                .isEqualTo(CHANGED);
        assertThat(configuration(leader).isJoint()).isTrue();
        assertRefused(settled(leader, change("l5")), Reason.CHANGE_REFUSED, leader.id);
        assertThat(cluster.done(leader, change(""))).isEqualTo(CHANGED);
        assertThat(configuration(leader).isJoint()).isFalse();
        assertRefused(settled(leader, change("")), Reason.CHANGE_REFUSED, leader.id);
    }

    @Test
    void the_last_voter_cannot_be_removed() {
        cluster = Cluster.of(1);
        Member server = cluster.settledLeader();
        assertRefused(settled(server, change("r1")), Reason.CHANGE_REFUSED, server.id);
        assertThat(configuration(server).voters()).containsExactly(server.id);
        assertThat(cluster.done(server, OPEN)).isInstanceOf(Result.SessionOpened.class);
    }

    @Test
    void membership_changes_are_idempotent() {
        Member leader = cluster.settledLeader();
        for (String change : List.of("l4", "l4", "r4", "r4")) {
            assertThat(cluster.done(leader, change(change))).isEqualTo(CHANGED);
        }
        assertThat(configuration(leader)).isEqualTo(Configuration.of(1, 2, 3));
        assertThat(leader.node.addresses().get(NodeId.of(4))).isNull();
    }

    @Test
    void membership_change_ends_unknown_if_a_new_leader_overwrites_its_entry() {
        Member old = cluster.settledLeader();
        old.isolated = true;
        List<KvReply> change = cluster.ask(old, change("l4"));
        cluster.leaderAfter(old);
        old.isolated = false;
        cluster.run(5);
        assertUnknown(change);
    }

    @Test
    void follower_refuses_administrative_requests_and_names_the_leader() {
        Member leader = cluster.settledLeader();
        Member follower = cluster.otherThan(leader);
        assertRefused(cluster.ask(follower, change("l4")), Reason.NOT_LEADER, leader.id);
        assertRefused(cluster.ask(follower, new TransferLeadership(follower.id)), Reason.NOT_LEADER, leader.id);
    }

    @Test
    void new_node_joins_as_a_learner_becomes_a_voter_and_serves_reads() throws IOException {
        Member leader = cluster.settledLeader();
        putMany(leader);
        Member joiner = cluster.join(4);
        cluster.run(30);
        assertRefused(cluster.ask(joiner, new KvOperation.Get(KEY)), Reason.NOT_LEADER, null);

        assertThat(cluster.done(leader, change("l4"))).isEqualTo(CHANGED);
        cluster.run(30);
        assertReadsLastValue(joiner);
        assertThat(configuration(joiner)).isEqualTo(configuration(leader));
        assertThat(joiner.node.addresses()).isEqualTo(leader.node.addresses());
        assertThat(joiner.node.addresses().get(joiner.id)).isEqualTo(NEW);

        assertThat(cluster.done(leader, change("v4"))).isEqualTo(CHANGED);
        cluster.run(3);
        assertThat(configuration(joiner)).isEqualTo(Configuration.of(1, 2, 3, 4));
        assertReadsLastValue(joiner);
    }

    @Test
    void learner_can_be_promoted_once_it_has_caught_up() throws IOException {
        Member leader = cluster.settledLeader();
        putMany(leader);
        Member joiner = cluster.join(4);
        joiner.isolated = true;
        assertThat(cluster.done(leader, change("l4"))).isEqualTo(CHANGED);
        List<KvReply> early = cluster.ask(leader, new Promote(joiner.id));
        long commit = leader.node.status().hardState().commit();
        assertThat(Replies.result(early)).isEqualTo(new Result.NotCaughtUp(0, commit));
        joiner.isolated = false;
        cluster.run(30);
        assertRefused(cluster.ask(cluster.otherThan(leader), new Promote(joiner.id)), Reason.NOT_LEADER, leader.id);
        assertRefused(cluster.ask(leader, new Promote(NodeId.of(9))), Reason.CHANGE_REFUSED, leader.id);
        assertThat(cluster.done(leader, new Promote(joiner.id))).isEqualTo(CHANGED);
        assertThat(configuration(leader)).isEqualTo(Configuration.of(1, 2, 3, 4));
    }

    @Test
    void node_that_replaces_the_only_voter_becomes_the_leader() throws IOException {
        cluster = Cluster.of(1);
        Member old = cluster.settledLeader();
        putMany(old);
        Member joiner = cluster.join(4);
        assertThat(Replies.result(settled(old, change("l4")))).isEqualTo(CHANGED);
        cluster.run(30);
        assertThat(cluster.done(old, change("v4"))).isEqualTo(CHANGED);
        cluster.run(1);
        assertThat(cluster.done(old, change("r1"))).isEqualTo(CHANGED);
        assertThat(old.node.isLeader()).as("the old leader was removed").isFalse();
        assertThat(cluster.leader()).isSameAs(joiner);
        cluster.run(1);
        assertReadsLastValue(joiner);
        assertThat(cluster.done(joiner, OPEN)).isInstanceOf(Result.SessionOpened.class);
    }

    @Test
    void a_transfer_moves_leadership_and_later_requests_go_there() {
        Member old = cluster.settledLeader();
        Member next = cluster.otherThan(old);
        assertThat(cluster.done(old, new TransferLeadership(next.id))).isEqualTo(new Result.TransferBegun());
        assertThat(next.node.isLeader())
                .as("without waiting for an election timeout")
                .isTrue();
        cluster.run(1);
        assertRefused(cluster.ask(old, OPEN), Reason.NOT_LEADER, next.id);
        assertThat(cluster.done(next, OPEN)).isInstanceOf(Result.SessionOpened.class);
    }

    @Test
    void updates_are_redirected_to_the_target_during_a_leadership_transfer() {
        Member old = cluster.settledLeader();
        Member next = cluster.otherThan(old);
        next.isolated = true;
        cluster.ask(old, new TransferLeadership(next.id));
        assertRefused(cluster.ask(old, OPEN), Reason.NOT_LEADER, next.id);
    }

    /** Writes enough entries to trigger a snapshot and compact the log. */
    private void putMany(Member leader) {
        long session = cluster.session(leader);
        for (int i = 1; i <= 50; i++) {
            KvOperation.Put put = new KvOperation.Put(KEY, Bytes.utf8("v" + i));
            cluster.done(leader, new Command.InSession(session, i, put));
        }
        assertThat(leader.node.status().firstIndex()).isGreaterThan(1);
    }

    private void assertReadsLastValue(Member member) {
        assertThat(Replies.value(cluster.done(member, new KvOperation.Get(KEY))))
                .isEqualTo(Bytes.utf8("v50"));
    }

    private List<KvReply> settled(Member member, ChangeMembers change) {
        List<KvReply> replies = cluster.ask(member, change);
        cluster.run(1);
        return replies;
    }

    private static ChangeMembers change(String changes) {
        return change(Transition.AUTO, changes);
    }

    /** Returns a change that also carries the address of node 4. */
    private static ChangeMembers change(Transition transition, String changes) {
        return new ChangeMembers(transition, Single.parseAll(changes), AddressBook.of(NodeId.of(4), NEW));
    }

    private static Configuration configuration(Member member) {
        return member.node.status().configuration();
    }
}
