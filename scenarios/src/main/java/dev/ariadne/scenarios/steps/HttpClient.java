package dev.ariadne.scenarios.steps;

import dev.ariadne.kvstore.client.Outcome;
import dev.ariadne.kvstore.command.KvOperation;
import dev.ariadne.kvstore.internal.http.OutcomeResponses;
import dev.ariadne.scenarios.cluster.Knob;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Sends each operation once, and leaves the retries to the node. It treats the status 504 and a missing response as indeterminate. */
final class HttpClient extends StepClient {
    private static final int TIMED_OUT = 504;

    private record Request(StepNode node, long deadline, Consumer<Outcome> onOutcome) {}

    private final long timeoutNanos;
    private @Nullable Request inFlight;
    private long requests;

    HttpClient(StepCluster cluster, StoreService store, int number) {
        super(cluster, store, number);
        timeoutNanos = cluster.knobs().nanos(Knob.OPERATION_MILLIS);
    }

    @Override
    public boolean isIdle() {
        return inFlight == null;
    }

    @Override
    public void start(KvOperation operation, Consumer<Outcome> then) {
        StepNode node = firstNodes.remove();
        long number = ++requests;
        inFlight = new Request(node, clock + 2 * timeoutNanos, then);
        Consumer<Outcome> respond = outcome -> cluster.network().send(node.id, endpoint, outcome, () -> {
            if (number == requests) {
                finish(asReported(operation, outcome));
            }
        });
        cluster.network()
                .send(
                        endpoint,
                        node.id,
                        operation,
                        () -> store.atFront(node, front -> front.execute(operation, timeoutNanos, respond)));
    }

    private static Outcome asReported(KvOperation operation, Outcome outcome) {
        if (outcome instanceof Outcome.Done) {
            return outcome;
        }
        return OutcomeResponses.status(operation, outcome) == TIMED_OUT
                ? new Outcome.Unknown()
                : new Outcome.Refused(null);
    }

    @Override
    void wake() {
        if (inFlight != null && clock >= inFlight.deadline()) {
            finish(new Outcome.Unknown());
        }
    }

    @Override
    void disconnected(StepNode node) {
        if (inFlight != null && inFlight.node().id == node.id) {
            finish(new Outcome.Unknown());
        }
    }

    private void finish(Outcome outcome) {
        Request ended = inFlight;
        inFlight = null;
        if (ended != null) {
            ended.onOutcome().accept(outcome);
        }
    }
}
