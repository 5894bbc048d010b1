package dev.ariadne.kvstore.server;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ariadne.kvstore.command.Administration.ChangeMembers;
import dev.ariadne.kvstore.command.Administration.Promote;
import dev.ariadne.kvstore.command.Command;
import dev.ariadne.kvstore.command.KvReply;
import dev.ariadne.kvstore.command.Result;
import dev.ariadne.kvstore.server.Cluster.Member;
import dev.ariadne.raft.membership.AddressBook;
import dev.ariadne.raft.membership.ConfChange.Single;
import dev.ariadne.raft.membership.ConfChange.Transition;
import dev.ariadne.raft.membership.Configuration;
import dev.ariadne.raft.membership.Contact;
import dev.ariadne.raft.membership.NodeId;
import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.Test;

/** No administrative request can leave the cluster without a responsive majority. */
class VoterChangesTest {
    private static final Result CHANGED = new Result.MembersChanged();

    @Test
    void adding_an_unreachable_voter_cannot_stop_the_cluster() {
        Cluster cluster = Cluster.of(1);
        Member leader = cluster.leader();
        assertThat(answer(cluster, leader, "v4")).isEqualTo(missing(4));
        assertStillServes(cluster, leader);
        assertThat(configuration(leader)).isEqualTo(Configuration.of(1));
    }

    @Test
    void voter_that_has_not_caught_up_does_not_count_toward_the_majority() throws IOException {
        Cluster cluster = Cluster.of(1);
        Member leader = cluster.leader();
        cluster.join(4);
        assertThat(answer(cluster, leader, "v4")).isEqualTo(missing(4));
        assertThat(answer(cluster, leader, "l4")).isEqualTo(CHANGED);
        cluster.run(5);
        assertThat(answer(cluster, leader, "v4")).isEqualTo(CHANGED);
        assertStillServes(cluster, leader);
    }

    @Test
    void removing_a_voter_that_the_majority_needs_is_rejected() {
        Cluster cluster = Cluster.of(3);
        Member leader = cluster.leader();
        cluster.run(3);
        Member healthy = cluster.member(leader.id.value() % 3 + 1);
        Member down = cluster.member(healthy.id.value() % 3 + 1);
        down.isolated = true; // only a roll call can detect a failure this recent
        assertThat(answer(cluster, leader, "r" + healthy.id)).isEqualTo(missing(down.id.value()));
        assertStillServes(cluster, leader);
        assertThat(answer(cluster, leader, "r" + down.id)).isEqualTo(CHANGED);
        assertThat(answer(cluster, leader, "r" + healthy.id)).isEqualTo(CHANGED);
        assertStillServes(cluster, leader);
    }

    @Test
    void change_waits_for_a_voter_that_responds_late() {
        Cluster cluster = Cluster.of(3);
        Member leader = cluster.leader();
        cluster.run(3);
        Member slow = cluster.member(leader.id.value() % 3 + 1);
        Member other = cluster.member(slow.id.value() % 3 + 1);
        slow.isolated = true;
        List<KvReply> replies = cluster.ask(leader, change("r" + other.id, false));
        cluster.run(4);
        assertThat(replies).isEmpty();
        slow.isolated = false;
        cluster.run(3);
        assertThat(Replies.result(replies)).isEqualTo(CHANGED);
    }

    @Test
    void pending_change_has_no_effect_if_the_leader_is_deposed() {
        Cluster cluster = Cluster.of(3);
        Member old = cluster.leader();
        cluster.run(3);
        old.isolated = true;
        List<KvReply> replies = cluster.ask(old, change("r" + (old.id.value() % 3 + 1), false));
        Member next = cluster.leaderAfter(old);
        old.isolated = false;
        cluster.run(3);
        assertThat(replies).hasSize(1).doesNotHaveAnyElementsOfTypes(KvReply.Unknown.class);
        assertThat(configuration(next)).isEqualTo(Configuration.of(1, 2, 3));
    }

    @Test
    void future_voter_starts_as_a_learner_and_is_promoted_automatically() throws IOException {
        Cluster cluster = Cluster.of(1);
        Member leader = cluster.leader();
        assertThat(cluster.done(leader, change("l4", true))).isEqualTo(CHANGED);
        cluster.run(100);
        assertThat(configuration(leader).voters()).containsExactly(leader.id);
        assertStillServes(cluster, leader);
        cluster.join(4);
        cluster.run(20);
        assertThat(configuration(leader)).isEqualTo(Configuration.of(1, 4));
        assertThat(leader.node.addresses().get(NodeId.of(4))).isEqualTo(new Contact("member-4", 0));
    }

    @Test
    void promotion_does_not_add_a_learner_again_that_was_removed_during_the_roll_call() throws IOException {
        Cluster cluster = Cluster.of(3);
        Member leader = cluster.leader();
        assertThat(cluster.done(leader, change("l4", false))).isEqualTo(CHANGED);
        cluster.join(4);
        cluster.run(5);

        List<KvReply> promotion = cluster.ask(leader, new Promote(NodeId.of(4)));
        assertThat(answer(cluster, leader, "r4")).isEqualTo(CHANGED);
        assertThat(promotion).singleElement().isInstanceOf(KvReply.Refused.class);
        assertThat(configuration(leader)).isEqualTo(Configuration.of(1, 2, 3));
    }

    @Test
    void permanent_learner_is_not_promoted() throws IOException {
        Cluster cluster = Cluster.of(1);
        Member leader = cluster.leader();
        assertThat(cluster.done(leader, change("l4", false))).isEqualTo(CHANGED);
        cluster.join(4);
        cluster.run(100);
        assertThat(configuration(leader).learners()).containsExactly(NodeId.of(4));
    }

    private static Result missing(long... nodes) {
        return new Result.NoMajority(Configuration.of(nodes).voters());
    }

    /** Requests a change and runs until the leader must have decided on it. */
    private static Result answer(Cluster cluster, Member leader, String changes) {
        List<KvReply> replies = cluster.ask(leader, change(changes, false));
        cluster.run(15);
        return Replies.result(replies);
    }

    private static void assertStillServes(Cluster cluster, Member leader) {
        assertThat(cluster.done(leader, new Command.OpenSession())).isInstanceOf(Result.SessionOpened.class);
    }

    private static ChangeMembers change(String changes, boolean toVote) {
        return new ChangeMembers(
                Transition.AUTO,
                Single.parseAll(changes),
                AddressBook.of(NodeId.of(4), new Contact("member-4", 0, toVote)));
    }

    private static Configuration configuration(Member member) {
        return member.node.status().configuration();
    }
}
