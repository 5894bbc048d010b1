package dev.ariadne.scenarios.production;

import com.google.common.collect.Comparators;
import dev.ariadne.kvstore.client.Outcome;
import dev.ariadne.kvstore.command.KvOperation;
import dev.ariadne.raft.log.Bytes;
import dev.ariadne.scenarios.machines.HttpConnections;
import dev.ariadne.scenarios.machines.HttpMessage;
import dev.ariadne.scenarios.machines.store.HttpCall;
import dev.ariadne.scenarios.machines.store.KeepAliveClient;
import dev.ariadne.scenarios.machines.store.NodeServers;
import dev.ariadne.scenarios.machines.store.Response;
import dev.ariadne.sim.world.Draws;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.function.Supplier;

/** The requests with which a reader performs one {@link RequestKind} on one node. Every response is checked for its form and its availability. */
final class Turn {
    /** The time after which a node ends a request by itself. */
    static final Duration NODE_TIMEOUT = Duration.ofSeconds(5);

    /** A client with this timeout gets the node's own response to a request that cannot succeed. */
    static final Duration PATIENT = NODE_TIMEOUT.plusMillis(1_500);

    /** The statuses of each error code in the manual. */
    private static final Map<String, List<Integer>> ERRORS = Map.ofEntries(
            Map.entry("malformed", List.of(400, 415, 501)),
            Map.entry("unauthorized", List.of(401)),
            Map.entry("forbidden", List.of(403)),
            Map.entry("not-found", List.of(404)),
            Map.entry("not-allowed", List.of(405)),
            Map.entry("too-slow", List.of(408)),
            Map.entry("conflict", List.of(409)),
            Map.entry("gone", List.of(410)),
            Map.entry("condition-failed", List.of(412)),
            Map.entry("too-large", List.of(413, 414, 431)),
            Map.entry("internal", List.of(417, 505)),
            Map.entry("not-done", List.of(503)),
            Map.entry("unknown-outcome", List.of(504)),
            Map.entry("store-full", List.of(507)));

    private static final Map<Integer, String> REQUIRED_HEADERS =
            Map.of(401, "www-authenticate", 405, "allow", 503, "retry-after");

    /** The state that a reader keeps between its turns, until the load moves to new keys. */
    static final class Memory {
        final OwnedKey key = new OwnedKey();
        final ClientSession session = new ClientSession();

        /** The revision up to which the reader has seen the changes, or zero. */
        long watched;
    }

    final Deployment cluster;
    final Load load;
    final Draws draws;
    final KeepAliveClient http;
    final Memory memory;
    final int machine;
    final long start;
    private final int generation;
    private final Duration timeout;
    private final Consumer<Turn> onEnd;
    private boolean hasFailed;

    Turn(Deployment cluster, KeepAliveClient http, Memory memory, int machine, Consumer<Turn> onEnd) {
        this.cluster = cluster;
        this.http = http;
        this.memory = memory;
        this.machine = machine;
        this.onEnd = onEnd;
        load = cluster.load;
        draws = load.draws;
        start = cluster.now();
        generation = load.generation();
        timeout = switch (draws.nextInt(16)) {
            case 0 -> Duration.ofMillis(1);
            case 1, 2, 3 -> Duration.ofMillis(500);
            case 4, 5, 6 -> PATIENT;
            default -> Duration.ofSeconds(3);
        };
    }

    void end() {
        onEnd.accept(this);
    }

    /** Returns whether a request of this turn has ended without a result. */
    boolean hasFailed() {
        return hasFailed;
    }

    /** Returns whether the load has moved to new keys since the start, so that a restore may have undone writes. */
    boolean isOutdated() {
        return generation != load.generation();
    }

    <T> T any(List<T> choices) {
        return choices.get(draws.nextInt(choices.size()));
    }

    void require(boolean condition, Supplier<String> failure) {
        cluster.check("Reply", condition || isOutdated(), failure);
    }

    /** Reports an operation without a result to the {@link Availability} oracle. */
    void failed(long since, Duration deadline, List<Integer> machines, String description) {
        hasFailed = true;
        load.availability().failed(since, deadline, machines, description);
    }

    void execute(KvOperation operation, Consumer<Outcome> then) {
        execute(operation, HttpCall.of(operation), then);
    }

    void execute(KvOperation operation, HttpCall call, Consumer<Outcome> then) {
        send(call, response -> then.accept(http.outcome(operation, call, response)));
    }

    /** Sends a request, checks its response unless the node is unavailable, and ends the turn. */
    void finishWith(HttpCall call, Predicate<Response> isCorrect) {
        send(call, response -> {
            require(response.isFailure() || isCorrect.test(response), () -> call + " got " + response);
            end();
        });
    }

    void send(HttpCall call, Consumer<Response> then) {
        send(machine, call, timeout, then);
    }

    void send(int receiver, HttpCall call, Duration patience, Consumer<Response> then) {
        if (!load.receivers().contains(receiver)) {
            hasFailed = true;
            cluster.sim.after(
                    Duration.ZERO,
                    () -> then.accept(new Response(Response.NOT_SENT, 0, Bytes.utf8("the node has left"))));
            return;
        }
        long sent = cluster.now();
        Consumer<Response> checked = response -> {
            checkService(receiver, call, sent, patience, response);
            // A condition in a header may first wait for a change of the format.
            boolean isOverdue = call.target().startsWith("/v1/kv")
                    && call.headers().isEmpty()
                    && cluster.since(sent).compareTo(PATIENT) >= 0;
            cluster.check(
                    "Deadline",
                    !isOverdue || !load.availability().respondsSince(receiver, sent),
                    () -> NodeServers.host(receiver) + " runs, but has not ended " + call + " after "
                            + PATIENT.toMillis() + " ms");
            then.accept(response);
        };
        http.exchange(receiver, call, patience, message -> checked.accept(checkForm(call, message)), checked);
    }

    /**
     * Sends requests with their own framing.
     *
     * @param call the first request
     * @param then receives the responses, or only a failure if some have not arrived
     */
    void send(HttpCall call, HttpConnections.Requests requests, Consumer<List<Response>> then) {
        long sent = cluster.now();
        Consumer<List<Response>> checked = responses -> {
            responses.forEach(response -> checkService(machine, call, sent, timeout, response));
            then.accept(responses);
        };
        http.send(
                machine,
                requests,
                timeout,
                messages -> checked.accept(messages.stream()
                        .map(message -> checkForm(call, message))
                        .toList()),
                failure -> checked.accept(List.of(failure)));
    }

    /** Returns the start line and the headers of a request, without a header for its length. */
    String head(HttpCall call) {
        return http.message(machine, call).head();
    }

    private void checkService(int receiver, HttpCall call, long sent, Duration patience, Response response) {
        boolean needsLeader = !cluster.forwardsWrites
                && !call.method().equals("GET")
                && cluster.servers.leader().orElse(0) != receiver;
        boolean needsFormat = response.status() == 503
                && call.target().contains("session=")
                && call.headers().contains("Match");
        if (response.status() == 507) {
            load.availability().suspend();
        }
        hasFailed |= response.isFailure();
        if (response.isFailure() && !needsLeader && !needsFormat) {
            failed(sent, Comparators.min(patience, NODE_TIMEOUT), List.of(receiver), call + " got " + response);
        }
    }

    private Response checkForm(HttpCall call, HttpMessage message) {
        Response response = Response.of(message);
        int status = response.status();
        if (!cluster.runsStore) {
            return response;
        }
        String header = REQUIRED_HEADERS.get(status);
        require(
                header == null || !message.header(header).isEmpty(),
                () -> call + " got " + status + " without the header " + header);
        if (status >= 400 && call.target().startsWith("/v1/") && !call.method().equals("HEAD")) {
            require(
                    response.body().toUtf8().startsWith("{")
                            && ERRORS.getOrDefault(
                                            String.valueOf(response.json().get("error")), List.of())
                                    .contains(status),
                    () -> call + " got " + status + " with the wrong error "
                            + response.body().toUtf8());
        } else if (status < 400 && response.revision() > 0 && call.target().startsWith("/v1/kv/")) {
            require(
                    response.tag().equals(tag(response.revision())),
                    () -> call + " got the ETag " + response.tag() + " for revision " + response.revision());
        }
        return response;
    }

    static String tag(long revision) {
        return "\"" + revision + "\"";
    }
}
