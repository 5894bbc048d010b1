package dev.ariadne.kvstore.internal.http;

import io.netty.handler.codec.http.HttpHeaders;
import io.netty.handler.codec.http.HttpMethod;
import io.netty.handler.codec.http.HttpRequest;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Rejects the headers that change the meaning of a request, but that the store does not implement. A server may decline
 * {@code Range}, {@code If-Modified-Since} and the {@code Accept} headers, because its response shows that it did.
 */
final class UnsupportedHeaders {
    /**
     * @param harmless the only value that is accepted
     * @param isForUpdates whether the header has no meaning in a GET or HEAD request
     */
    private record Rule(String name, @Nullable String harmless, boolean isForUpdates, int status, String remedy) {}

    private static final String OWN_METHOD = "send the request with its real method";
    private static final List<Rule> RULES = List.of(
            new Rule("Transfer-Encoding", "chunked", false, 501, "use only chunked"),
            new Rule("Content-Encoding", "identity", true, 415, "send the body without this header"),
            new Rule("Content-Range", null, true, 400, "send the whole value"),
            new Rule("If-Unmodified-Since", null, false, 400, "keys have no dates, so use If-Match with the ETag"),
            new Rule("If", null, false, 400, "use If-Match or If-None-Match"),
            new Rule("Idempotency-Key", null, true, 400, "use a session to make retries safe"),
            new Rule("X-HTTP-Method-Override", null, false, 400, OWN_METHOD),
            new Rule("X-HTTP-Method", null, false, 400, OWN_METHOD),
            new Rule("X-Method-Override", null, false, 400, OWN_METHOD));

    private UnsupportedHeaders() {}

    /** Returns the error response, or null if the request has no such header. */
    static @Nullable ApiResponse objection(HttpRequest request) {
        HttpHeaders headers = request.headers();
        boolean isRead =
                request.method().equals(HttpMethod.GET) || request.method().equals(HttpMethod.HEAD);
        for (Rule rule : RULES) {
            if (!headers.contains(rule.name()) || (isRead && rule.isForUpdates())) {
                continue;
            }
            String value = String.join(", ", headers.getAll(rule.name()));
            // RFC 9110, §13.1.4: If-Match replaces If-Unmodified-Since.
            boolean isReplaced = rule.name().equals("If-Unmodified-Since") && headers.contains("If-Match");
            if (!isReplaced && !value.equalsIgnoreCase(rule.harmless())) {
                return ApiResponse.line(
                        rule.status(), "unsupported header '" + rule.name() + ": " + value + "'; " + rule.remedy());
            }
        }
        return null;
    }
}
