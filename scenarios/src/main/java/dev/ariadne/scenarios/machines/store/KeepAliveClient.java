package dev.ariadne.scenarios.machines.store;

import dev.ariadne.kvstore.client.Outcome;
import dev.ariadne.kvstore.command.KvOperation;
import dev.ariadne.raft.log.Bytes;
import dev.ariadne.scenarios.machines.HttpConnections;
import dev.ariadne.scenarios.machines.HttpMessage;
import dev.ariadne.sim.harness.Sim;
import java.time.Duration;
import java.util.List;
import java.util.function.Consumer;

/** An event-driven client of the store's HTTP API. It sends one request at a time. */
public final class KeepAliveClient {
    private final Sim sim;
    private final HttpConnections http;
    private String authorization = "";

    /** @param number is unique among the clients of the run */
    public KeepAliveClient(Sim sim, int number, String name) {
        this.sim = sim;
        http = new HttpConnections(sim, number, name, NodeServers.CLIENT_PORT, /* noDelay= */ true);
    }

    public void useTls() {
        http.useTls();
    }

    /** See {@link HttpConnections#dropOrphansAfter}. */
    public void dropOrphansAfter(Duration idle) {
        http.dropOrphansAfter(idle);
    }

    public void useToken(String token) {
        authorization = "Authorization: Bearer " + token + "\r\n";
    }

    public boolean isIdle() {
        return http.isIdle();
    }

    /** Sends an operation once, and reports its outcome. A response that the API does not allow fails the run. */
    public void execute(int machine, KvOperation operation, Duration timeout, Consumer<Outcome> then) {
        execute(machine, operation, HttpCall.of(operation), timeout, then);
    }

    /** Sends an operation as the given request, which may have further parameters. */
    public void execute(int machine, KvOperation operation, HttpCall call, Duration timeout, Consumer<Outcome> then) {
        send(machine, call, timeout, response -> then.accept(outcome(operation, call, response)));
    }

    /** Translates a response. A response that the API does not allow fails the run. */
    public Outcome outcome(KvOperation operation, HttpCall call, Response response) {
        Outcome outcome = HttpCall.outcome(operation, response);
        sim.always("Reply", outcome != null, () -> call + " got " + response);
        // A read has no effect, and recording it as indeterminate would only slow the checker down.
        boolean isFailedRead = operation instanceof KvOperation.Read && !(outcome instanceof Outcome.Done);
        return outcome == null || isFailedRead ? new Outcome.Refused(null) : outcome;
    }

    /** Sends a request once. */
    public void send(int machine, HttpCall call, Duration timeout, Consumer<Response> then) {
        exchange(machine, call, timeout, response -> then.accept(Response.of(response)), then);
    }

    /** Sends a request once, and reports the response with all its headers. The run's statistics count the routes that have succeeded. */
    public void exchange(
            int machine, HttpCall call, Duration timeout, Consumer<HttpMessage> then, Consumer<Response> failure) {
        send(
                machine,
                HttpConnections.Requests.of(List.of(message(machine, call))),
                timeout,
                responses -> {
                    if (responses.get(0).status() / 100 == 2) {
                        sim.sometimes(call.route(), true);
                    }
                    then.accept(responses.get(0));
                },
                failure);
    }

    /** Sends any bytes once. If the responses do not arrive, {@code failure} receives the reason. */
    public void send(
            int machine,
            HttpConnections.Requests requests,
            Duration timeout,
            Consumer<List<HttpMessage>> then,
            Consumer<Response> failure) {
        http.send(
                machine,
                requests,
                timeout,
                then,
                (reason, wasSent) -> failure.accept(
                        new Response(wasSent ? Response.NONE : Response.NOT_SENT, 0, Bytes.utf8(reason))));
    }

    /** Returns a request with this client's token, unless the call has its own. */
    public HttpMessage message(int machine, HttpCall call) {
        String head = call.method() + " " + call.target() + " HTTP/1.1\r\nHost: " + NodeServers.host(machine) + "\r\n";
        return new HttpMessage(
                head + (call.headers().contains("Authorization") ? "" : authorization) + call.headers(), call.body());
    }
}
