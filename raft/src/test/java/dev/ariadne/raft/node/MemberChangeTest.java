package dev.ariadne.raft.node;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ariadne.raft.membership.ConfChange.Kind;
import dev.ariadne.raft.membership.Contact;
import dev.ariadne.raft.membership.NodeId;
import dev.ariadne.raft.node.MemberChange.Add;
import dev.ariadne.raft.node.MemberChange.Move;
import dev.ariadne.raft.node.MemberChange.Problem;
import dev.ariadne.raft.node.MemberChange.Remove;
import dev.ariadne.raft.node.NodeCluster.Replica;
import dev.ariadne.raft.node.VoterChanges.Change;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import org.junit.jupiter.api.Test;

class MemberChangeTest implements VoterChanges.Owner<Change> {
    private static final NodeId TWO = NodeId.of(2);
    private static final NodeId THREE = NodeId.of(3);
    private static final NodeId NINE = NodeId.of(9);

    private final NodeCluster cluster = new NodeCluster(3);
    private final Replica leader = cluster.replica(1);
    private final VoterChanges<Change> changes = new VoterChanges<>(leader.node, this, 5);
    private final List<String> outcomes = new ArrayList<>();

    MemberChangeTest() throws IOException {
        cluster.elect(1);
    }

    @Test
    void with_a_dead_voter_only_that_voter_may_move() {
        cluster.isolate(3);
        request(new Move(TWO, "typo"));
        request(new Move(THREE, "new"));
        tick(8);
        assertThat(outcomes).containsExactly("missing [2, 3]", "proposed");
        Change forced = new Move(TWO, "new").toChange(leader.node.addresses()).force();
        assertThat(changes.needsRollCall(forced)).isFalse();
    }

    @Test
    void response_from_before_a_move_does_not_count_for_the_next_change() {
        request(new Move(TWO, "typo"));
        request(new Move(THREE, "another typo"));
        tick(1);
        cluster.isolate(2);
        tick(12);
        assertThat(outcomes).containsExactly("proposed", "missing [2, 3]");
    }

    @Test
    void change_after_a_move_of_the_leader_waits_for_slow_followers() {
        request(new Move(leader.id, "typo"));
        request(new Move(THREE, "another typo"));
        tick(8);
        assertThat(outcomes).containsExactly("proposed");
    }

    @Test
    void voter_that_responds_but_cannot_write_does_not_count() {
        cluster.replica(3).disk.withRoomFor(0);
        leader.propose("x");
        tick(11);
        request(new Remove(TWO, OptionalLong.empty()));
        tick(8);
        assertThat(outcomes).containsExactly("missing [3]");
    }

    @Test
    void reported_full_disk_blocks_a_change_only_if_the_quorum_does_not_need_it_yet() {
        changes.reportUnwritable(leader.now, cluster.replica(3).node.identity());
        request(new Remove(TWO, OptionalLong.empty()));
        tick(8);
        cluster.isolate(2);
        changes.reportUnwritable(leader.now, cluster.replica(3).node.identity());
        request(new Remove(TWO, OptionalLong.empty()));
        tick(8);

        assertThat(outcomes).containsExactly("missing [3]", "proposed");
    }

    @Test
    void quorum_that_needs_a_full_disk_keeps_its_healthy_voter() {
        changes.reportUnwritable(leader.now, cluster.replica(2).node.identity());
        changes.reportUnwritable(leader.now, cluster.replica(3).node.identity());
        request(new Remove(leader.id, OptionalLong.empty()));
        tick(8);

        assertThat(outcomes).containsExactly("missing [2, 3]");
    }

    @Test
    void request_that_does_not_fit_the_members_is_rejected() {
        assertThat(problem(new Add(TWO, new Contact("new", 0, true)))).contains(Problem.ALREADY_A_MEMBER);
        assertThat(problem(new Add(TWO, new Contact("room-2", 0, true)))).isEmpty();
        assertThat(problem(new Add(NINE, new Contact("room-2", 0)))).contains(Problem.ADDRESS_IN_USE);
        assertThat(problem(new Move(THREE, "room-2"))).contains(Problem.ADDRESS_IN_USE);
        assertThat(problem(new Move(NINE, "new"))).contains(Problem.NOT_A_MEMBER);
        assertThat(problem(new Remove(NINE, OptionalLong.empty()))).contains(Problem.NOT_A_MEMBER);
        assertThat(problem(new Remove(TWO, OptionalLong.of(5)))).contains(Problem.OTHER_INCARNATION);
        assertThat(problem(new Remove(TWO, OptionalLong.of(0)))).isEmpty();
    }

    @Test
    void conditional_move_is_rejected_after_another_move_or_a_replacement() {
        assertThat(problem(new Move(TWO, "new", new Contact("room-2", 0)))).isEmpty();
        assertThat(problem(new Move(TWO, "room-2", new Contact("old", 0))))
                .as("a retry")
                .isEmpty();
        assertThat(problem(new Move(TWO, "new", new Contact("old", 0)))).contains(Problem.OTHER_INCARNATION);
        assertThat(problem(new Move(TWO, "new", new Contact("room-2", 5)))).contains(Problem.OTHER_INCARNATION);
    }

    @Test
    void learner_that_lags_by_few_entries_for_a_long_time_does_not_count() {
        propose(leader.now, Change.of(Kind.ADD_LEARNER, THREE, null));
        tick(2);
        cluster.replica(3).disk.withRoomFor(0);
        leader.propose("x");
        tick(11);
        cluster.isolate(2);
        Change promotion = changes.promotion(THREE);
        changes.add(leader.now, promotion, promotion);
        tick(6);

        assertThat(outcomes).containsExactly("proposed", "missing [2, 3]");
    }

    private Optional<Problem> problem(MemberChange request) {
        return Optional.ofNullable(request.objection(leader.configuration(), leader.node.addresses()))
                .map(MemberChange.Objection::problem);
    }

    private void request(MemberChange request) {
        Change change = request.toChange(leader.node.addresses());
        assertThat(changes.needsRollCall(change)).isTrue();
        changes.add(leader.now, change, change);
    }

    private void tick(int ticks) {
        for (int i = 0; i < ticks; i++) {
            cluster.tick(1);
            changes.tick(leader.now);
            changes.look(leader.now);
        }
    }

    @Override
    public long promotionIndex() {
        return 0;
    }

    @Override
    public void propose(long now, Change change) {
        leader.node.propose(now, change.transition(), change.changes(), change.contacts());
        outcomes.add("proposed");
    }

    @Override
    public void rejectWithoutMajority(Change change, List<NodeId> missing) {
        outcomes.add("missing " + missing);
    }

    @Override
    public void rejectAsFollower(Change change) {
        outcomes.add("follower");
    }
}
