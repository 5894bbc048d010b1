package dev.ariadne.scenarios.production;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import dev.ariadne.kvstore.command.Administration.TransferLeadership;
import dev.ariadne.kvstore.command.KvCodec;
import dev.ariadne.kvstore.command.KvOperation;
import dev.ariadne.kvstore.command.KvRequest;
import dev.ariadne.kvstore.command.RequestId;
import dev.ariadne.kvstore.internal.http.Batch;
import dev.ariadne.kvstore.internal.http.V1Api;
import dev.ariadne.raft.log.Bytes;
import dev.ariadne.raft.membership.NodeId;
import dev.ariadne.scenarios.machines.HttpConnections;
import dev.ariadne.scenarios.machines.store.HttpCall;
import dev.ariadne.scenarios.machines.store.KeepAliveClient;
import dev.ariadne.scenarios.machines.store.NodeServers;
import dev.ariadne.scenarios.machines.store.Response;
import dev.ariadne.sim.world.Draws;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;

/** Requests that the store must reject with an exact status, in every state of the cluster. */
final class InvalidRequests {
    private static final int REQUESTS_PER_TURN = 4;

    /** A node waits 10 s for the rest of a request. */
    private static final Duration STALL = Duration.ofSeconds(12);

    /** Each line has the status, the method, the target, and optionally a header. */
    private static final List<String> WELL_FRAMED = """
            400 GET /v1/kv/bad?consistency=wishful
            400 GET /v1/kv/bad?colour=blue
            400 GET /v1/kv/bad?key=twice
            400 GET /v1/kv/%zz
            400 GET /v1/kv?limit=0
            400 GET /v1/kv?limit=1001
            400 GET /v1/kv?limit=1&limit=2
            400 GET /v1/watch?wait=61
            400 GET /v1/watch?after=-1
            400 GET /v1/status?verbose
            400 PUT /v1/kv/bad?absent&revision=0
            400 PUT /v1/kv/bad?absent=maybe
            400 PUT /v1/kv/bad?session=1
            400 PUT /v1/kv/bad?absent If-Match: *
            400 PUT /v1/kv/bad If-Match: 7
            400 PUT /v1/kv/bad Content-Range: bytes 0-1/9
            400 PUT /v1/kv/bad Host: second
            400 HEAD /v1/kv/bad Host: second
            400 POST /v1/sessions If-Match: *
            400 POST /v1/rpc
            400 POST /v1/batch
            400 POST /bad
            400 DELETE /bad
            400 DELETE /v1/members/none
            400 GET bad
            404 GET /v1/bad
            404 POST /v1/members/1/bad
            405 POST /v1/kv/bad
            405 DELETE /v1/kv
            405 GET /v1/sessions
            405 GET /v1/members/1/lead
            405 PATCH /v1/members/1
            405 PUT /health
            405 PATCH /bad
            415 PUT /v1/kv/bad Content-Encoding: gzip
            417 PUT /v1/kv/bad Expect: nothing
            """.lines().toList();

    /** A request, and the change that makes its bytes invalid. */
    record Invalid(int status, HttpCall call, UnaryOperator<String> framing) {
        Invalid(int status, HttpCall call) {
            this(
                    status,
                    call,
                    head -> head + "Content-Length: " + call.body().length() + "\r\n\r\n"
                            + new String(call.body().toByteArray(), ISO_8859_1));
        }
    }

    private final Deck<Invalid> malformed;
    private final Deck<Invalid> unauthorized;

    InvalidRequests(Draws draws) {
        malformed = new Deck<>(malformed(), draws);
        unauthorized = new Deck<>(unauthorized(), draws);
    }

    private static List<Invalid> malformed() {
        HttpCall put = new HttpCall("PUT", "/v1/kv/bad", Bytes.EMPTY);
        List<Invalid> all = new ArrayList<>(List.of(
                new Invalid(400, HttpCall.get("/v1/kv/" + "k".repeat(KvOperation.KEY_BYTES_MAX + 1))),
                new Invalid(414, HttpCall.get("/v1/kv/" + "k".repeat(65 << 10))),
                new Invalid(431, put.withHeader("Padding", "p".repeat(17 << 10))),
                new Invalid(413, put, head -> head + "Content-Length: 9000000\r\n\r\n"),
                new Invalid(400, put, head -> head + "Content-Length: many\r\n\r\n"),
                new Invalid(400, put, head -> head + "Transfer-Encoding: chunked\r\n\r\nzz\r\n"),
                new Invalid(400, HttpCall.get("/v1/kv/\u00ff")),
                new Invalid(501, put, head -> head + "Transfer-Encoding: gzip, chunked\r\n\r\n0\r\n\r\n"),
                new Invalid(505, put, head -> head.replace("HTTP/1.1", "HTTP/2.0") + "\r\n"),
                new Invalid(400, new HttpCall("POST", V1Api.BATCH, Batch.join(List.of(transfer()))))));
        for (String line : WELL_FRAMED) {
            String[] words = line.split(" ", 4);
            HttpCall call = new HttpCall(words[1], words[2], words.length > 3 ? words[3] + "\r\n" : "", Bytes.EMPTY);
            all.add(new Invalid(Integer.parseInt(words[0]), Credentials.withToken(call, Credentials.ADMIN_TOKEN)));
        }
        return all;
    }

    /** Returns an administrative RPC, which names a node that does not exist. */
    private static Bytes transfer() {
        return KvCodec.encode(new KvRequest(new RequestId(1, 1), new TransferLeadership(NodeId.of(999))));
    }

    private static List<Invalid> unauthorized() {
        List<Invalid> all = new ArrayList<>(List.of(new Invalid(403, new HttpCall("POST", V1Api.RPC, transfer()))));
        for (String line : List.of(
                "GET /v1/snapshot",
                "HEAD /v1/snapshot?",
                "DELETE /v1/members/999",
                "POST /v1/members/999/lead",
                "DELETE /999",
                "POST /999")) {
            all.add(new Invalid(403, call(line)));
        }
        for (String line :
                List.of("GET /v1/kv/bad", "PUT /bad", "GET /v1/watch?wait=0", "POST /v1/batch", "GET /metrics")) {
            String wrong = all.size() % 2 == 0 ? Credentials.USER_TOKEN + "x" : Credentials.USER_TOKEN.substring(0, 16);
            all.add(new Invalid(401, Credentials.withToken(call(line), wrong)));
            all.add(new Invalid(401, call(line), head -> head.replaceFirst("Authorization.*\r\n", "") + "\r\n"));
        }
        return all;
    }

    private static HttpCall call(String line) {
        String[] words = line.split(" ", 2);
        return new HttpCall(words[0], words[1], Bytes.EMPTY);
    }

    void sendMalformed(Turn turn) {
        send(turn, malformed, REQUESTS_PER_TURN);
    }

    /** Sends requests with a wrong, missing or insufficient token. */
    void sendUnauthorized(Turn turn) {
        send(turn, unauthorized, REQUESTS_PER_TURN);
    }

    /** Stops in the middle of a request, on a connection for which the reader does not wait. */
    static void sendStalled(Turn turn) {
        KeepAliveClient http = turn.load.stalledClient();
        if (http.isIdle()) {
            String text = turn.head(call("PUT /v1/kv/bad")) + turn.any(List.of("", "Content-Length: 2\r\n\r\n1"));
            Consumer<Response> check = response -> turn.require(
                    response.status() == 408 || !turn.load.availability().respondsSince(turn.machine, turn.start),
                    () -> "a request that stalled on " + NodeServers.host(turn.machine) + " must get 408, but got "
                            + response);
            http.send(
                    turn.machine,
                    new HttpConnections.Requests(text, 0, 1),
                    STALL,
                    responses -> check.accept(Response.of(responses.get(0))),
                    check);
        }
        turn.end();
    }

    private static void send(Turn turn, Deck<Invalid> deck, int left) {
        if (left == 0 || turn.hasFailed()) {
            turn.end();
            return;
        }
        Invalid invalid = deck.next();
        turn.send(
                invalid.call,
                new HttpConnections.Requests(invalid.framing.apply(turn.head(invalid.call)), 0, 1),
                responses -> {
                    Response response = responses.get(0);
                    turn.require(
                            response.status() == invalid.status
                                    || response.status() == Response.NONE
                                    || response.status() == Response.NOT_SENT,
                            () -> "the invalid request " + invalid.call + " must get " + invalid.status + ", but got "
                                    + response);
                    send(turn, deck, left - 1);
                });
    }
}
