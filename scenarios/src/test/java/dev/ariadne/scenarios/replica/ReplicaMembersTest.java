package dev.ariadne.scenarios.replica;

import static java.time.Duration.ofMillis;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import dev.ariadne.raft.replica.Member;
import dev.ariadne.raft.replica.Replica;
import dev.ariadne.raft.replica.ReplicaException.Reason;
import dev.ariadne.sim.harness.Sim;
import dev.ariadne.sim.junit.SimTest;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Tag;

@Tag("live")
class ReplicaMembersTest {
    @SimTest(seeds = 1)
    void new_node_joins_and_replaces_the_leader(Sim sim) {
        ReplicaMachine first = ReplicaMachine.cluster(sim, 1).get(0);
        ReplicaMachine second = new ReplicaMachine(sim, 2);
        assertThat(catchThrowable(() -> second.start(2, builder -> builder)))
                .hasMessageContaining("use Builder.join()");
        assertThat(catchThrowable(() -> second.start(2, Replica.Builder::join)))
                .hasMessageContaining("call addVoter(2, \"n2:7000\")");

        first.get(node -> node.addVoter(2, "n2:7000"));
        sim.runFor(ofSeconds(3));
        assertThat(first.add())
                .as("an absent member does not count towards the quorum")
                .isOne();
        assertThat(second.start(2, Replica.Builder::join).count()).isOne();
        sim.runFor(ofSeconds(3));

        first.get(node -> node.removeMember(1));
        first.get(Replica::stopped);
        assertThat(first.rejects(Reason.STOPPED, node -> node.submit(Tally.ONE)))
                .hasMessageContaining("was removed");
        assertThat(second.members()).containsExactly(new Member(2, "n2:7000", true));
        assertThat(second.add()).isEqualTo(2);
    }

    @SimTest(seeds = 1)
    void node_that_lost_its_disk_must_be_removed_and_added_again(Sim sim) {
        List<ReplicaMachine> nodes = ReplicaMachine.cluster(sim, 3);
        ReplicaMachine leader = nodes.get(0);
        ReplicaMachine follower = nodes.get(1);
        leader.add();
        follower.close();
        follower.replaceDisk();
        assertThat(catchThrowable(() -> follower.start(3, builder -> builder)))
                .hasMessageContaining("Call removeMember(" + follower.id + ")");
        assertThat(leader.rejects(Reason.INVALID, node -> node.removeMember(nodes.get(2).id)))
                .hasMessageContaining("voters [" + follower.id + "]");

        String address = "n" + follower.id + ":7000";
        long lost = leader.get(node -> node.incarnation(follower.id));
        leader.rejects(Reason.INVALID, node -> node.removeMember(77));
        leader.get(node -> CompletableFuture.allOf(
                node.removeMember(follower.id, lost),
                node.removeMember(follower.id),
                node.addLearner(follower.id, address)));
        leader.rejects(Reason.INVALID, node -> node.removeMember(follower.id, lost));
        assertThat(follower.start(3, Replica.Builder::join).count()).isOne();
        sim.runFor(ofSeconds(3));
        assertThat(follower.members()).contains(new Member(follower.id, address, false));
        leader.get(node -> node.addVoter(follower.id, address));
        sim.runFor(ofSeconds(3));
        assertThat(follower.members()).hasSize(3).allMatch(Member::voter);
    }

    @SimTest(seeds = 1)
    void member_moves_only_if_the_majority_remains_or_the_move_is_forced(Sim sim) {
        List<ReplicaMachine> nodes = ReplicaMachine.cluster(sim, 3);
        ReplicaMachine leader = nodes.get(0);
        ReplicaMachine needed = nodes.get(1);
        ReplicaMachine moved = nodes.get(2);
        String address = "n" + moved.id + ":7001";
        moved.close();
        assertThat(moved.<String>call(Replica::metrics)).contains("ariadne_up 0.0");

        leader.rejects(Reason.INVALID, node -> node.moveMember(needed.id, address));
        leader.get(node -> node.moveMember(moved.id, address));
        leader.add();
        moved.start(3, builder -> builder.listen(address)).get(Replica::ready);
        assertThat(moved.status().appliedIndex()).isEqualTo(leader.status().appliedIndex());
        assertThat(moved.log.text()).contains("use Wire.tls");

        moved.close();
        leader.get(node -> node.forceMoveMember(needed.id, "n" + needed.id + ":7001"));
        needed.close();
        assertThat(needed.start(3, builder -> builder.listen("n" + needed.id + ":7001"))
                        .count())
                .isOne();
    }

    @SimTest(seeds = 1)
    void hung_disk_does_not_block_the_loop_when_a_member_is_removed(Sim sim) {
        List<ReplicaMachine> nodes = ReplicaMachine.cluster(sim, 3);
        ReplicaMachine leader = nodes.get(0);
        ReplicaMachine follower = nodes.get(1);
        // The leader stores the removal while it cannot commit, and applies the removal after its disk has hung.
        follower.stallDisk(ofMillis(500));
        nodes.get(2).stallDisk(ofMillis(500));
        var removal = leader.call(node -> node.removeMember(follower.id));
        sim.runFor(ofMillis(300));
        leader.stallDisk(ofSeconds(100));
        leader.await(removal);
        assertThat(leader.members()).hasSize(2);
        follower.get(Replica::stopped);
    }
}
