package dev.ariadne.scenarios.replica;

import static java.time.Duration.ofMillis;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import com.google.common.util.concurrent.Uninterruptibles;
import dev.ariadne.raft.log.Bytes;
import dev.ariadne.raft.node.RaftNode;
import dev.ariadne.raft.replica.Replica;
import dev.ariadne.raft.replica.ReplicaException.Reason;
import dev.ariadne.sim.harness.Sim;
import dev.ariadne.sim.junit.SimTest;
import java.io.Closeable;
import java.io.IOException;
import java.util.List;
import java.util.NoSuchElementException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Semaphore;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;

/** Checks that every future of a replica completes, and that its exception describes the outcome correctly. */
class ReplicaTest {
    @SimTest(seeds = 1)
    void isolated_leader_fails_its_requests_and_catches_up_from_a_snapshot(Sim sim) {
        List<ReplicaMachine> nodes = ReplicaMachine.cluster(sim, 3);
        ReplicaMachine leader = nodes.get(0);
        ReplicaMachine follower = nodes.get(1);
        assertThat(follower.rejects(Reason.NOT_LEADER, node -> node.submit(Tally.ONE))
                        .leader())
                .hasValue(leader.id);

        nodes.subList(1, 3).forEach(other -> leader.machine.disconnect(other.machine));
        var command = leader.call(node -> node.submit(Tally.ONE));
        var staleRead = leader.call(node -> node.read(Tally::count));
        assertThat(follower.count())
                .as("a lost read is repeated with the next leader")
                .isZero();
        leader.fails(Reason.LEADERSHIP_LOST, true, command);
        assertThat(leader.rejects(Reason.TIMEOUT, node -> node.submit(Tally.ONE)))
                .hasMessageEndingWith(
                        "found no leader within 5000 ms, so check that a majority of the voters is running; the request had no effect");
        leader.fails(Reason.TIMEOUT, false, staleRead);

        ReplicaMachine successor = follower.leader() == follower.id ? follower : nodes.get(2);
        for (int i = 1; i <= 12; i++) {
            assertThat(successor.add()).isEqualTo(i);
        }
        nodes.subList(1, 3).forEach(other -> leader.machine.reconnect(other.machine));
        sim.runFor(ofSeconds(3));
        assertThat(leader.count()).isEqualTo(12);

        assertThat(leader.log.text())
                .containsSubsequence(
                        "became leader", "stepped down", "no leader", "became follower", "snapshot installed");
        assertThat(successor.log.text())
                .containsSubsequence("snapshot taken", "sending a snapshot peer=" + leader.id)
                .containsSubsequence("peer does not answer", "peer answers again");
    }

    @SimTest(seeds = 1)
    void close_finishes_pending_commands_and_transfers_leadership(Sim sim) {
        List<ReplicaMachine> nodes = ReplicaMachine.cluster(sim, 3);
        ReplicaMachine leader = nodes.get(0);
        ReplicaMachine follower = nodes.get(1);
        int result = leader.get(node -> {
            try (node) {
                return node.submit(Tally.ONE);
            }
        });
        assertThat(result).isOne();
        sim.runFor(ofMillis(200));
        assertThat(follower.leader()).isNotEqualTo(leader.id);
        leader.rejects(Reason.STOPPED, node -> node.submit(Tally.ONE));
        leader.get(Replica::stopped);
        leader.close();
        assertThat(leader.start(3, builder -> builder).count()).isOne();
    }

    @SimTest(seeds = 1)
    void burst_is_applied_in_order_up_to_the_limit(Sim sim) {
        checkBurst(new ReplicaMachine(sim, 1).start(1, builder -> builder.maxPending(600)), 600);
    }

    @Tag("live")
    @SimTest(seeds = 1)
    void every_future_of_a_burst_of_20000_completes(Sim sim) {
        checkBurst(new ReplicaMachine(sim, 1).start(1, builder -> builder), 10_000);
    }

    /** Submits twice as many commands as the limit, before the first election. */
    private static void checkBurst(ReplicaMachine only, int limit) {
        var futures = only.call(node -> IntStream.range(0, 2 * limit)
                .mapToObj(i -> node.submit(Tally.ONE))
                .toList());
        for (int i = 0; i < limit; i++) {
            assertThat(only.await(futures.get(i))).isEqualTo(i + 1);
            only.fails(Reason.BUSY, false, futures.get(limit + i));
        }
        assertThat(only.add()).isEqualTo(limit + 1);
    }

    @SimTest(seeds = 1)
    void command_that_times_out_in_the_queue_is_never_applied(Sim sim) {
        ReplicaMachine only = ReplicaMachine.cluster(sim, 1).get(0);
        CompletableFuture<Void> blocking = new CompletableFuture<>();
        var blockingRead = only.call(node -> node.read(tally -> {
            blocking.complete(null);
            Uninterruptibles.sleepUninterruptibly(ofSeconds(7));
            return 0;
        }));
        only.await(blocking);
        var large = only.call(node -> node.submit(Bytes.wrap(new byte[RaftNode.PROPOSAL_BYTES_MAX])));
        var small = only.call(node -> node.submit(Bytes.wrap(new byte[1000])));
        only.rejects(Reason.BUSY, node -> node.submit(Tally.ONE));
        List.of(blockingRead, large, small).forEach(future -> only.fails(Reason.TIMEOUT, false, future));
        assertThat(only.add()).isOne();
    }

    @SimTest(seeds = 1)
    void invalid_requests_do_not_stop_the_replica(Sim sim) {
        ReplicaMachine only = ReplicaMachine.cluster(sim, 1).get(0);
        only.rejects(Reason.TOO_LARGE, node -> node.submit(Bytes.wrap(new byte[65 << 20])));
        only.rejects(Reason.INVALID, node -> node.submit(Bytes.EMPTY));
        only.rejects(Reason.INVALID, node -> node.removeMember(1));
        only.rejects(Reason.INVALID, node -> node.addVoter(2, "n1:7000"));
        only.rejects(Reason.INVALID, node -> node.addVoter(1, "n2:7000"));
        only.rejects(Reason.INVALID, node -> node.addLearner(1, "n1:7000"));
        assertThat(only.rejects(Reason.QUERY_FAILED, node -> node.read(tally -> 1 / tally.count())))
                .hasCauseInstanceOf(ArithmeticException.class);
        assertThat(only.add()).isOne();
    }

    @SimTest(seeds = 1)
    void exception_of_the_state_machine_reaches_the_listener_and_the_futures(Sim sim) {
        CompletableFuture<Throwable> reported = new CompletableFuture<>();
        ReplicaMachine only = new ReplicaMachine(sim, 1)
                .start(1, builder -> builder.onFailure((reason, bug) -> reported.complete(bug)));
        var command = only.call(node -> node.submit(Bytes.utf8("throw")));
        Throwable bug = only.await(reported);
        assertThat(bug).isInstanceOf(NoSuchElementException.class).hasStackTraceContaining("Tally.apply");
        assertThat(only.fails(Reason.STOPPED, true, command)).cause().isSameAs(bug);
        assertThat(only.rejects(Reason.STOPPED, node -> node.submit(Tally.ONE)))
                .cause()
                .isSameAs(bug);
        assertThat(catchThrowable(() -> only.get(Replica::stopped))).rootCause().isSameAs(bug);
    }

    @SimTest(seeds = 1)
    void callbacks_may_block_and_close_the_replica(Sim sim) {
        ReplicaMachine only = new ReplicaMachine(sim, 1).start(1, builder -> builder);
        var blocked = only.call(node -> node.submit(Tally.ONE).thenRun(new Semaphore(0)::acquireUninterruptibly));
        int last = only.get(node -> node.submit(Tally.ONE)
                .thenApply(second -> node.submit(Tally.ONE).join())
                .thenApply(third -> closeAndReturn(node, third)));
        assertThat(last).isEqualTo(3);
        assertThat(blocked).isNotDone();

        only.start(1, builder -> builder);
        int read = only.get(node -> node.read(tally -> closeAndReturn(node, tally.count())));
        assertThat(read).isEqualTo(3);
        only.get(Replica::stopped);
    }

    private static int closeAndReturn(Closeable node, int result) {
        try (node) {
            return result;
        } catch (IOException e) {
            throw new AssertionError(e);
        }
    }

    @SimTest(seeds = 1)
    void full_or_hung_disk_fails_requests_and_does_not_block_close(Sim sim) {
        ReplicaMachine only = ReplicaMachine.cluster(sim, 1).get(0);
        only.fillDisk(ofSeconds(6));
        only.fails(Reason.TIMEOUT, true, only.call(node -> node.submit(Bytes.wrap(new byte[200_000]))));
        assertThat(only.rejects(Reason.DISK_UNAVAILABLE, node -> node.submit(Tally.ONE)))
                .hasMessageContaining("is full");
        sim.runFor(ofSeconds(3));
        assertThat(only.add()).isEqualTo(2);

        only.stallDisk(ofSeconds(100));
        only.fails(Reason.TIMEOUT, true, only.call(node -> node.submit(Tally.ONE)));
        sim.runFor(ofSeconds(1));
        assertThat(only.rejects(Reason.DISK_UNAVAILABLE, node -> node.submit(Tally.ONE)))
                .hasMessageContaining("is hung");
        assertThat(only.status().diskHung()).isTrue();
        only.rejects(Reason.DISK_UNAVAILABLE, Replica::snapshot);
        assertThat(only.log.text()).containsSubsequence("disk full", "disk has free space again", "disk hung");
        assertThat(catchThrowable(only::close)).hasMessageContaining("has not responded for 10 s");
        only.rejects(Reason.STOPPED, node -> node.submit(Tally.ONE));
    }
}
