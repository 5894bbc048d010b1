package dev.ariadne.kvstore.internal.http;

import com.google.gson.JsonObject;
import dev.ariadne.raft.log.Bytes;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/**
 * An HTTP response.
 *
 * @param revision the revision of the key that the response is about, or 0. Nearly every response has one, so its
 *     headers are encoded without a map.
 * @param rest the streamed content of unknown length, or null if {@code body} is complete
 */
record ApiResponse(
        int status,
        String contentType,
        Bytes body,
        long revision,
        Map<String, String> otherHeaders,
        @Nullable HttpParts rest) {
    static final ApiResponse NO_CONTENT = new ApiResponse(204, "", Bytes.EMPTY, Map.of());

    ApiResponse(int status, String contentType, Bytes body, Map<String, String> headers) {
        this(status, contentType, body, 0, headers, null);
    }

    static ApiResponse parts(HttpParts parts) {
        return new ApiResponse(200, BINARY, Bytes.EMPTY, 0, Map.of(), parts);
    }

    static final String BINARY = "application/octet-stream";
    private static final String TEXT = "text/plain; charset=utf-8";
    private static final String JSON = "application/json";
    private static final int LINE_CHARS_MAX = 800;

    static ApiResponse bytes(Bytes body) {
        return new ApiResponse(200, BINARY, body, Map.of());
    }

    static ApiResponse json(JsonObject json) {
        return json(200, json);
    }

    private static ApiResponse json(int status, JsonObject json) {
        return new ApiResponse(status, JSON, Bytes.utf8(json + "\n"), Map.of());
    }

    static ApiResponse text(String contentType, Bytes text) {
        return new ApiResponse(200, contentType, text, Map.of());
    }

    /** Returns a response whose body is one line of plain text. A long line quotes a long input, and loses its middle. */
    static ApiResponse line(int status, String text) {
        String line = text.length() <= LINE_CHARS_MAX
                ? text
                : text.substring(0, LINE_CHARS_MAX / 2) + "…" + text.substring(text.length() - LINE_CHARS_MAX / 2);
        return new ApiResponse(status, TEXT, Bytes.utf8(line + "\n"), Map.of());
    }

    /** Returns a 503 response that invites the client to retry. */
    static ApiResponse unavailable(String reason) {
        return line(503, reason).with("Retry-After", "1");
    }

    static ApiResponse notModified(Map<String, String> headers) {
        return new ApiResponse(304, "", Bytes.EMPTY, headers);
    }

    /** @param methods omits HEAD, which every GET route supports */
    static ApiResponse notAllowed(String methods) {
        String allowed = methods.replace("GET", "GET, HEAD");
        return line(405, "the allowed methods are " + allowed).with("Allow", allowed);
    }

    ApiResponse with(String header, String value) {
        Map<String, String> all = new TreeMap<>(otherHeaders);
        all.put(header, value);
        return new ApiResponse(status, contentType, body, revision, all, rest);
    }

    /** Returns this response with the headers that identify the revision of a key. */
    ApiResponse ofRevision(long keyRevision) {
        return new ApiResponse(status, contentType, body, keyRevision, otherHeaders, rest);
    }

    /** Returns the headers, including those for the revision. */
    Map<String, String> headers() {
        Map<String, String> all = new TreeMap<>(otherHeaders);
        if (revision != 0) {
            all.put(TagConditions.ETAG, TagConditions.tag(revision));
            all.put("Revision", Long.toString(revision));
        }
        return all;
    }

    /** Returns this response as a completed future. */
    CompletableFuture<ApiResponse> atOnce() {
        return CompletableFuture.completedFuture(this);
    }

    /**
     * Converts a plain-text response to a JSON object with the fields {@code error} and {@code message}. Other
     * responses are unchanged.
     */
    ApiResponse lineInJson() {
        if (!contentType.equals(TEXT)) {
            return this;
        }
        JsonObject json = new JsonObject();
        json.addProperty("error", error(status));
        json.addProperty("message", body.toUtf8().strip());
        ApiResponse answer = json(status, json);
        return new ApiResponse(status, JSON, answer.body(), headers());
    }

    private static String error(int status) {
        return switch (status) {
            case 400, 415, 501 -> "malformed";
            case 401 -> "unauthorized";
            case 403 -> "forbidden";
            case 404 -> "not-found";
            case 405 -> "not-allowed";
            case 408 -> "too-slow";
            case 409 -> "conflict";
            case 410 -> "gone";
            case 412 -> "condition-failed";
            case 413, 414, 431 -> "too-large";
            case 503 -> "not-done";
            case 504 -> "unknown-outcome";
            case 507 -> "store-full";
            default -> "internal";
        };
    }
}
