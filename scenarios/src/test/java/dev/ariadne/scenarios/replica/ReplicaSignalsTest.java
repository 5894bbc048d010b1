package dev.ariadne.scenarios.replica;

import static java.time.Duration.ofMillis;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.common.util.concurrent.Uninterruptibles;
import dev.ariadne.raft.core.ReadOption;
import dev.ariadne.raft.node.RaftNodeConfig;
import dev.ariadne.raft.replica.Member;
import dev.ariadne.raft.replica.Replica;
import dev.ariadne.raft.replica.ReplicaException.Reason;
import dev.ariadne.sim.harness.Sim;
import dev.ariadne.sim.junit.SimTest;
import java.util.List;
import java.util.OptionalInt;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;

/** Checks that a degraded replica does not look healthy, either to its operator or to its leader. */
@Tag("live")
@Tag("rotated")
class ReplicaSignalsTest {
    @SimTest(seeds = 1)
    void leader_is_not_ready_while_its_followers_cannot_write(Sim sim) {
        List<ReplicaMachine> nodes = ReplicaMachine.cluster(sim, 3);
        ReplicaMachine leader = nodes.get(0);
        nodes.subList(1, 3).forEach(follower -> follower.stallDisk(ofSeconds(10)));
        var unused = leader.call(node -> node.submit(Tally.ONE));
        sim.runFor(ofSeconds(8));

        leader.rejects(Reason.BUSY, Replica::ready);
        assertThat(leader.<String>call(Replica::metrics)).contains("\nariadne_raft_commit_stalled 1");
        assertThat(leader.log.text()).contains("this leader cannot commit");
        sim.runFor(ofSeconds(3));
        leader.get(Replica::ready);
    }

    @SimTest(seeds = 1)
    void leader_with_another_digest_fails_and_does_not_restart(Sim sim) {
        List<ReplicaMachine> nodes = Stream.of(1, 2, 3)
                .map(id -> new ReplicaMachine(sim, id).start(3, builder -> builder.digest(Tally::count)))
                .toList();
        nodes.forEach(ReplicaMachine::count);
        ReplicaMachine leader = nodes.get(nodes.get(0).leader() - 1);
        leader.get(node -> node.read(state -> state.apply(Tally.ONE))); // the mistake: a query changes the state
        leader.add();

        assertThatThrownBy(() -> leader.get(Replica::stopped)).hasMessageContaining("differs from the majority");
        ReplicaMachine follower = nodes.get(leader.id % 3);
        assertThat(follower.status().differingMembers()).containsExactly(leader.id);
        assertThat(follower.count()).isOne();
        assertThatThrownBy(() -> leader.start(3, builder -> builder)).hasMessageContaining("must not be used");
    }

    @SimTest(seeds = 1)
    void held_format_rejects_execute_until_it_is_released(Sim sim) {
        ReplicaMachine sole = new ReplicaMachine(sim, 1).start(1, Replica.Builder::holdFormat);
        sole.add();
        sim.runFor(ofSeconds(1));
        assertThat(sole.rejects(Reason.UPGRADE_REQUIRED, node -> node.execute(Tally.ONE)))
                .hasMessageContaining("this node holds format 0");
        assertThat(sole.status().format()).isZero();

        for (int restart = 0; restart < 2; restart++) {
            sole.close();
            sole.start(1, builder -> builder).get(node -> node.execute(Tally.ONE));
        }
        assertThat(sole.status().format()).isEqualTo(2);
        assertThat(sole.log.text()).containsOnlyOnce("format raised").contains("execute was called");
    }

    @SimTest(seeds = 1)
    void isolated_learner_reports_that_it_has_no_leader(Sim sim) {
        ReplicaMachine leader = ReplicaMachine.cluster(sim, 1).get(0);
        ReplicaMachine learner = addLearner(sim, leader);
        leader.machine.disconnect(learner.machine);
        sim.runFor(ofSeconds(7));

        assertThat(learner.status().leader()).isEmpty();
        assertThat(learner.<OptionalInt>call(Replica::leader)).isEmpty();
        assertThat(learner.<String>call(Replica::metrics)).contains("\nariadne_raft_leader 0");
        assertThat(learner.log.text()).contains("no leader");
    }

    @SimTest(seeds = 1)
    void learner_is_promoted_only_after_its_disk_has_free_space(Sim sim) {
        ReplicaMachine leader = ReplicaMachine.cluster(sim, 1).get(0);
        ReplicaMachine learner = addLearner(sim, leader);
        for (int i = 0; i < 8; i++) {
            leader.add(); // the log then has preallocated space, so the learner keeps up
        }
        learner.fillDisk(ofSeconds(5));
        sim.runFor(ofSeconds(1));
        leader.get(node -> node.addVoter(2, "n2:7000"));
        sim.runFor(ofSeconds(3));

        assertThat(leader.members()).filteredOn(Member::voter).hasSize(1);
        assertThat(leader.log.text()).contains("promotion of a learner abandoned");
        sim.runFor(ofSeconds(5));
        assertThat(leader.members()).filteredOn(Member::voter).hasSize(2);
    }

    @SimTest(seeds = 1)
    void idle_node_reports_a_full_disk_and_a_blocked_loop(Sim sim) {
        ReplicaMachine follower = ReplicaMachine.cluster(sim, 3).get(1);
        follower.fillDisk(ofSeconds(2));
        sim.runFor(ofSeconds(1));
        follower.rejects(Reason.DISK_UNAVAILABLE, Replica::ready);
        assertThat(follower.status().diskFull()).isTrue();
        sim.runFor(ofSeconds(2));
        follower.get(Replica::ready);
        assertThat(follower.<String>call(Replica::metrics)).contains("\nariadne_up 1", "\nariadne_raft_caught_up 1");

        var slowQuery = follower.call(node -> node.read(tally -> {
            Uninterruptibles.sleepUninterruptibly(ofSeconds(2));
            return 0;
        }));
        sim.runFor(ofMillis(1_500));
        assertThat(follower.<String>call(Replica::metrics)).contains("\nariadne_up 0", "\nariadne_raft_caught_up 0");
        follower.await(slowQuery);
    }

    @SimTest(seeds = 1)
    void removal_does_not_make_the_quorum_depend_on_an_idle_full_disk(Sim sim) {
        List<ReplicaMachine> nodes = ReplicaMachine.cluster(sim, 3);
        ReplicaMachine leader = nodes.get(0);
        int healthy = nodes.get(2).id;
        for (ReplicaMachine full : nodes.subList(0, 2)) {
            full.fillDisk(ofSeconds(3));
            sim.runFor(ofSeconds(1));
            leader.rejects(Reason.INVALID, node -> node.removeMember(healthy));
            sim.runFor(ofSeconds(3));
        }

        leader.get(node -> node.removeMember(healthy));
        leader.add();
    }

    @SimTest(seeds = 1)
    void node_without_check_quorum_warns(Sim sim) {
        RaftNodeConfig usual = RaftNodeConfig.DEFAULT;
        RaftNodeConfig unchecked = new RaftNodeConfig(
                usual.tickNanos(),
                10,
                1,
                true,
                /* checkQuorum= */ false,
                ReadOption.SAFE,
                0,
                false,
                usual.limits(),
                100,
                1 << 20,
                0,
                usual.chunkBytes(),
                usual.wal());
        ReplicaMachine node = new ReplicaMachine(sim, 1).start(1, builder -> builder.config(unchecked));
        node.add();

        assertThat(node.log.text()).contains("WARNING", "checkQuorum is off");
    }

    private static ReplicaMachine addLearner(Sim sim, ReplicaMachine leader) {
        ReplicaMachine learner = new ReplicaMachine(sim, 2);
        leader.get(node -> node.addLearner(2, "n2:7000"));
        learner.start(2, Replica.Builder::join).get(Replica::ready);
        return learner;
    }
}
