package dev.ariadne.scenarios.replica;

import static java.time.Duration.ofMillis;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.ariadne.raft.replica.Replica;
import dev.ariadne.raft.replica.ReplicaException;
import dev.ariadne.raft.replica.ReplicaException.Reason;
import dev.ariadne.sim.harness.Sim;
import dev.ariadne.sim.junit.SimTest;
import java.nio.file.Files;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;

/** Checks which replicas stop or report ready when their digests differ. */
@Tag("live")
@Tag("rotated")
class ReplicaDigestTest {
    /** The settings of a node, which differ in their digest function. */
    private enum Digest implements UnaryOperator<Replica.Builder<Tally, Integer>> {
        NONE,
        USUAL,
        CHANGED;

        @Override
        public Replica.Builder<Tally, Integer> apply(Replica.Builder<Tally, Integer> builder) {
            long factor = this == CHANGED ? 31 : 1;
            Replica.Builder<Tally, Integer> plain = builder.snapshotEvery(10);
            return this == NONE ? plain : plain.digest(tally -> factor * tally.count());
        }
    }

    /** A time in which the nodes compare their digests more than once. */
    private static final Duration COMPARISONS = ofSeconds(5);

    @SimTest(seeds = 1)
    void copy_of_a_wrong_state_does_not_outvote_the_right_node_even_after_restarts(Sim sim) {
        List<ReplicaMachine> nodes = cluster(sim, 3, Digest.USUAL);
        ReplicaMachine wrong = nodes.get(0);
        ReplicaMachine right = nodes.get(1);
        ReplicaMachine copy = nodes.get(2);
        copy.close();
        corrupt(wrong);
        write(wrong, 30);
        copy.start(3, Digest.USUAL).get(Replica::ready);
        assertOnlyReports(sim, right, wrong, copy);

        wrong.get(node -> node.transferLeadership(copy.id));
        write(copy, 30);
        for (ReplicaMachine node : List.of(right, copy, wrong, right)) {
            node.close();
            node.start(3, Digest.USUAL);
            assertOnlyReports(sim, right, wrong, copy);
        }
        assertThat(right.count()).isEqualTo(copy.count() - 1);
    }

    @SimTest(seeds = 1)
    void copies_do_not_make_a_majority_of_five(Sim sim) {
        List<ReplicaMachine> nodes = cluster(sim, 5, Digest.USUAL);
        List<ReplicaMachine> copies = nodes.subList(3, 5);
        copies.forEach(ReplicaMachine::close);
        corrupt(nodes.get(0));
        write(nodes.get(0), 30);
        copies.forEach(copy -> copy.start(5, Digest.USUAL));

        assertOnlyReports(sim, nodes.get(1), nodes.get(0), nodes.get(3), nodes.get(4));
    }

    @SimTest(seeds = 1)
    void new_member_with_the_snapshot_of_a_wrong_leader_has_no_vote(Sim sim) {
        List<ReplicaMachine> nodes = cluster(sim, 2, Digest.USUAL);
        ReplicaMachine wrong = nodes.get(0);
        corrupt(wrong);
        write(wrong, 30);
        wrong.get(node -> node.addVoter(3, "n3:7000"));
        ReplicaMachine copy = new ReplicaMachine(sim, 3)
                .start(3, builder -> Digest.USUAL.apply(builder).join());

        assertOnlyReports(sim, nodes.get(1), wrong, copy);
    }

    @SimTest(seeds = 1)
    void new_members_that_differ_from_a_restarted_majority_are_not_ready(Sim sim) {
        List<ReplicaMachine> nodes = cluster(sim, 3, Digest.USUAL);
        nodes.forEach(node -> restartPromptly(sim, node, Digest.USUAL));
        ReplicaMachine leader = nodes.stream()
                .filter(node -> node.leader() == node.id)
                .findAny()
                .orElseThrow();
        List<ReplicaMachine> added = new ArrayList<>();
        for (int id : List.of(4, 5)) {
            leader.get(node -> node.addLearner(id, "n" + id + ":7000"));
            ReplicaMachine learner = new ReplicaMachine(sim, id)
                    .start(id, builder -> Digest.CHANGED.apply(builder).join());
            learner.rejects(Reason.BUSY, Replica::ready);
            added.add(learner);
        }

        for (ReplicaMachine learner : added) {
            assertOnlyReports(sim, learner, nodes.toArray(ReplicaMachine[]::new));
            assertThat(learner.rejects(Reason.BUSY, Replica::ready)).hasMessageContaining("a majority of the voters");
        }
        nodes.forEach(node -> node.get(Replica::ready));
    }

    @SimTest(seeds = 1)
    void wrong_node_stops_after_all_nodes_have_restarted_from_snapshots(Sim sim) {
        List<ReplicaMachine> nodes = cluster(sim, 3, Digest.USUAL);
        nodes.forEach(ReplicaMachine::close);
        nodes.forEach(node -> node.start(3, Digest.USUAL));
        nodes.forEach(node -> node.get(Replica::ready));
        ReplicaMachine wrong = nodes.get(1);
        corrupt(wrong);
        write(wrong, 30);

        assertThatThrownBy(() -> wrong.get(Replica::stopped)).hasMessageContaining("differs from the majority");
    }

    @SimTest(seeds = 1)
    void changed_function_stops_the_first_node_before_it_is_ready_and_can_be_rolled_back(Sim sim) {
        List<ReplicaMachine> nodes = cluster(sim, 3, Digest.USUAL);
        nodes.forEach(node -> restartPromptly(sim, node, Digest.USUAL));
        ReplicaMachine first = nodes.get(0);
        first.close();
        first.start(3, Digest.CHANGED);

        assertThatThrownBy(() -> first.get(Replica::ready)).hasCauseInstanceOf(ReplicaException.class);
        assertThatThrownBy(() -> first.get(Replica::stopped)).hasMessageContaining("delete the file .diverged");
        first.call(node -> Files.deleteIfExists(first.directory().resolve(".diverged")));
        first.start(3, Digest.USUAL).get(Replica::ready);
    }

    @SimTest(seeds = 1)
    void changed_function_is_not_ready_even_without_a_majority_against_it(Sim sim) {
        List<ReplicaMachine> nodes = cluster(sim, 3, Digest.USUAL);
        nodes.get(1).close();
        ReplicaMachine first = nodes.get(2);
        first.close();
        first.start(3, Digest.CHANGED).count();

        assertThat(first.rejects(Reason.BUSY, Replica::ready)).hasMessageContaining("no member agrees");
        sim.runFor(COMPARISONS);
        first.rejects(Reason.BUSY, Replica::ready);
        assertThat(first.count()).isEqualTo(25);
    }

    @SimTest(seeds = 1)
    void rolling_restarts_add_and_remove_a_function(Sim sim) {
        List<ReplicaMachine> nodes = cluster(sim, 3, Digest.NONE);
        for (var settings : List.of(Digest.USUAL, Digest.NONE, Digest.CHANGED)) {
            nodes.forEach(node -> restartPromptly(sim, node, settings));
        }
    }

    @SimTest(seeds = 1)
    void unreachable_member_does_not_delay_readiness(Sim sim) {
        List<ReplicaMachine> nodes = cluster(sim, 3, Digest.USUAL);
        nodes.get(0).get(node -> node.transferLeadership(3));
        ReplicaMachine restarted =
                nodes.stream().filter(node -> node.id == 2).findAny().orElseThrow();
        nodes.stream().filter(node -> node.id == 1).forEach(node -> node.machine.disconnect(restarted.machine));

        restartPromptly(sim, restarted, Digest.USUAL);
    }

    @SimTest(seeds = 1)
    void function_that_throws_is_named_as_the_cause(Sim sim) {
        ReplicaMachine sole =
                new ReplicaMachine(sim, 1).start(1, builder -> builder.digest(tally -> 1 / (1 - tally.count())));
        var unused = sole.call(node -> node.submit(Tally.ONE));

        assertThatThrownBy(() -> sole.get(Replica::stopped))
                .hasMessageContaining("the digest function threw java.lang.ArithmeticException");
    }

    /** Starts a cluster whose nodes have snapshots. Returns its machines, beginning with the leader. */
    private static List<ReplicaMachine> cluster(
            Sim sim, int size, UnaryOperator<Replica.Builder<Tally, Integer>> settings) {
        List<ReplicaMachine> nodes = new ArrayList<>();
        for (int id = 1; id <= size; id++) {
            nodes.add(new ReplicaMachine(sim, id).start(size, settings));
        }
        nodes.forEach(ReplicaMachine::count);
        write(nodes.get(0), 25);
        sim.runFor(COMPARISONS);
        nodes.add(0, nodes.remove(nodes.get(0).leader() - 1));
        return nodes;
    }

    private static void write(ReplicaMachine via, int commands) {
        for (int i = 0; i < commands; i++) {
            via.get(node -> node.execute(Tally.ONE));
        }
    }

    private static void corrupt(ReplicaMachine machine) {
        machine.get(node -> node.read(state -> state.apply(Tally.ONE)));
    }

    private static void restartPromptly(
            Sim sim, ReplicaMachine machine, UnaryOperator<Replica.Builder<Tally, Integer>> settings) {
        machine.close();
        CompletableFuture<?> ready = machine.start(3, settings).call(Replica::ready);
        sim.await("readiness", ofMillis(1_500), ready::isDone);
        assertThat(ready).isCompleted();
    }

    private static void assertOnlyReports(Sim sim, ReplicaMachine reporter, ReplicaMachine... differing) {
        CompletableFuture<?> stopped = reporter.call(Replica::stopped);
        sim.runFor(COMPARISONS);
        assertThat(stopped).isNotDone();
        assertThat(reporter.status().differingMembers())
                .containsExactlyInAnyOrderElementsOf(
                        Stream.of(differing).map(node -> node.id).toList());
    }
}
