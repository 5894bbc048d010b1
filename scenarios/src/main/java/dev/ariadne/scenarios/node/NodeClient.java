package dev.ariadne.scenarios.node;

import dev.ariadne.kvstore.client.Outcome;
import dev.ariadne.kvstore.command.KvOperation;
import dev.ariadne.kvstore.command.Result;
import dev.ariadne.scenarios.cluster.KvCluster;
import dev.ariadne.scenarios.machines.store.HttpCall;
import dev.ariadne.scenarios.machines.store.LargeValues;
import dev.ariadne.scenarios.machines.store.RevisionCheck;
import dev.ariadne.scenarios.workload.StoreClient;
import dev.ariadne.sim.harness.Sim;
import dev.ariadne.sim.text.Abbreviation;
import dev.ariadne.sim.world.Draws;
import java.time.Duration;
import java.util.List;
import java.util.function.Consumer;

/** A client of the workload. Its number decides whether it sends plain HTTP requests or uses one of the store's Java clients. */
final class NodeClient implements StoreClient {
    private static final List<String> KINDS = List.of(
            ClientProgram.HTTP,
            ClientProgram.BLOCKING,
            ClientProgram.BATCHING,
            ClientProgram.HTTP,
            ClientProgram.BATCHING,
            ClientProgram.ASYNC);

    /** A compare-and-set with a longer expected value does not fit into the request line, so it needs a Java client. */
    private static final int TARGET_CHARS_MAX = 60_000;

    private final Sim sim;
    private final String kind;
    private final ClientMachine.Caller caller;
    private final RevisionCheck revisions;
    private final int machines;
    private final Draws draws;

    NodeClient(Sim sim, int number, int machines, ClientMachine.Caller caller, RevisionCheck revisions) {
        this.sim = sim;
        this.machines = machines;
        this.caller = caller;
        this.revisions = revisions;
        kind = KINDS.get(number % KINDS.size());
        draws = sim.draws("node.client", number);
        sim.world().trace().name(KvCluster.CLIENTS_FROM + number, kind + " client " + number);
    }

    @Override
    public boolean isIdle() {
        return caller.isIdle();
    }

    @Override
    public void start(KvOperation operation, Consumer<Outcome> then) {
        start(operation, 1 + draws.nextInt(machines), then);
    }

    /** @param machine the receiver of a plain HTTP request; the Java clients choose a node themselves */
    void start(KvOperation operation, int machine, Consumer<Outcome> then) {
        long newest = revisions.start(operation);
        send(LargeValues.expand(operation), machine, outcome -> {
            if (outcome instanceof Outcome.Done done) {
                Result result = LargeValues.abbreviate(done.result());
                revisions.check(operation, result, newest);
                then.accept(new Outcome.Done(result));
            } else {
                if (outcome instanceof Outcome.Refused) {
                    revisions.rejected(operation, newest);
                }
                // A read has no effect, and recording it as indeterminate would only slow the checker down.
                then.accept(operation instanceof KvOperation.Read ? new Outcome.Refused(null) : outcome);
            }
        });
    }

    private void send(KvOperation operation, int machine, Consumer<Outcome> then) {
        HttpCall call = kind.equals(ClientProgram.HTTP) ? HttpCall.of(operation) : null;
        if (call == null || call.target().length() > TARGET_CHARS_MAX) {
            caller.java(call == null ? kind : ClientProgram.ASYNC, operation, then);
            return;
        }
        // Some requests are abandoned early, and the others wait until the node reports its own timeout.
        Duration timeout = Duration.ofMillis(draws.nextBoolean() ? 1_200 : 6_000);
        caller.http(machine, call.method(), call.target(), call.body(), timeout, response -> {
            Outcome outcome = HttpCall.outcome(operation, response);
            sim.always(
                    "Reply",
                    outcome != null,
                    () -> call.method() + " " + Abbreviation.unmaskedMiddle(call.target(), 80) + " got " + response);
            then.accept(outcome == null ? new Outcome.Unknown() : outcome);
        });
    }
}
