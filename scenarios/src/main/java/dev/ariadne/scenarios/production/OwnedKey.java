package dev.ariadne.scenarios.production;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import dev.ariadne.raft.log.Bytes;
import dev.ariadne.scenarios.machines.HttpConnections;
import dev.ariadne.scenarios.machines.store.HttpCall;
import dev.ariadne.scenarios.machines.store.Response;
import java.net.URLDecoder;
import java.util.ArrayList;
import java.util.Base64;
import java.util.Collections;
import java.util.List;
import java.util.OptionalInt;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A key that only one reader uses, so that a model predicts every response exactly. The key and its values are arbitrary bytes. After an
 * indeterminate update, the reader continues with a new key.
 */
final class OwnedKey {
    private static final int REQUESTS_PER_TURN = 3;
    private static final String KEY_CHARACTERS = "/ +%?&=#.\"\0\n\u00e9\u00ff";

    /** The percent-encoded key, or null before its first use. */
    private @Nullable String key;

    private Bytes value = Bytes.EMPTY;

    /** Zero while the key is absent. */
    private long revision;

    /** The values of all changes in Base64, with "null" for a deletion. */
    private final List<String> changes = new ArrayList<>();

    private long firstRevision;

    /** A request, and the status with which its condition fails, if it does. */
    private record Conditional(HttpCall call, OptionalInt rejection) {
        Conditional(HttpCall call, boolean holds, int otherwise) {
            this(call, holds ? OptionalInt.empty() : OptionalInt.of(otherwise));
        }
    }

    /** Sends a few requests with random conditions. */
    void sendConditions(Turn turn) {
        sendConditions(turn, REQUESTS_PER_TURN);
    }

    private void sendConditions(Turn turn, int left) {
        if (left == 0 || turn.hasFailed()) {
            turn.end();
            return;
        }
        HttpCall plain = call(turn, turn.any(List.of("PUT", "PUT", "PUT", "DELETE", "GET", "HEAD")));
        Conditional request =
                isRead(plain) || turn.draws.nextBoolean() ? withHeaders(turn, plain) : withParameter(turn, plain);
        Consumer<Response> then = response -> {
            apply(turn, request, response);
            sendConditions(turn, left - 1);
        };
        if (plain.method().equals("PUT") && turn.draws.nextInt(4) == 0) {
            turn.memory.session.send(turn, request.call, then);
        } else {
            turn.send(request.call, then);
        }
    }

    /** Sends several requests without waiting. They must take effect in order. */
    void sendPipeline(Turn turn) {
        List<HttpCall> calls = Stream.of("PUT", "GET", turn.any(List.of("PUT", "DELETE")), "GET")
                .map(method -> call(turn, method))
                .toList();
        var requests = HttpConnections.Requests.of(calls.stream()
                .map(call -> turn.http.message(turn.machine, call))
                .toList());
        turn.send(calls.get(0), requests, responses -> {
            for (int i = 0; i < responses.size() && key != null; i++) {
                apply(turn, new Conditional(calls.get(i), OptionalInt.empty()), responses.get(i));
            }
            turn.end();
        });
    }

    /** Abandons a PUT in the middle of its body. Later requests would show if the node had stored a part of the value. */
    void sendTruncated(Turn turn) {
        String framing =
                turn.any(List.of("Content-Length: 9\r\n\r\npart", "Transfer-Encoding: chunked\r\n\r\n4\r\npart\r\n"));
        turn.http.send(
                turn.machine,
                new HttpConnections.Requests(turn.head(call(turn, "PUT")) + framing, 0, 1),
                Deployment.RETRY_PAUSE,
                responses -> {
                    turn.require(
                            Response.of(responses.get(0)).isFailure(),
                            () -> "an incomplete request got "
                                    + responses.get(0).status());
                    turn.end();
                },
                timeout -> sendConditions(turn, 1));
    }

    /** Finds the key with a scan, whose JSON must preserve its bytes. */
    void scan(Turn turn) {
        String prefix = key(turn);
        turn.finishWith(
                HttpCall.get("/v1/kv?prefix=" + prefix),
                page -> page.status() == 200
                        && Response.objects(page.json(), "pairs")
                                .map(pair -> decode(String.valueOf(pair.get("key"))) + " " + pair.get("value") + " "
                                        + pair.get("revision"))
                                .toList()
                                .equals(
                                        revision == 0
                                                ? List.of()
                                                : List.of(decode(prefix) + " "
                                                        + Base64.getEncoder().encodeToString(value.toByteArray()) + " "
                                                        + revision)));
    }

    /** Watches the key from its first change on. A node that lags may omit only the latest changes. */
    void watch(Turn turn) {
        String prefix = key(turn);
        long after = changes.isEmpty() ? turn.load.newestRevision() : firstRevision - 1;
        turn.finishWith(HttpCall.get("/v1/watch?wait=0&prefix=" + prefix + "&limit=1000&after=" + after), response -> {
            if (response.status() != 200) {
                return response.status() == 410;
            }
            List<String> found = Response.objects(response.json(), "changes")
                    .map(change -> String.valueOf(change.get("value")))
                    .toList();
            boolean isComplete = revision > 0 && Response.number(response.json(), "revision") >= revision;
            return isComplete ? found.equals(changes) : Collections.indexOfSubList(changes, found) == 0;
        });
    }

    private static String decode(String encoded) {
        return URLDecoder.decode(encoded, ISO_8859_1);
    }

    private String key(Turn turn) {
        if (key == null) {
            key = "own-" + turn.load.newName() + "-" + HttpCall.encode(randomBytes(turn, 6));
            revision = 0;
            changes.clear();
        }
        return key;
    }

    private HttpCall call(Turn turn, String method) {
        String target = turn.draws.nextInt(4) == 0
                ? "/v1/kv/?key=" + key(turn).replace("%20", "+")
                : "/v1/kv/" + key(turn).replace("%2B", "+");
        return new HttpCall(
                method, target, method.equals("PUT") ? randomBytes(turn, turn.draws.nextInt(4)) : Bytes.EMPTY);
    }

    private static Bytes randomBytes(Turn turn, int length) {
        byte[] bytes = new byte[length];
        for (int i = 0; i < length; i++) {
            bytes[i] = (byte) KEY_CHARACTERS.charAt(turn.draws.nextInt(KEY_CHARACTERS.length()));
        }
        return Bytes.wrap(bytes);
    }

    private static boolean isRead(HttpCall call) {
        return call.method().equals("GET") || call.method().equals("HEAD");
    }

    private Conditional withParameter(Turn turn, HttpCall call) {
        long named = turn.any(List.of(revision, revision, 0L, revision + 1));
        Bytes expected = turn.any(List.of(value, value, Bytes.EMPTY));
        return switch (call.method().equals("PUT") ? turn.draws.nextInt(4) : 0) {
            case 0 -> new Conditional(call.with("revision=" + named), named == revision, 412);
            case 1 ->
                new Conditional(
                        call.with("expect=" + HttpCall.encode(expected)), revision > 0 && expected.equals(value), 412);
            case 2 -> new Conditional(call.with(turn.any(List.of("absent", "absent=true"))), revision == 0, 412);
            default -> new Conditional(call.with("absent=false"), OptionalInt.empty());
        };
    }

    /** Follows RFC 9110, section 13. A weak tag matches only in {@code If-None-Match}, and status 404 takes precedence over a condition. */
    private Conditional withHeaders(Turn turn, HttpCall call) {
        String own = Turn.tag(revision);
        String other = Turn.tag(revision + 1);
        String tags = turn.any(List.of("*", "*", own, other, other + ", " + own, "W/" + own));
        boolean matches = revision > 0 && !tags.equals(other);
        boolean isMissing = revision == 0 && !call.method().equals("PUT");
        return turn.draws.nextBoolean()
                ? new Conditional(
                        call.withHeader("If-Match", tags), isMissing || (matches && !tags.startsWith("W/")), 412)
                : new Conditional(call.withHeader("If-None-Match", tags), !matches, isRead(call) ? 304 : 412);
    }

    private void apply(Turn turn, Conditional request, Response response) {
        HttpCall call = request.call;
        if (response.isFailure()) {
            key = response.isIndeterminate() && !isRead(call) ? null : key;
            return;
        }
        boolean isPut = call.method().equals("PUT");
        int status = request.rejection.orElse(revision == 0 && !isPut ? 404 : isRead(call) ? 200 : 204);
        boolean hasRightData = switch (status) {
            case 200 ->
                response.revision() == revision
                        && (call.method().equals("HEAD") || response.body().equals(value));
            case 204 -> !isPut || response.revision() > revision;
            default -> response.revision() == 0 || response.revision() == revision;
        };
        turn.require(
                response.status() == status && hasRightData,
                () -> call + " got " + response + " with revision " + response.revision() + ", but must get " + status
                        + ", because the key "
                        + (revision == 0
                                ? "is absent"
                                : "has '" + HttpCall.encode(value) + "' at revision " + revision));
        if (status == 204) {
            value = call.body();
            revision = isPut ? response.revision() : 0;
            firstRevision = changes.isEmpty() ? revision : firstRevision;
            changes.add(isPut ? Base64.getEncoder().encodeToString(value.toByteArray()) : "null");
        }
    }
}
