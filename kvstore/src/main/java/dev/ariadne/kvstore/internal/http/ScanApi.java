package dev.ariadne.kvstore.internal.http;

import com.google.gson.JsonArray;
import com.google.gson.JsonObject;
import dev.ariadne.kvstore.client.Outcome;
import dev.ariadne.kvstore.command.KvOperation;
import dev.ariadne.kvstore.command.KvOperation.Leased;
import dev.ariadne.kvstore.command.KvOperation.Range;
import dev.ariadne.kvstore.command.KvOperation.Read;
import dev.ariadne.kvstore.command.KvOperation.Stale;
import dev.ariadne.kvstore.command.KvOperation.Watch;
import dev.ariadne.kvstore.command.KvReply;
import dev.ariadne.kvstore.command.Result;
import dev.ariadne.raft.log.Bytes;
import java.time.Duration;
import java.util.Base64;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/**
 * Serves range reads and watches. In the JSON responses, keys are percent-encoded as in a path, and values are
 * Base64-encoded.
 */
final class ScanApi {
    private static final int LIMIT = 100;
    private static final long WAIT_SECONDS = 30;
    private static final long WAIT_SECONDS_MAX = 60;

    private final HttpApi.Backend backend;

    ScanApi(HttpApi.Backend backend) {
        this.backend = backend;
    }

    CompletableFuture<ApiResponse> range(String parameters) {
        Query query = new Query(parameters, "prefix", "after", "limit", "consistency");
        Read range = new Range(prefix(query), query.bytes("after"), limit(query));
        return read(backend, query, range).thenApply(outcome -> answer(range, outcome));
    }

    private static ApiResponse answer(Read range, Outcome outcome) {
        if (!(outcome instanceof Outcome.Done done && done.result() instanceof Result.Page page)) {
            return OutcomeResponses.of(range, outcome);
        }
        JsonArray pairs = new JsonArray();
        page.pairs().forEach(pair -> pairs.add(json(pair.key(), pair.value(), pair.revision())));
        JsonObject json = new JsonObject();
        json.addProperty("revision", page.revision());
        json.add("pairs", pairs);
        json.addProperty(
                "next",
                page.more()
                        ? PercentCode.encode(page.pairs().get(pairs.size() - 1).key())
                        : null);
        return ApiResponse.json(json);
    }

    /** @param gone completes when the client disconnects */
    CompletableFuture<ApiResponse> watch(String parameters, CompletableFuture<Void> gone) {
        Query query = new Query(parameters, "prefix", "after", "limit", "wait");
        long seconds = query.number("wait", WAIT_SECONDS, 0, WAIT_SECONDS_MAX);
        long after = query.number("after", 0, 0, Long.MAX_VALUE);
        Watch watch = new Watch(
                prefix(query), after, limit(query), Duration.ofSeconds(seconds).toNanos());
        return backend.readHere(watch, gone).thenApply(outcome -> answer(watch, outcome));
    }

    private static ApiResponse answer(Watch watch, Outcome outcome) {
        if (outcome instanceof Outcome.Done done && done.result() instanceof Result.Changes found) {
            JsonArray changes = new JsonArray();
            found.changes().forEach(change -> changes.add(json(change.key(), change.value(), change.revision())));
            JsonObject json = new JsonObject();
            json.addProperty("revision", found.revision());
            json.add("changes", changes);
            return ApiResponse.json(json);
        } else if (outcome instanceof Outcome.Done done && done.result() instanceof Result.Forgotten forgotten) {
            String problem = watch.after() > forgotten.oldest()
                    ? "revision " + watch.after() + " does not belong to this cluster"
                    : "changes up to revision " + forgotten.oldest() + " are no longer retained";
            String remedy =
                    "read the current keys (GET /v1/kv?prefix=PREFIX) and watch after the revision of that response";
            return ApiResponse.line(410, problem + ": " + remedy);
        } else if (outcome instanceof Outcome.Refused refused && refused.last() == KvReply.Reason.NOT_LEADER) {
            return ApiResponse.unavailable(
                    "this node has not caught up with a leader, so it may lack changes; retry on another node");
        }
        return OutcomeResponses.of(watch, outcome);
    }

    /** Executes a read with the consistency level that the query specifies. */
    static CompletableFuture<Outcome> read(HttpApi.Backend backend, Query query, Read read) {
        return switch (query.word("consistency", "linearizable", "lease", "stale")) {
            case "stale" -> backend.readHere(new Stale(read));
            case "lease" -> backend.execute(new Leased(read));
            default -> backend.execute(read);
        };
    }

    private static Bytes prefix(Query query) {
        return Objects.requireNonNullElse(query.bytes("prefix"), Bytes.EMPTY);
    }

    private static int limit(Query query) {
        return (int) query.number("limit", LIMIT, 1, KvOperation.PAGE_MAX);
    }

    private static JsonObject json(Bytes key, @Nullable Bytes value, long revision) {
        JsonObject json = new JsonObject();
        json.addProperty("key", PercentCode.encode(key));
        json.addProperty("value", value == null ? null : Base64.getEncoder().encodeToString(value.toByteArray()));
        json.addProperty("revision", revision);
        return json;
    }
}
