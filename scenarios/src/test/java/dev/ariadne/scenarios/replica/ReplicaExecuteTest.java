package dev.ariadne.scenarios.replica;

import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;

import dev.ariadne.raft.log.Bytes;
import dev.ariadne.raft.replica.Backups;
import dev.ariadne.raft.replica.Replica;
import dev.ariadne.raft.replica.ReplicaException.Reason;
import dev.ariadne.raft.replica.RequestId;
import dev.ariadne.sim.harness.Sim;
import dev.ariadne.sim.junit.SimTest;
import java.nio.file.Path;
import java.util.HexFormat;
import java.util.List;
import org.junit.jupiter.api.Tag;

/** Checks that a command can be sent to any node, and is applied once however often it is retried. */
class ReplicaExecuteTest {
    @SimTest(seeds = 1)
    void command_survives_an_election_and_a_retry_on_another_node_returns_its_result(Sim sim) {
        List<ReplicaMachine> nodes = ReplicaMachine.cluster(sim, 3);
        ReplicaMachine leader = nodes.get(0);
        ReplicaMachine follower = nodes.get(1);
        RequestId id = follower.call(node -> RequestId.of("client", 1));
        assertThat(follower.execute(id)).isOne();
        assertThat(leader.execute(id)).isOne();

        nodes.subList(1, 3).forEach(other -> leader.machine.disconnect(other.machine));
        var forwarded = follower.call(node -> node.execute(Tally.ONE));
        assertThat(follower.await(forwarded)).isEqualTo(2);
        RequestId next = follower.call(node -> RequestId.of("client", 2));
        assertThat(nodes.get(2).execute(next)).isEqualTo(3);
        for (int i = 0; i < 10; i++) {
            follower.get(node -> node.execute(Tally.ONE));
        }

        var retry = leader.call(node -> node.execute(next, Tally.ONE));
        nodes.subList(1, 3).forEach(other -> leader.machine.reconnect(other.machine));
        assertThat(leader.await(retry)).isEqualTo(3);
        assertThat(leader.log.text()).contains("snapshot installed");
        assertThat(leader.count()).isEqualTo(13);
    }

    @SimTest(seeds = 1)
    void sessions_survive_restarts_and_restores_and_stale_ids_are_rejected(Sim sim) {
        ReplicaMachine only = new ReplicaMachine(sim, 1).start(1, builder -> builder);
        Bytes lookalike = Bytes.wrap(HexFormat.of().parseHex("ff415249454e5601ff"));
        only.count();
        assertThat(only.<Integer>get(node -> node.submit(lookalike))).isOne();
        RequestId id = only.call(node -> RequestId.of("first", 5));
        assertThat(only.execute(id)).isEqualTo(2);
        assertThat(only.<Integer>get(node -> node.submit(lookalike))).isEqualTo(3);
        only.close();
        assertThat(only.start(1, builder -> builder).execute(id)).isEqualTo(2);

        only.get(node -> node.backup(Path.of("/backup")));
        only.close();
        only.replaceDisk();
        only.call(none -> {
            Backups.restore(Path.of("/backup"), only.directory(), 1, ReplicaMachine.addresses(1));
            return null;
        });
        assertThat(only.start(1, builder -> builder.maxSessions(1)).execute(id)).isEqualTo(2);

        only.rejects(Reason.INVALID, node -> node.execute(id, Bytes.utf8("another command")));
        only.rejects(Reason.INVALID, node -> node.execute(new RequestId("fast", 1, Long.MAX_VALUE), Tally.ONE));
        only.fails(Reason.EXPIRED, true, only.call(node -> node.execute(RequestId.of("first", 4), Tally.ONE)));
        RequestId unkept = only.call(node -> RequestId.of("second", 1));
        assertThat(only.<Integer>get(node -> node.execute(unkept, Tally.UNKEPT)))
                .isEqualTo(-4);
        only.fails(Reason.RESULT_UNAVAILABLE, true, only.call(node -> node.execute(unkept, Tally.UNKEPT)));
        assertThat(only.execute(id))
                .as("a recent session is kept above the limit")
                .isEqualTo(2);
        sim.runFor(ofSeconds(62));
        only.fails(Reason.EXPIRED, true, only.call(node -> node.execute(id, Tally.ONE)));
        assertThat(only.count()).isEqualTo(4);
    }

    @Tag("live")
    @SimTest(seeds = 1)
    void format_is_raised_only_after_every_member_has_been_upgraded(Sim sim) {
        ReplicaMachine old = new ReplicaMachine(sim, 2).start(2, builder -> builder.listen("0.0.0.0:7001"));
        OldVersionProxy proxy = old.call(none -> new OldVersionProxy(7000, 7001));
        ReplicaMachine upgraded = new ReplicaMachine(sim, 1).start(2, builder -> builder);
        upgraded.count();
        assertThat(upgraded.rejects(Reason.UPGRADE_REQUIRED, node -> node.execute(Tally.ONE)))
                .hasMessageContaining("node 2 runs a version without execute");
        proxy.upgraded = true;
        assertThat(upgraded.<Integer>get(node -> node.execute(Tally.ONE))).isOne();
    }

    @Tag("live")
    @SimTest(seeds = 1)
    void first_command_of_a_new_cluster_needs_only_a_majority(Sim sim) {
        List<ReplicaMachine> nodes = ReplicaMachine.cluster(sim, 3);
        ReplicaMachine restarted = nodes.get(1);
        nodes.get(2).close();
        restarted.close();
        restarted.start(3, builder -> builder);
        assertThat(restarted.<Integer>get(node -> node.execute(Tally.ONE))).isOne();
    }

    @Tag("live")
    @SimTest(seeds = 1)
    void first_command_does_not_wait_for_a_member_that_has_never_started(Sim sim) {
        ReplicaMachine first = new ReplicaMachine(sim, 1).start(3, builder -> builder);
        new ReplicaMachine(sim, 2).start(3, builder -> builder);
        first.count();
        assertThat(first.<Integer>get(node -> node.execute(Tally.ONE))).isOne();
        first.get(Replica::snapshot);
        ReplicaMachine late = new ReplicaMachine(sim, 3).start(3, builder -> builder);
        sim.runFor(ofSeconds(1));
        assertThat(late.<Integer>get(node -> node.execute(Tally.ONE))).isEqualTo(2);
    }
}
