package dev.ariadne.scenarios.machines.store;

import dev.ariadne.kvstore.client.Outcome;
import dev.ariadne.kvstore.command.KvOperation;
import dev.ariadne.raft.log.Bytes;
import dev.ariadne.scenarios.machines.HttpConnections;
import dev.ariadne.scenarios.machines.HttpMessage;
import dev.ariadne.sim.harness.Sim;
import java.time.Duration;
import java.util.function.Consumer;

/** An event-driven client of the store's HTTP API. It sends one request at a time. */
public final class KeepAliveClient {
    private final Sim sim;
    private final HttpConnections http;

    /** @param number is unique among the clients of the run */
    public KeepAliveClient(Sim sim, int number, String name) {
        this.sim = sim;
        http = new HttpConnections(sim, number, name, NodeServers.CLIENT_PORT, /* noDelay= */ true);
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
        send(machine, call, timeout, response -> {
            Outcome outcome = HttpCall.outcome(operation, response);
            sim.always("Reply", outcome != null, () -> call.method() + " " + call.target() + " got " + response);
            // A read has no effect, and recording it as indeterminate would only slow the checker down.
            boolean isFailedRead = operation instanceof KvOperation.Read && !(outcome instanceof Outcome.Done);
            then.accept(outcome == null || isFailedRead ? new Outcome.Refused(null) : outcome);
        });
    }

    /** Sends a request once. */
    public void send(int machine, HttpCall call, Duration timeout, Consumer<Response> then) {
        String head = call.method() + " " + call.target() + " HTTP/1.1\r\nHost: " + NodeServers.host(machine) + "\r\n";
        http.send(
                machine,
                new HttpMessage(head + call.headers(), call.body()),
                timeout,
                response -> then.accept(new Response(
                        response.status(), response.number("revision"), response.header("etag"), response.body())),
                (reason, wasSent) ->
                        then.accept(new Response(wasSent ? Response.NONE : Response.NOT_SENT, 0, Bytes.utf8(reason))));
    }
}
