package dev.ariadne.scenarios.replica;

import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import dev.ariadne.raft.host.Wire;
import dev.ariadne.raft.node.RaftNodeConfig;
import dev.ariadne.raft.replica.LeaderChange;
import dev.ariadne.raft.replica.Member;
import dev.ariadne.raft.replica.Replica;
import dev.ariadne.raft.replica.ReplicaException;
import dev.ariadne.raft.replica.ReplicaException.Reason;
import dev.ariadne.raft.replica.ReplicaStatus;
import dev.ariadne.raft.replica.RequestId;
import dev.ariadne.sim.disk.DiskFaults;
import dev.ariadne.sim.harness.Sim;
import dev.ariadne.sim.machine.Machine;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;

/** A simulated machine on which a test starts a replica and calls it. */
final class ReplicaMachine {
    interface Call<T> {
        T on(Replica<Tally, Integer> replica) throws Exception;
    }

    final int id;
    final Machine machine;
    final RecordingLogger log = new RecordingLogger();
    final Queue<LeaderChange> leaderChanges = new ConcurrentLinkedQueue<>();
    private final Sim sim;
    private final Queue<Runnable> calls = new ConcurrentLinkedQueue<>();
    private Replica<Tally, Integer> replica;

    /** The data directory. The machines share the class that locks directories, so the paths must differ. */
    private String directory;

    ReplicaMachine(Sim sim, int id) {
        this.sim = sim;
        this.id = id;
        directory = "/data-" + id;
        machine = sim.server("n" + id, () -> {
            while (true) {
                Thread.sleep(50);
                for (Runnable call = calls.poll(); call != null; call = calls.poll()) {
                    call.run();
                }
            }
        });
        sim.awaitReady();
    }

    /** Starts a cluster that takes frequent snapshots. Returns its machines, beginning with the leader. */
    static List<ReplicaMachine> cluster(Sim sim, int size) {
        List<ReplicaMachine> nodes = new ArrayList<>();
        for (int id = 1; id <= size; id++) {
            nodes.add(new ReplicaMachine(sim, id)
                    .start(size, builder -> builder.config(RaftNodeConfig.DEFAULT.withSnapshots(10, 1 << 20, 0))));
        }
        nodes.forEach(ReplicaMachine::count);
        sim.runFor(ofSeconds(1)); // the members commit their incarnations
        nodes.add(0, nodes.remove(nodes.get(0).leader() - 1));
        return nodes;
    }

    ReplicaMachine start(int members, UnaryOperator<Replica.Builder<Tally, Integer>> settings) {
        replica = call(none -> settings.apply(Replica.builder(new Tally(), directory(), id, addresses(members))
                        .wire(Wire.PLAIN)
                        .logger(log)
                        .onLeaderChange(leaderChanges::add))
                .start());
        return this;
    }

    static List<String> addresses(int members) {
        return IntStream.rangeClosed(1, members)
                .mapToObj(member -> "n" + member + ":7000")
                .toList();
    }

    /** Returns the data directory. Only code on the machine may call this. */
    Path directory() {
        return Path.of(directory);
    }

    ReplicaStatus status() {
        return call(Replica::status);
    }

    void replaceDisk() {
        directory += "-new";
    }

    <T> T call(Call<T> call) {
        CompletableFuture<T> result = new CompletableFuture<>();
        calls.add(() -> {
            try {
                result.complete(call.on(replica));
            } catch (Exception | AssertionError e) {
                result.completeExceptionally(e);
            }
        });
        return await(result);
    }

    <T> T await(CompletableFuture<T> future) {
        sim.await("a future of node " + id, ofSeconds(30), future::isDone);
        return future.join();
    }

    <T> T get(Call<CompletableFuture<T>> request) {
        return await(call(request));
    }

    int add() {
        return get(node -> node.submit(Tally.ONE));
    }

    int execute(RequestId request) {
        return get(node -> node.execute(request, Tally.ONE));
    }

    int count() {
        return get(node -> node.read(Tally::count));
    }

    List<Member> members() {
        return get(Replica::members);
    }

    int leader() {
        return call(node -> node.leader().orElseThrow());
    }

    void close() {
        call(node -> {
            node.close();
            return null;
        });
    }

    /** Asserts that a request fails and certainly has no effect. */
    ReplicaException rejects(Reason reason, Call<CompletableFuture<?>> request) {
        return fails(reason, false, call(request));
    }

    ReplicaException fails(Reason reason, boolean mayHaveEffect, CompletableFuture<?> future) {
        Throwable thrown = catchThrowable(() -> await(future));
        assertThat(thrown).hasCauseInstanceOf(ReplicaException.class);
        ReplicaException failure = (ReplicaException) thrown.getCause();
        assertThat(failure.reason()).as(failure.getMessage()).isEqualTo(reason);
        assertThat(failure.mayHaveEffect()).as(failure.getMessage()).isEqualTo(mayHaveEffect);
        return failure;
    }

    void stallDisk(Duration time) {
        disk().stall(sim.world().now(), sim.world().now() + time.toNanos());
    }

    void fillDisk(Duration time) {
        disk().fill(sim.world().now(), sim.world().now() + time.toNanos(), 0);
    }

    private DiskFaults disk() {
        return sim.supervisor().process(machine.id()).disk().faults();
    }
}
