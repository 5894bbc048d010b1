package dev.ariadne.scenarios.production;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import com.google.common.base.Splitter;
import dev.ariadne.kvstore.client.Outcome;
import dev.ariadne.kvstore.command.KvCodec;
import dev.ariadne.kvstore.command.KvOperation;
import dev.ariadne.kvstore.command.KvReply;
import dev.ariadne.kvstore.command.KvRequest;
import dev.ariadne.kvstore.command.RequestId;
import dev.ariadne.kvstore.command.Result;
import dev.ariadne.kvstore.internal.http.Batch;
import dev.ariadne.kvstore.internal.http.V1Api;
import dev.ariadne.raft.codec.CodecException;
import dev.ariadne.raft.log.Bytes;
import dev.ariadne.scenarios.machines.HttpConnections;
import dev.ariadne.scenarios.machines.store.HttpCall;
import dev.ariadne.scenarios.machines.store.LargeValues;
import dev.ariadne.scenarios.machines.store.NodeServers;
import dev.ariadne.scenarios.production.RequestKind.Recorded;
import dev.ariadne.scenarios.production.RequestKind.SelfChecking;
import dev.ariadne.scenarios.workload.PlannedOperation.Kind;
import dev.ariadne.sim.world.Draws;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Consumer;

/** The requests of the store's HTTP API that the readers send. The operator sends those that change the members. */
final class StoreRequests {
    static final List<Kind> GET = List.of(Kind.GET);
    static final List<Kind> UPDATES = List.of(Kind.PUT, Kind.PUT, Kind.CAS, Kind.REVISE, Kind.DELETE);
    static final Outcome NO_RESULT = new Outcome.Refused(null);

    static final RequestKind SESSION =
            new Recorded("session", UPDATES, (turn, update, then) -> turn.memory.session.update(turn, update, then));
    static final RequestKind MEMBERS = new SelfChecking("members", StoreRequests::listMembers);

    private static final List<Kind> PUTS = List.of(Kind.PUT, Kind.CAS);

    /** No key has this revision, and it is further ahead than any cluster can be. */
    private static final long UNUSED_REVISION = 999_999_999_999_999_999L;

    private StoreRequests() {}

    /** Returns all kinds. A kind with many cases occurs several times. */
    static List<RequestKind> all(boolean hasTokens, Draws draws) {
        InvalidRequests invalid = new InvalidRequests(draws);
        List<RequestKind> all = new ArrayList<>(List.of(
                new Recorded("lease-read", List.of(Kind.LEASED), Turn::execute),
                new Recorded("scan", List.of(Kind.RANGE), Turn::execute),
                new Recorded(
                        "lease-scan",
                        List.of(Kind.RANGE),
                        (turn, range, then) -> turn.execute(new KvOperation.Leased((KvOperation.Read) range), then)),
                new Recorded("stale-scan", List.of(Kind.STALE), Turn::execute),
                new Recorded("raftexample-get", GET, StoreRequests::asRaftExample),
                new Recorded("raftexample-put", List.of(Kind.PUT), StoreRequests::asRaftExample),
                new Recorded("failed-condition", GET, StoreRequests::asFailedCondition),
                new Recorded("chunked", PUTS, StoreRequests::inChunks),
                new Recorded("expect-continue", PUTS, StoreRequests::afterContinue),
                new Recorded("closing", GET, StoreRequests::asLastRequest),
                new Recorded("rpc", GET, (turn, get, then) -> asRpc(turn, V1Api.RPC, get, then)),
                new Recorded("batch", GET, (turn, get, then) -> asRpc(turn, V1Api.BATCH, get, then)),
                new SelfChecking("pipeline", turn -> turn.memory.key.sendPipeline(turn)),
                new SelfChecking("truncated", turn -> turn.memory.key.sendTruncated(turn)),
                new SelfChecking("binary-scan", turn -> turn.memory.key.scan(turn)),
                new SelfChecking("binary-watch", turn -> turn.memory.key.watch(turn)),
                new SelfChecking("stalled", InvalidRequests::sendStalled),
                new SelfChecking("abandoned-watch", StoreRequests::abandonWatch),
                new SelfChecking(
                        "health",
                        turn -> turn.finishWith(
                                Credentials.withToken(HttpCall.get("/health"), "none"),
                                health -> health.status() == 200)),
                MEMBERS));
        List<RequestKind> frequent = List.of(
                SESSION,
                new Recorded("update", UPDATES, Turn::execute),
                new SelfChecking("snapshot", StoreRequests::download),
                new SelfChecking("conditions", turn -> turn.memory.key.sendConditions(turn)),
                new SelfChecking("watch", turn -> watch(turn, StoreRequests::watchPromptly)),
                new SelfChecking("invalid", invalid::sendMalformed));
        all.addAll(frequent);
        all.addAll(frequent);
        if (hasTokens) {
            all.add(new SelfChecking("unauthorized", invalid::sendUnauthorized));
        }
        return all;
    }

    static Bytes key(KvOperation operation) {
        return operation instanceof KvOperation.Update update ? update.key() : ((KvOperation.Get) operation).key();
    }

    private static void asRaftExample(Turn turn, KvOperation operation, Consumer<Outcome> then) {
        HttpCall call = HttpCall.of(operation);
        turn.execute(operation, new HttpCall(call.method(), key(operation).toUtf8(), call.body()), then);
    }

    /** Reads a key by a deletion whose condition cannot hold. The revision in the response identifies the value. */
    private static void asFailedCondition(Turn turn, KvOperation get, Consumer<Outcome> then) {
        HttpCall call = HttpCall.of(new KvOperation.IfRevision(UNUSED_REVISION, new KvOperation.Delete(key(get))));
        turn.send(call, response -> {
            turn.require(response.isFailure() || response.status() == 412, () -> call + " got " + response);
            Optional<Result> value = response.revision() == 0
                    ? Optional.of(new Result.Value(null, 0))
                    : turn.load
                            .changeAt(response.revision())
                            .map(change -> new Result.Value(
                                    LargeValues.expand(Objects.requireNonNull(change.value())), change.revision()));
            then.accept(response.status() == 412 && value.isPresent() ? new Outcome.Done(value.get()) : NO_RESULT);
        });
    }

    private static void inChunks(Turn turn, KvOperation put, Consumer<Outcome> then) {
        HttpCall call = HttpCall.of(put).withHeader("Transfer-Encoding", "chunked");
        StringBuilder text = new StringBuilder(turn.head(call)).append("\r\n");
        for (String chunk : Splitter.fixedLength(1 + call.body().length() / 3)
                .split(call.body().toUtf8())) {
            text.append(Integer.toHexString(chunk.length()))
                    .append("\r\n")
                    .append(chunk)
                    .append("\r\n");
        }
        text.append(turn.any(List.of("0\r\n\r\n", "0\r\nChecked: yes\r\n\r\n")));
        sendFramed(turn, put, new HttpConnections.Requests(text.toString(), 0, 1), then);
    }

    private static void afterContinue(Turn turn, KvOperation put, Consumer<Outcome> then) {
        HttpCall call = HttpCall.of(put).withHeader("Expect", "100-continue");
        String text = new String(turn.http.message(turn.machine, call).encode(), ISO_8859_1);
        sendFramed(turn, put, new HttpConnections.Requests(text, call.body().length(), 2), then);
    }

    /** Sends a read as an old client or a proxy does, after which the node closes the connection. */
    private static void asLastRequest(Turn turn, KvOperation get, Consumer<Outcome> then) {
        String head = turn.head(HttpCall.of(get));
        String text = turn.draws.nextBoolean()
                ? head.replace("HTTP/1.1", "HTTP/1.0")
                : head.replace("GET /", "GET http://" + NodeServers.host(turn.machine) + "/") + "Connection: close\r\n";
        sendFramed(turn, get, new HttpConnections.Requests(text + "\r\n", 0, 1), then);
    }

    private static void sendFramed(
            Turn turn, KvOperation operation, HttpConnections.Requests requests, Consumer<Outcome> then) {
        HttpCall call = HttpCall.of(operation);
        turn.send(
                call,
                requests,
                responses -> then.accept(turn.http.outcome(operation, call, responses.get(responses.size() - 1))));
    }

    /** Sends a get in the binary protocol. In a batch, a stale read follows it, whose reply is ready first but must come second. */
    private static void asRpc(Turn turn, String route, KvOperation get, Consumer<Outcome> then) {
        RequestId id = new RequestId(turn.draws.nextLong(), 1);
        Bytes request = KvCodec.encode(new KvRequest(id, (KvOperation.Read) get));
        Bytes stale = KvCodec.encode(
                new KvRequest(new RequestId(id.client(), 2), new KvOperation.Stale((KvOperation.Read) get)));
        boolean isBatch = route.equals(V1Api.BATCH);
        turn.send(new HttpCall("POST", route, isBatch ? Batch.join(List.of(request, stale)) : request), response -> {
            turn.require(response.isFailure() || response.status() == 200, () -> route + " got " + response);
            try {
                KvReply reply = response.status() != 200
                        ? new KvReply.Unknown(id)
                        : KvCodec.decodeReply(
                                isBatch ? Batch.split(response.body()).get(0) : response.body());
                turn.require(reply.id().equals(id), () -> "the request " + id + " to " + route + " got " + reply);
                then.accept(reply instanceof KvReply.Done done ? new Outcome.Done(done.result()) : NO_RESULT);
            } catch (CodecException e) {
                throw new AssertionError(route + " returned a malformed reply", e);
            }
        });
    }

    /** Continues the reader's watch, or waits for the next change. */
    static void watch(Turn turn, RequestKind.Sender sender) {
        long newest = turn.load.newestRevision();
        long after = turn.memory.watched == 0 || turn.draws.nextInt(3) == 0 ? newest : turn.memory.watched;
        Bytes prefix = Bytes.utf8(turn.load.prefix() + turn.any(List.of("", "", "s0")));
        KvOperation watch = new KvOperation.Watch(
                prefix,
                after,
                turn.any(List.of(2, 100, 100)),
                Duration.ofSeconds(1).toNanos());
        sender.send(turn, watch, turn.load.observe(watch, outcome -> {
            if (outcome instanceof Outcome.Done done && done.result() instanceof Result.Changes found) {
                turn.memory.watched = found.revision();
            } else if (outcome instanceof Outcome.Done done && done.result() instanceof Result.Forgotten forgotten) {
                turn.require(
                        forgotten.oldest() > after,
                        () -> watch + " got " + forgotten + ", although its revision belongs to this cluster");
                turn.memory.watched = forgotten.oldest();
            }
            turn.end();
        }));
    }

    /** A healthy node must end a watch when it applies a change, and not only when the wait of a second is over. */
    private static void watchPromptly(Turn turn, KvOperation watch, Consumer<Outcome> then) {
        long[] early = {0};
        turn.cluster.sim.after(Deployment.RETRY_PAUSE, () -> early[0] = turn.load.newestRevision());
        turn.execute(watch, outcome -> {
            if (outcome instanceof Outcome.Done done
                    && done.result() instanceof Result.Changes found
                    && turn.cluster.since(turn.start).toSeconds() >= 1
                    && turn.load.availability().followsLeader(turn.machine, turn.start)
                    && !turn.load.availability().wasSlow(turn.start)) {
                turn.require(
                        found.revision() >= early[0]
                                && found.changes().stream().allMatch(change -> change.revision() > early[0]),
                        () -> watch + " took a second to return " + LargeValues.abbreviate(found)
                                + ", although a client had soon seen revision " + early[0]);
            }
            then.accept(outcome);
        });
    }

    /** Disconnects from a watch that would wait for a minute. {@link IdleAudit} finds it if the node keeps it. */
    private static void abandonWatch(Turn turn) {
        HttpCall call = HttpCall.get("/v1/watch?prefix=unused&wait=60&after=" + turn.load.newestRevision());
        turn.http.send(turn.machine, call, NodeServers.POLL, response -> turn.end());
    }

    /** Downloads a backup, or only its headers. Its revision must include every acknowledged write. */
    private static void download(Turn turn) {
        long newest = turn.load.newestRevision();
        HttpCall get = Credentials.withToken(HttpCall.get(V1Api.SNAPSHOT), Credentials.ADMIN_TOKEN);
        HttpCall unchanged = get.withHeader("If-None-Match", "*");
        HttpCall call =
                turn.any(List.of(get, unchanged, new HttpCall("HEAD", get.target(), get.headers(), Bytes.EMPTY)));
        turn.send(call, response -> {
            turn.require(
                    response.isFailure()
                            || (response.status() == (call.equals(unchanged) ? 304 : 200)
                                    && response.revision() >= newest),
                    () -> call + " got " + response.status() + " with revision " + response.revision()
                            + " after a client had seen revision " + newest);
            turn.end();
        });
    }

    /** A node in a working quorum must list all nodes of that quorum as voters. */
    private static void listMembers(Turn turn) {
        Availability availability = turn.load.availability();
        turn.finishWith(
                HttpCall.get("/v1/members"),
                list -> list.status() == 200
                        && (!availability.followsLeader(turn.machine, turn.start)
                                || turn.cluster.members.stream()
                                        .allMatch(node -> list.listsVoter(node.id())
                                                || !availability.followsLeader(
                                                        node.machine().id(), turn.start))));
    }
}
