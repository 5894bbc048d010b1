package dev.ariadne.scenarios.production;

import com.google.common.collect.Comparators;
import dev.ariadne.kvstore.client.Outcome;
import dev.ariadne.kvstore.command.KvOperation;
import dev.ariadne.raft.log.Bytes;
import dev.ariadne.raft.replica.ReplicaException;
import dev.ariadne.raft.replica.RequestId;
import dev.ariadne.scenarios.machines.store.HttpCall;
import dev.ariadne.scenarios.machines.store.Response;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** A reader's session of the store, or its client name on {@code Replica}. The reader repeats each update until it has a result. */
final class ClientSession {
    /** No run has enough clients to fill a table of this size. */
    static final int AMPLE_SESSIONS = 1_000;

    /** Few updates fit into a slow period. With this extra time, an update must succeed even if it starts soon after a fault. */
    private static final Duration SPARE_TIME = Duration.ofSeconds(2);

    private @Nullable String name;
    private long sequence;

    /** Performs an update. After its result, another node must repeat that result, or reject the previous sequence number. */
    void update(Turn turn, KvOperation update, Consumer<Outcome> then) {
        send(
                turn,
                HttpCall.of(update),
                response -> then.accept(turn.http.outcome(update, HttpCall.of(update), response)));
    }

    /** Like {@link #update}, but reports one response that stands for all attempts. */
    void send(Turn turn, HttpCall call, Consumer<Response> then) {
        new Update(turn, call, then).attempt();
    }

    private final class Update {
        private final Turn turn;
        private final HttpCall call;
        private final Consumer<Response> then;
        private final long start;
        private final Duration deadline;
        private final long createdMillis;
        private final long number = ++sequence;
        private Response failure = new Response(Response.NOT_SENT, 0, Bytes.EMPTY);

        Update(Turn turn, HttpCall call, Consumer<Response> then) {
            this.turn = turn;
            this.call = call;
            this.then = then;
            start = turn.cluster.now();
            Availability availability = turn.load.availability();
            deadline = availability
                    .sufficientDeadline(start)
                    .plus(availability.needsRetries() ? SPARE_TIME : Duration.ZERO);
            createdMillis = turn.load.wallClockMillis();
            if (name == null && !turn.cluster.runsStore) {
                name = turn.load.newName();
            }
        }

        private HttpCall numbered(long position) {
            return call.with(
                    turn.cluster.runsStore
                            ? "session=" + name + "&sequence=" + position
                            : ReplicaRoutes.REQUEST_ID
                                    + new RequestId(Objects.requireNonNull(name), position, createdMillis));
        }

        void attempt() {
            Duration left = deadline.minus(turn.cluster.since(start));
            if (left.compareTo(Duration.ZERO) <= 0 || turn.isOutdated()) {
                if (!turn.isOutdated()) {
                    turn.failed(
                            start,
                            deadline,
                            List.of(turn.machine),
                            "all attempts of " + call + " in a session got " + failure);
                }
                then.accept(failure);
            } else if (name == null) {
                turn.send(turn.machine, new HttpCall("POST", "/v1/sessions", Bytes.EMPTY), left, this::opened);
            } else {
                boolean isAbandoned = left.equals(deadline) && turn.draws.nextInt(3) == 0;
                turn.send(
                        turn.machine,
                        numbered(number),
                        isAbandoned ? Duration.ofMillis(1) : Comparators.min(left, Turn.PATIENT),
                        this::received);
            }
        }

        private void opened(Response response) {
            turn.require(response.isFailure() || response.status() == 200, () -> "POST /v1/sessions got " + response);
            if (response.status() == 200) {
                name = String.valueOf(response.json().get("session"));
            } else {
                failure = new Response(Response.NOT_SENT, 0, Bytes.utf8("the request for a session got " + response));
            }
            turn.cluster.sim.after(name == null ? Deployment.RETRY_PAUSE : Duration.ZERO, this::attempt);
        }

        private void received(Response response) {
            if (hasExpired(response)) {
                then.accept(new Response(Response.NONE, 0, response.body()));
            } else if (response.isFailure()) {
                failure = failure.isIndeterminate() ? failure : response;
                // A condition in a header can need a format that the operator holds back.
                if (response.status() == 507 || !call.headers().isEmpty()) {
                    then.accept(failure);
                } else {
                    turn.cluster.sim.after(Deployment.RETRY_PAUSE, this::attempt);
                }
            } else {
                repeat(response);
            }
        }

        private void repeat(Response first) {
            boolean isLate = number > 1 && turn.draws.nextInt(3) == 0;
            HttpCall copy = numbered(isLate ? number - 1 : number);
            turn.http.send(turn.any(turn.load.receivers()), copy, Duration.ofSeconds(1), second -> {
                boolean isSame = second.status() == first.status() && second.revision() == first.revision();
                turn.require(
                        second.isFailure() || (isLate ? second.status() == 409 : isSame || hasExpired(second)),
                        () -> "update " + number + " of a session got " + first + " with revision " + first.revision()
                                + ", and then " + copy + " got " + second + " with revision " + second.revision());
                then.accept(first);
            });
        }

        private boolean hasExpired(Response response) {
            if (response.status() != 409 && !response.toString().contains(ReplicaException.Reason.EXPIRED.name())) {
                return false;
            }
            turn.cluster.check(
                    "ClientIsolation",
                    turn.isOutdated() || turn.cluster.settings.sessions() < AMPLE_SESSIONS,
                    () -> "the session " + name + " of a correct client got " + response);
            name = null;
            sequence = 0;
            return true;
        }
    }
}
