package dev.ariadne.scenarios.production;

import dev.ariadne.raft.log.Bytes;
import dev.ariadne.raft.replica.Member;
import dev.ariadne.raft.replica.Replica;
import dev.ariadne.raft.replica.ReplicaException;
import dev.ariadne.raft.replica.ReplicaStatus;
import dev.ariadne.raft.replica.RequestId;
import dev.ariadne.scenarios.machines.HttpMessage;
import dev.ariadne.scenarios.production.ProductionSettings.Commands;
import dev.ariadne.scenarios.production.Registers.Register;
import dev.ariadne.scenarios.production.Registers.Stamp;
import java.io.IOException;
import java.nio.file.Files;
import java.security.SecureRandom;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletionException;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Serves the routes of the store's HTTP API that the scenario uses, with the methods of a {@link Replica}. */
final class ReplicaRoutes {
    /** The parameter with which a client makes a write safe to retry. */
    static final String REQUEST_ID = "request=";

    /** The route of a transfer without a named successor. The store does not have it. */
    static final String ABDICATION = "/v1/abdication";

    private final Replica<Registers, Object> replica;
    private final Registers state;
    private final Commands commands;
    private final ReplicaUses uses;
    private final long process = new SecureRandom().nextLong();
    private final AtomicInteger stamps = new AtomicInteger();

    ReplicaRoutes(Replica<Registers, Object> replica, Registers state, Commands commands) {
        this.commands = commands;
        this.replica = replica;
        this.state = state;
        uses = new ReplicaUses(replica, state, this::newStamp, commands);
    }

    private Stamp newStamp() {
        return new Stamp(process, stamps.getAndIncrement());
    }

    /** Blocks until the replica has completed the request. */
    HttpMessage handle(HttpMessage request) {
        String method = request.startLine().get(0);
        String[] target = request.startLine().get(1).split("\\?", 2);
        String query = target.length > 1 ? target[1] : "";
        List<String> path = List.of(target[0].replaceFirst("^/(v1/)?", "").split("/"));
        try {
            return switch (path.get(0)) {
                case "kv" -> key(method, path.get(1), query, request.body());
                case "members" -> members(method, path, query, request);
                case "status" -> text(200, status(replica.status()));
                case "metrics" -> text(200, replica.metrics());
                case "health" -> text(replica.status().diskHung() ? 503 : 200, "");
                case "ready" ->
                    replica.ready().thenApply(ready -> text(200, "")).join();
                case "abdication" ->
                    replica.transferLeadership()
                            .thenApply(done -> text(204, ""))
                            .join();
                case "snapshot" -> response(200, 0, Bytes.wrap(uses.backUp(Files::readAllBytes)));
                case "read" -> value(uses.read(ReplicaUses.Read.valueOf(path.get(1)), path.get(2)));
                case "check" -> {
                    uses.check(ReplicaUses.Check.valueOf(path.get(1)), Integer.parseInt(path.get(2)));
                    yield text(204, "");
                }
                default -> text(500, "unknown route");
            };
        } catch (CompletionException e) {
            if (e.getCause() instanceof ReplicaException failure) {
                boolean isFinal = failure.reason() == ReplicaException.Reason.INVALID
                        && path.get(0).equals("members");
                return text(
                        failure.mayHaveEffect() ? 504 : isFinal ? 409 : 503,
                        failure.reason() + ": " + failure.getMessage());
            } else if (e.getCause() instanceof IOException failure) {
                return text(503, "cannot write the backup: " + failure.getMessage());
            }
            throw new AssertionError(e);
        } catch (IOException e) {
            return text(503, "cannot read the backup: " + e.getMessage());
        }
    }

    private static String status(ReplicaStatus status) {
        return "{\"term\":" + status.term() + ",\"leader\":" + status.leader().orElse(0) + ",\"commit\":"
                + status.commitIndex()
                + ",\"applied\":" + status.appliedIndex() + ",\"diskFull\":" + status.diskFull() + ",\"diskHung\":"
                + status.diskHung()
                + ",\"log\":{\"snapshot\":" + status.snapshotIndex() + "}}";
    }

    private HttpMessage key(String method, String key, String query, Bytes body) {
        if (method.equals("GET")) {
            return value(
                    query.equals("consistency=stale")
                            ? state.get(key)
                            : replica.read(registers -> registers.get(key)).join());
        }
        if (query.startsWith(REQUEST_ID)) {
            RequestId id = RequestId.parse(query.substring(REQUEST_ID.length()));
            Stamp stamp = new Stamp(id.client().hashCode(), (int) id.sequence());
            return result(Registers.Updated.parse(
                    stamp,
                    replica.execute(id, Registers.update(stamp, key, Registers.ANY, body))
                            .join()));
        }
        String expected = switch (query) {
            case "" -> Registers.ANY;
            case "absent" -> Registers.ABSENT;
            default -> query.substring("expect=".length());
        };
        Stamp stamp = newStamp();
        Bytes command = Registers.update(stamp, key, expected, body);
        return result(
                state.await(stamp, commands == Commands.SUBMIT ? replica.submit(command) : replica.execute(command)));
    }

    private static HttpMessage result(Registers.Updated updated) {
        return response(updated.status(), updated.revision(), Bytes.EMPTY);
    }

    private static HttpMessage value(@Nullable Register register) {
        return register == null ? text(404, "") : response(200, register.revision(), register.value());
    }

    private HttpMessage members(String method, List<String> path, String query, HttpMessage request) {
        if (path.size() == 1) {
            return text(
                    200,
                    replica.members().join().stream()
                            .map(ReplicaRoutes::json)
                            .collect(Collectors.joining(",", "{\"members\":[", "]}")));
        }
        int id = Integer.parseInt(path.get(1));
        String tag = request.header("if-match");
        String address = request.body().toUtf8();
        try {
            switch (path.size() > 2 ? path.get(2) : method) {
                case "GET" -> {
                    return member(replica.incarnation(id).join());
                }
                case "PUT", "add" ->
                    (query.equals("learner") ? replica.addLearner(id, address) : replica.addVoter(id, address)).join();
                case "move" ->
                    (query.equals("force") ? replica.forceMoveMember(id, address) : replica.moveMember(id, address))
                            .join();
                case "DELETE" ->
                    (tag.isEmpty() ? replica.removeMember(id) : replica.removeMember(id, Long.parseLong(tag))).join();
                case "lead" -> replica.transferLeadership(id).join();
                default -> {
                    return promote(id);
                }
            }
        } catch (IllegalArgumentException e) {
            return text(400, String.valueOf(e.getMessage()));
        }
        return text(204, "");
    }

    private static HttpMessage member(long incarnation) {
        return incarnation == -1
                ? text(404, "")
                : new HttpMessage("HTTP/1.1 200 -\r\nETag: " + incarnation + "\r\n", Bytes.EMPTY);
    }

    private HttpMessage promote(int id) {
        Optional<Member> member = replica.members().join().stream()
                .filter(listed -> listed.id() == id)
                .findFirst();
        member.ifPresent(learner -> replica.addVoter(id, learner.address()).join());
        return member.isPresent() ? text(204, "") : text(404, "add the node first");
    }

    private static String json(Member member) {
        return "{\"id\":" + member.id() + ",\"address\":\"" + member.address() + "\",\"role\":\""
                + (member.voter() ? "voter" : "learner") + "\"}";
    }

    private static HttpMessage text(int status, String body) {
        return response(status, 0, Bytes.utf8(body));
    }

    private static HttpMessage response(int status, long revision, Bytes body) {
        return new HttpMessage("HTTP/1.1 " + status + " -\r\nRevision: " + revision + "\r\n", body);
    }
}
