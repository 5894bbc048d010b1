package dev.ariadne.kvstore.host;

import dev.ariadne.raft.log.Bytes;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/**
 * An HTTP response.
 *
 * @param rest the streamed content of unknown length, or null if {@code body} is complete
 */
record HttpAnswer(
        int status,
        String contentType,
        Bytes body,
        Map<String, String> headers,
        @Nullable HttpParts rest) {
    static final HttpAnswer NO_CONTENT = new HttpAnswer(204, "", Bytes.EMPTY, Map.of());

    HttpAnswer(int status, String contentType, Bytes body, Map<String, String> headers) {
        this(status, contentType, body, headers, null);
    }

    static HttpAnswer parts(HttpParts parts) {
        return new HttpAnswer(200, "application/octet-stream", Bytes.EMPTY, Map.of(), parts);
    }

    private static final String TEXT = "text/plain; charset=utf-8";
    private static final String JSON = "application/json";

    static HttpAnswer bytes(Bytes body) {
        return new HttpAnswer(200, "application/octet-stream", body, Map.of());
    }

    static HttpAnswer json(JsonObject json) {
        return json(200, json);
    }

    private static HttpAnswer json(int status, JsonObject json) {
        return new HttpAnswer(status, JSON, Bytes.utf8(json + "\n"), Map.of());
    }

    static HttpAnswer text(String contentType, Bytes text) {
        return new HttpAnswer(200, contentType, text, Map.of());
    }

    /** Returns a response whose body is one line of plain text. */
    static HttpAnswer line(int status, String text) {
        return new HttpAnswer(status, TEXT, Bytes.utf8(text + "\n"), Map.of());
    }

    static HttpAnswer notAllowed(String allowed) {
        return line(405, "the allowed methods are " + allowed).with("Allow", allowed);
    }

    HttpAnswer with(String header, String value) {
        Map<String, String> all = new TreeMap<>(headers);
        all.put(header, value);
        return new HttpAnswer(status, contentType, body, all, rest);
    }

    /** Returns this response as a completed future. */
    CompletableFuture<HttpAnswer> atOnce() {
        return CompletableFuture.completedFuture(this);
    }

    /**
     * Converts a plain-text response to a JSON object with the fields {@code error} and {@code message}. Other
     * responses are unchanged.
     */
    HttpAnswer lineInJson() {
        if (!contentType.equals(TEXT)) {
            return this;
        }
        JsonObject json = new JsonObject()
                .with("error", error(status))
                .with("message", body.toUtf8().strip());
        HttpAnswer answer = json(status, json);
        return new HttpAnswer(status, JSON, answer.body(), headers);
    }

    private static String error(int status) {
        return switch (status) {
            case 400 -> "malformed";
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
            default -> "internal";
        };
    }
}
