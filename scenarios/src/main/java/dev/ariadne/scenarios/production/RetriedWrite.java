package dev.ariadne.scenarios.production;

import dev.ariadne.kvstore.client.Outcome;
import dev.ariadne.kvstore.command.KvOperation;
import dev.ariadne.raft.replica.RequestId;
import dev.ariadne.scenarios.machines.store.HttpCall;
import dev.ariadne.scenarios.machines.store.KeepAliveClient;
import dev.ariadne.sim.harness.Sim;
import dev.ariadne.sim.world.Draws;
import java.time.Duration;
import java.util.List;
import java.util.function.Consumer;

/**
 * Sends one write with a request ID to several nodes of the service on {@code Replica}, one after another. It abandons some attempts early, and
 * repeats some that have succeeded. All successful attempts must have the same result.
 */
final class RetriedWrite {
    private static final int ATTEMPTS_MAX = 3;
    private static final List<Duration> TIMEOUTS =
            List.of(Duration.ofMillis(1), Duration.ofMillis(300), Duration.ofSeconds(3));

    private final Sim sim;
    private final KeepAliveClient http;
    private final List<Integer> machines;
    private final Draws draws;
    private final KvOperation.Put put;
    private final RequestId id;
    private Outcome outcome = new Outcome.Refused(null);
    private int attempts;

    RetriedWrite(
            Sim sim, KeepAliveClient http, List<Integer> machines, Draws draws, KvOperation.Put put, RequestId id) {
        this.sim = sim;
        this.http = http;
        this.machines = machines;
        this.draws = draws;
        this.put = put;
        this.id = id;
    }

    void start(Consumer<Outcome> then) {
        int machine = machines.get(draws.nextInt(machines.size()));
        HttpCall call = HttpCall.of(put).with(ReplicaRoutes.REQUEST_ID + id);
        http.execute(machine, put, call, TIMEOUTS.get(draws.nextInt(TIMEOUTS.size())), latest -> {
            merge(latest);
            if (++attempts == ATTEMPTS_MAX || (outcome instanceof Outcome.Done && draws.nextBoolean())) {
                then.accept(outcome);
            } else {
                start(then);
            }
        });
    }

    private void merge(Outcome latest) {
        if (outcome instanceof Outcome.Done && latest instanceof Outcome.Done) {
            sim.sometimes(Parameters.word(Condition.RESULT_REPEATED), true);
            sim.always(
                    "Acknowledged",
                    latest.equals(outcome),
                    () -> "the request " + id + " got " + outcome + ", and then " + latest);
        } else if (latest instanceof Outcome.Done || outcome instanceof Outcome.Refused) {
            outcome = latest;
        }
    }
}
