package dev.ariadne.scenarios.replica;

import static java.time.Duration.ofMillis;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import dev.ariadne.raft.core.Role;
import dev.ariadne.raft.replica.Backups;
import dev.ariadne.raft.replica.LeaderChange;
import dev.ariadne.raft.replica.Replica;
import dev.ariadne.raft.replica.ReplicaException.Reason;
import dev.ariadne.raft.replica.ReplicaStatus;
import dev.ariadne.sim.harness.Sim;
import dev.ariadne.sim.junit.SimTest;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.OptionalInt;

/** Checks the methods with which an operator observes, moves, backs up and recovers a cluster. */
class ReplicaOperationsTest {
    @SimTest(seeds = 1)
    void stale_read_needs_no_quorum_and_omits_uncommitted_commands(Sim sim) {
        List<ReplicaMachine> nodes = ReplicaMachine.cluster(sim, 3);
        ReplicaMachine old = nodes.get(0);
        old.add();
        old.machine.disconnect(nodes.get(1).machine);
        old.machine.disconnect(nodes.get(2).machine);
        var unused = old.call(node -> node.submit(Tally.ONE));
        sim.runFor(ofSeconds(4));
        nodes.get(1).get(node -> node.execute(Tally.ONE));

        old.rejects(Reason.TIMEOUT, node -> node.read(Tally::count));
        assertThat(old.<Integer>get(node -> node.readStale(Tally::count))).isEqualTo(1);
        old.rejects(
                Reason.QUERY_FAILED,
                node -> node.readStale(tally -> List.of().iterator().next()));
        old.close();
        old.rejects(Reason.STOPPED, node -> node.readStale(Tally::count));
    }

    @SimTest(seeds = 1)
    void replica_without_a_chosen_wire_listens_only_on_loopback(Sim sim) {
        ReplicaMachine only = new ReplicaMachine(sim, 1);
        for (String address : List.of("n1:7000", "0.0.0.0:7000")) {
            Throwable thrown = only.call(none ->
                    catchThrowable(() -> Replica.builder(new Tally(), only.directory(), 1, List.of("localhost:7000"))
                            .listen(address)
                            .start()));
            assertThat(thrown).isInstanceOf(IOException.class).hasMessageContainingAll(address, "wire(Wire.PLAIN)");
        }
        assertThat(only.<Boolean>call(none -> Files.exists(only.directory()))).isFalse();
    }

    @SimTest(seeds = 1)
    void transfer_fails_if_another_node_than_its_target_is_elected(Sim sim) {
        List<ReplicaMachine> nodes = ReplicaMachine.cluster(sim, 3);
        ReplicaMachine leader = nodes.get(0);
        ReplicaMachine winner = nodes.get(1);
        ReplicaMachine lagging = nodes.get(2);
        leader.machine.disconnect(lagging.machine);
        leader.add();
        leader.machine.disconnect(winner.machine);
        sim.runFor(ofMillis(900)); // the leader steps down before the transfer times out
        var transfer = leader.call(node -> node.transferLeadership(lagging.id));
        sim.runFor(ofMillis(1_500));
        leader.machine.reconnect(winner.machine);

        assertThat(leader.fails(Reason.TRANSFER_FAILED, false, transfer))
                .hasMessageContaining("node " + winner.id + " won the election");
    }

    @SimTest(seeds = 1)
    void status_shows_the_lag_and_a_transfer_reports_its_outcome(Sim sim) {
        List<ReplicaMachine> nodes = ReplicaMachine.cluster(sim, 3);
        ReplicaMachine leader = nodes.get(0);
        ReplicaMachine healthy = nodes.get(1);
        ReplicaMachine isolated = nodes.get(2);
        leader.machine.disconnect(isolated.machine);
        leader.add();
        leader.add();
        healthy.rejects(Reason.NOT_LEADER, Replica::transferLeadership);
        leader.rejects(Reason.INVALID, node -> node.transferLeadership(4));
        var hopeless = leader.call(node -> node.transferLeadership(isolated.id));
        leader.rejects(Reason.BUSY, Replica::transferLeadership);
        leader.fails(Reason.TRANSFER_FAILED, true, hopeless);

        ReplicaStatus status = leader.status();
        assertThat(status.role()).isEqualTo(Role.LEADER);
        assertThat(status.appliedIndex()).isEqualTo(healthy.get(node -> node.read(Tally::lastIndex)));
        assertThat(status.followers()).hasSize(2).allSatisfy(follower -> {
            boolean isIsolated = follower.id() == isolated.id;
            assertThat(follower.lag()).isEqualTo(isIsolated ? 2 : 0);
            assertThat(follower.silence().compareTo(ofMillis(500)) > 0).isEqualTo(isIsolated);
        });
        assertThat(healthy.status().leaderAddress()).hasValue("n" + leader.id + ":7000");

        assertThat(leader.<Integer>get(Replica::transferLeadership)).isEqualTo(healthy.id);
        assertThat(healthy.add()).isEqualTo(3);
        long term = status.term();
        assertThat(leader.leaderChanges)
                .containsSubsequence(
                        new LeaderChange(term, OptionalInt.of(leader.id), true),
                        new LeaderChange(term + 1, OptionalInt.of(healthy.id), false));
        assertThat(healthy.leaderChanges)
                .last()
                .isEqualTo(new LeaderChange(term + 1, OptionalInt.of(healthy.id), true));
    }

    @SimTest(seeds = 1)
    void survivor_of_a_lost_majority_becomes_a_new_cluster(Sim sim) {
        ReplicaMachine survivor = new ReplicaMachine(sim, 1).start(2, builder -> builder);
        ReplicaMachine lost = new ReplicaMachine(sim, 2).start(2, builder -> builder);
        survivor.count();
        sim.runFor(ofSeconds(2)); // the members commit their incarnations
        (survivor.leader() == 1 ? survivor : lost).get(node -> node.transferLeadership(1));
        survivor.add();
        long backedUp = survivor.get(node -> node.backup(Path.of("/first")));
        assertThat(catchThrowable(() -> survivor.get(node -> node.backup(Path.of("/first")))))
                .hasMessageContaining("/first already exists");
        survivor.rejects(
                Reason.INVALID, node -> node.backup(survivor.directory().resolve("backup")));
        survivor.add();

        survivor.machine.disconnect(lost.machine);
        survivor.fails(Reason.LEADERSHIP_LOST, true, survivor.call(node -> node.submit(Tally.ONE)));
        long snapshot = survivor.get(Replica::snapshot);
        assertThat(snapshot).isGreaterThan(backedUp).isEqualTo(survivor.status().snapshotIndex());
        assertThat(catchThrowable(() -> salvage(survivor))).hasMessageContaining("stop the node first");
        survivor.close();
        assertThat(salvage(survivor)).as("the uncommitted entry is included").isEqualTo(snapshot + 1);

        assertThat(catchThrowable(() -> restore(survivor, "/second"))).hasMessageContaining("is not empty");
        survivor.replaceDisk();
        assertThat(restore(survivor, "/second").add()).isEqualTo(4);
        assertThat(survivor.<Long>get(node -> node.read(Tally::lastIndex))).isGreaterThan(1L << 40);
        survivor.close();
        assertThat(survivor.status().leader()).isEmpty();
        assertThat(survivor.leaderChanges)
                .last()
                .matches(change -> change.leader().isEmpty());

        survivor.replaceDisk();
        survivor.call(none -> Files.write(Path.of("/torn"), List.of("not a backup")));
        assertThat(catchThrowable(() -> restore(survivor, "/torn"))).hasMessageContaining("is damaged");
        assertThat(restore(survivor, "/first").count()).isOne();
    }

    private static long salvage(ReplicaMachine node) {
        return node.call(none -> Backups.fromDirectory(new Tally(), node.directory(), Path.of("/second")))
                .index();
    }

    private static ReplicaMachine restore(ReplicaMachine node, String backup) {
        node.call(none -> {
            Backups.restore(Path.of(backup), node.directory(), 1, ReplicaMachine.addresses(1));
            return null;
        });
        return node.start(1, builder -> builder);
    }
}
