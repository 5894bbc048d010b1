package dev.ariadne.scenarios.machines.store;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;

import dev.ariadne.kvstore.client.Outcome;
import dev.ariadne.kvstore.command.KvOperation;
import dev.ariadne.kvstore.command.Result;
import dev.ariadne.raft.log.Bytes;
import dev.ariadne.sim.text.Abbreviation;
import java.net.URLDecoder;
import java.net.URLEncoder;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Translates an operation into a request of the documented HTTP API, and the response into an outcome.
 *
 * @param headers further header lines, each with its line end
 */
public record HttpCall(String method, String target, String headers, Bytes body) {
    public HttpCall(String method, String target, Bytes body) {
        this(method, target, "", body);
    }

    public static HttpCall get(String target) {
        return new HttpCall("GET", target, Bytes.EMPTY);
    }

    public static HttpCall of(KvOperation operation) {
        if (operation instanceof KvOperation.Get get) {
            return onKey("GET", get.key(), Bytes.EMPTY);
        } else if (operation instanceof KvOperation.Put put) {
            return onKey("PUT", put.key(), put.value());
        } else if (operation instanceof KvOperation.Delete delete) {
            return onKey("DELETE", delete.key(), Bytes.EMPTY);
        } else if (operation instanceof KvOperation.CompareAndSet swap) {
            Bytes expected = swap.expected();
            return onKey("PUT", swap.key(), swap.value())
                    .with(expected == null ? "absent" : "expect=" + encode(expected));
        } else if (operation instanceof KvOperation.IfRevision condition) {
            return of(condition.then()).with("revision=" + condition.revision());
        } else if (operation instanceof KvOperation.Stale stale) {
            return of(stale.read()).with("consistency=stale");
        } else if (operation instanceof KvOperation.Leased leased) {
            return of(leased.read()).with("consistency=lease");
        } else if (operation instanceof KvOperation.Range range) {
            Bytes after = range.after();
            HttpCall first = scan("/v1/kv", range.prefix(), range.limit());
            return after == null ? first : first.with("after=" + encode(after));
        }
        KvOperation.Watch watch = (KvOperation.Watch) operation;
        return scan("/v1/watch", watch.prefix(), watch.limit())
                .with("after=" + watch.after())
                .with("wait=1");
    }

    private static HttpCall onKey(String method, Bytes key, Bytes body) {
        return new HttpCall(method, "/v1/kv/" + encode(key), body);
    }

    private static HttpCall scan(String path, Bytes prefix, int limit) {
        return new HttpCall("GET", path + "?prefix=" + encode(prefix) + "&limit=" + limit, Bytes.EMPTY);
    }

    public HttpCall with(String parameter) {
        return new HttpCall(method, target + (target.contains("?") ? "&" : "?") + parameter, headers, body);
    }

    public HttpCall withHeader(String name, String value) {
        return new HttpCall(method, target, headers + name + ": " + value + "\r\n", body);
    }

    /** Returns the method and the path as the API's specification writes them, such as {@code route GET /v1/kv/{key}}. */
    public String route() {
        String path = target.split("\\?", 2)[0];
        if (path.startsWith("/v1/kv/")) {
            path = "/v1/kv/{key}";
        } else if (path.startsWith("/v1/members/")) {
            path = path.replaceFirst("members/[^/]*", "members/{id}");
        } else if (!path.startsWith("/v1/")
                && !List.of("/health", "/ready", "/metrics").contains(path)) {
            path = method.equals("POST") || method.equals("DELETE") ? "/{id}" : "/{key}";
        }
        return "route " + method + " " + path;
    }

    @Override
    public String toString() {
        return Abbreviation.unmaskedMiddle((method + " " + target + " " + headers.replace("\r\n", " ")).strip(), 200);
    }

    /** Percent-encodes any bytes for a path or a parameter. */
    public static String encode(Bytes text) {
        return URLEncoder.encode(new String(text.toByteArray(), ISO_8859_1), ISO_8859_1)
                .replace("+", "%20");
    }

    /** Returns null if the API does not allow this response to the operation. */
    public static @Nullable Outcome outcome(KvOperation operation, Response response) {
        return switch (response.status()) {
            case Response.NOT_SENT, 408, 503, 507 -> new Outcome.Refused(null);
            case Response.NONE, 504 -> new Outcome.Unknown();
            // The response to a failed condition omits the current value, so the history records only that nothing
            // changed.
            case 412 ->
                operation instanceof KvOperation.IfRevision
                        ? new Outcome.Done(new Result.RevisionDiffers(response.revision()))
                        : operation instanceof KvOperation.CompareAndSet ? new Outcome.Refused(null) : null;
            default -> done(result(operation, response));
        };
    }

    private static @Nullable Outcome done(@Nullable Result result) {
        return result == null ? null : new Outcome.Done(result);
    }

    private static @Nullable Result result(KvOperation operation, Response response) {
        int status = response.status();
        if (operation instanceof KvOperation.Stale stale) {
            return result(stale.read(), response);
        } else if (operation instanceof KvOperation.Leased leased) {
            return result(leased.read(), response);
        } else if (operation instanceof KvOperation.Get && (status == 200 || status == 404)) {
            return new Result.Value(status == 200 ? response.body() : null, response.revision());
        } else if (operation instanceof KvOperation.Delete && (status == 204 || status == 404)) {
            return new Result.Deleted(status == 204);
        } else if (operation instanceof KvOperation.Update && status == 204 && response.revision() > 0) {
            return operation instanceof KvOperation.CompareAndSet
                    ? new Result.Swapped(response.revision())
                    : new Result.Written(response.revision());
        } else if (operation instanceof KvOperation.Range && status == 200) {
            Map<?, ?> page = response.json();
            List<Result.Pair> pairs = Response.objects(page, "pairs")
                    .map(HttpCall::change)
                    .map(pair -> new Result.Pair(pair.key(), Objects.requireNonNull(pair.value()), pair.revision()))
                    .toList();
            return new Result.Page(pairs, page.get("next") != null, Response.number(page, "revision"));
        } else if (operation instanceof KvOperation.Watch && status == 200) {
            Map<?, ?> found = response.json();
            return new Result.Changes(
                    Response.objects(found, "changes").map(HttpCall::change).toList(),
                    Response.number(found, "revision"));
        } else if (operation instanceof KvOperation.Watch && status == 410) {
            return new Result.Forgotten(
                    Long.parseLong(response.body().toUtf8().replaceAll("(?s).*revision (\\d+).*", "$1")));
        }
        return null;
    }

    private static Result.Change change(Map<?, ?> object) {
        return new Result.Change(
                Bytes.utf8(URLDecoder.decode(String.valueOf(object.get("key")), UTF_8)),
                object.get("value") instanceof String value
                        ? Bytes.wrap(Base64.getDecoder().decode(value))
                        : null,
                Response.number(object, "revision"));
    }
}
