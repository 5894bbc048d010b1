package dev.ariadne.sim.workload.http;

import static com.google.common.base.Verify.verify;

import com.google.common.escape.Escaper;
import com.google.common.net.PercentEscaper;
import java.net.URI;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Encodes and resolves the URLs of requests and redirects, as RFC 3986 defines them. */
final class Urls {
    private static final int PORT_MAX = 65_535;

    /** Splits a reference into its origin, its path with its query, a number sign and its fragment. Each part may be empty. */
    private static final Pattern PARTS = Pattern.compile("(?s)((?:\\w+:)?//[^/?#]*|)([^#]*)(#?)(.*)");

    private static final Pattern LONE_PERCENT = Pattern.compile("%(?!\\p{XDigit}{2})");
    private static final Escaper ILLEGAL = new PercentEscaper("-._~!$&'()*+,;=:@/?%", /* plusForSpace= */ false);

    private Urls() {}

    /**
     * Encodes the characters that a path, a query or a fragment must not contain. Existing escapes stay as they are.
     *
     * @throws IllegalArgumentException if the text contains half of a surrogate pair
     */
    static String encode(String reference) {
        Matcher parts = PARTS.matcher(encodeLonePercents(reference));
        verify(parts.matches());
        return parts.group(1) + ILLEGAL.escape(parts.group(2)) + parts.group(3) + ILLEGAL.escape(parts.group(4));
    }

    static String encodeLonePercents(String text) {
        return LONE_PERCENT.matcher(text).replaceAll("%25");
    }

    /** {@code URI.resolve} follows the predecessor of RFC 3986, which differs for an empty path and for surplus "..". */
    static URI resolve(URI base, String location) {
        String reference = encode(location);
        if (reference.isEmpty() || reference.startsWith("?")) {
            return URI.create(base.toString().replaceFirst(reference.isEmpty() ? "#.*" : "[?#].*", "") + reference);
        }
        return URI.create(base.resolve(reference).toString().replaceFirst("^(\\w+://[^/]*)(/\\.\\.?(?=/))+", "$1"));
    }

    /** Returns nothing if the parser rejects its text, or if an HTTP client cannot request the result. */
    static Optional<URI> requestable(Supplier<URI> parser) {
        try {
            return Optional.of(parser.get())
                    .filter(uri -> uri.toString().matches("(?i)https?://.*"))
                    .filter(uri -> uri.getHost() != null && uri.getPort() <= PORT_MAX);
        } catch (IllegalArgumentException e) {
            return Optional.empty();
        }
    }
}
