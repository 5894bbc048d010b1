package dev.ariadne.sim.workload.http;

import com.google.common.base.Ascii;
import com.google.common.base.CharMatcher;
import com.google.common.base.Splitter;
import com.google.common.base.Strings;
import java.math.BigInteger;
import java.net.URI;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/**
 * A cookie with its scope, by RFC 6265. The comments name its sections. The optional list of public suffixes is omitted.
 *
 * @param isHostOnly whether the subdomains are outside the scope
 */
record Cookie(
        String name, String value, String domain, boolean isHostOnly, String path, boolean isSecure, Instant expiry) {
    private static final Splitter AT_EQUALS = Splitter.on('=').limit(2).trimResults(CharMatcher.anyOf(" \t"));

    /** Parses a {@code Set-Cookie} header of a response (5.2 and 5.3). An invalid attribute is ignored, and the last of repeated attributes counts. */
    static Optional<Cookie> parse(String header, URI request, Instant now) {
        List<String> parts = Splitter.on(';').splitToList(header);
        List<String> pair = AT_EQUALS.splitToList(parts.get(0));
        if (pair.size() < 2 || pair.get(0).isEmpty()) {
            return Optional.empty();
        }
        String domain = "";
        String path = "";
        boolean isSecure = false;
        Instant expires = Instant.MAX;
        Instant endOfAge = null;
        for (String part : parts.subList(1, parts.size())) {
            List<String> attribute = AT_EQUALS.splitToList(part);
            String value = attribute.size() < 2 ? "" : attribute.get(1);
            switch (Ascii.toLowerCase(attribute.get(0))) {
                case "expires" -> expires = CookieDate.parse(value).orElse(expires);
                case "max-age" -> endOfAge = value.matches("-?\\d+") ? endOfAge(new BigInteger(value), now) : endOfAge;
                case "domain" -> domain = value.isEmpty() ? domain : Ascii.toLowerCase(value.replaceFirst("^\\.", ""));
                case "path" -> path = value;
                case "secure" -> isSecure = true;
                default -> {}
            }
        }
        return Optional.of(new Cookie(
                pair.get(0),
                pair.get(1),
                domain.isEmpty() ? hostOf(request) : domain,
                domain.isEmpty(),
                path.startsWith("/") ? path : defaultPath(request),
                isSecure,
                endOfAge == null ? expires : endOfAge));
    }

    private static Instant endOfAge(BigInteger seconds, Instant now) {
        return seconds.signum() <= 0
                ? Instant.MIN
                : now.plusSeconds(
                        seconds.min(BigInteger.valueOf(Integer.MAX_VALUE)).longValue());
    }

    /** {@link URI#getHost} returns null for a name with an underscore (5.1.2). */
    private static String hostOf(URI uri) {
        return Ascii.toLowerCase(Strings.nullToEmpty(uri.getRawAuthority()).replaceAll("^.*@|:\\d*$", ""));
    }

    private static String pathOf(URI uri) {
        return Strings.isNullOrEmpty(uri.getRawPath()) ? "/" : uri.getRawPath();
    }

    /** Returns the folder of the request (5.1.4). */
    private static String defaultPath(URI request) {
        String path = pathOf(request);
        return path.substring(0, Math.max(1, path.lastIndexOf('/')));
    }

    String pair() {
        return name + "=" + value;
    }

    boolean isExpired(Instant now) {
        return !expiry.isAfter(now);
    }

    boolean replaces(Cookie old) {
        return name.equals(old.name) && domain.equals(old.domain) && path.equals(old.path);
    }

    /** An IP address has no subdomains (5.1.3). */
    boolean matchesDomain(URI uri) {
        String host = hostOf(uri);
        return host.equals(domain) || (!isHostOnly && host.endsWith("." + domain) && !host.matches("[\\d.]+|\\[.*"));
    }

    /** Returns whether a request is in the scope of this cookie (5.1.4 and 5.4). */
    boolean matches(URI request) {
        String requested = pathOf(request);
        return matchesDomain(request)
                && (requested.equals(path) || requested.startsWith(path.endsWith("/") ? path : path + "/"))
                && (!isSecure || Ascii.equalsIgnoreCase("https", request.getScheme()));
    }
}
