package dev.ariadne.scenarios.machines.store;

import dev.ariadne.checker.edn.JsonParser;
import dev.ariadne.raft.log.Bytes;
import dev.ariadne.scenarios.machines.HttpMessage;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;

/**
 * The result of an HTTP request.
 *
 * @param status an HTTP status, {@link #NOT_SENT} or {@link #NONE}
 * @param revision the header {@code Revision}, or zero
 * @param tag the header {@code ETag}, or an empty string
 * @param body the body, or the client's error message if no response arrived
 */
public record Response(int status, long revision, String tag, Bytes body) {
    /** The client could not connect. */
    public static final int NOT_SENT = 0;

    /** The request may have arrived, but no complete response did. */
    public static final int NONE = -1;

    public Response(int status, long revision, Bytes body) {
        this(status, revision, "", body);
    }

    public static Response of(HttpMessage message) {
        return new Response(message.status(), message.number("revision"), message.header("etag"), message.body());
    }

    /** Returns whether the response is missing, or reports that the service is unavailable. */
    public boolean isFailure() {
        return isIndeterminate() || status == NOT_SENT || status == 408 || status == 503 || status == 507;
    }

    /** Returns whether the request may have taken effect, or may still do so. */
    public boolean isIndeterminate() {
        return status == NONE || status == 504;
    }

    public Map<?, ?> json() {
        return (Map<?, ?>) Objects.requireNonNull(JsonParser.parseOne("response", body.toUtf8()));
    }

    public static long number(Map<?, ?> object, String field) {
        return object.get(field) instanceof Long number ? number : 0;
    }

    /** Returns whether the response is a list of members that includes the given voter. */
    public boolean listsVoter(int id) {
        return status == 200
                && objects(json(), "members")
                        .anyMatch(member -> number(member, "id") == id && "voter".equals(member.get("role")));
    }

    /** Returns the objects in a field that holds an array. */
    public static Stream<Map<?, ?>> objects(Map<?, ?> object, String field) {
        return ((List<?>) Objects.requireNonNull(object.get(field))).stream().map(element -> (Map<?, ?>) element);
    }

    @Override
    public String toString() {
        String text = body.toUtf8().strip();
        return switch (status) {
            case NOT_SENT -> "no connection (" + text + ")";
            case NONE -> "no response (" + text + ")";
            default -> (status + " " + (text.startsWith("{\"error\"") ? json().get("message") : text)).strip();
        };
    }
}
