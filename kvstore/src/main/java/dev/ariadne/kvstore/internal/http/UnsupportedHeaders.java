package dev.ariadne.kvstore.internal.http;

import io.netty.handler.codec.http.HttpHeaders;
import io.netty.handler.codec.http.HttpMethod;
import io.netty.handler.codec.http.HttpRequest;
import io.netty.util.AsciiString;
import java.util.List;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Rejects the headers that change the meaning of a request's body, because the store would otherwise save a wrong value. RFC 9110 lets it ignore
 * unknown headers (§5.1), and conditions on dates, which keys do not have (§13.1.4).
 */
final class UnsupportedHeaders {
    /**
     * @param harmless the only value that is accepted
     * @param methods selects the methods for which the header has a meaning
     */
    private record Rule(
            AsciiString name, @Nullable String harmless, Predicate<HttpMethod> methods, int status, String remedy) {}

    private static final List<Rule> RULES = List.of(
            new Rule(AsciiString.cached("Transfer-Encoding"), "chunked", any -> true, 501, "use only chunked"),
            new Rule(
                    AsciiString.cached("Content-Encoding"),
                    "identity",
                    List.of(HttpMethod.PUT, HttpMethod.POST)::contains,
                    415,
                    "send the body without this header"),
            new Rule(AsciiString.cached("Content-Range"), null, HttpMethod.PUT::equals, 400, "send the whole value"));

    private UnsupportedHeaders() {}

    /** Returns the error response, or null if the request has no such header. */
    static @Nullable ApiResponse objection(HttpRequest request) {
        HttpHeaders headers = request.headers();
        for (int i = 0; i < RULES.size(); i++) { // runs for every request, so it allocates no iterator
            Rule rule = RULES.get(i);
            if (!headers.contains(rule.name()) || !rule.methods().test(request.method())) {
                continue;
            }
            String value = String.join(", ", headers.getAll(rule.name()));
            if (!value.equalsIgnoreCase(rule.harmless())) {
                return ApiResponse.line(
                        rule.status(), "unsupported header '" + rule.name() + ": " + value + "'; " + rule.remedy());
            }
        }
        return null;
    }
}
