package dev.ariadne.sim.workload.http;

import com.google.common.base.Ascii;
import java.math.BigInteger;
import java.net.URI;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.apache.hc.client5.http.cookie.Cookie;
import org.apache.hc.client5.http.cookie.CookieIdentityComparator;
import org.apache.hc.client5.http.cookie.CookieOrigin;
import org.apache.hc.client5.http.cookie.CookieSpec;
import org.apache.hc.client5.http.cookie.MalformedCookieException;
import org.apache.hc.client5.http.impl.cookie.BasicClientCookie;
import org.apache.hc.client5.http.impl.cookie.BasicDomainHandler;
import org.apache.hc.client5.http.impl.cookie.BasicPathHandler;
import org.apache.hc.client5.http.impl.cookie.BasicSecureHandler;
import org.apache.hc.client5.http.impl.cookie.LaxExpiresHandler;
import org.apache.hc.client5.http.impl.cookie.RFC6265CookieSpec;
import org.apache.hc.core5.http.message.BasicHeader;

/**
 * Keeps the cookies of one session by RFC 6265, and returns them as pairs of the form {@code name=value}. Apache HttpClient parses and matches them. The
 * hooks must be disabled, so the caller passes the simulated time.
 */
final class CookieJar {
    /** In the order of their creation. */
    private final List<Stored> scoped = new ArrayList<>();

    /** The latest cookie for each name, regardless of its scope and its age. */
    private final Map<String, Stored> latest = new LinkedHashMap<>();

    /** @param pair is the text that the server has sent, because the library would change its quotes */
    private record Stored(String pair, Cookie cookie) {}

    /** Lacks the handler of {@code Max-Age}, which would read the real clock. */
    private static final class Spec extends RFC6265CookieSpec {
        static final CookieSpec INSTANCE = new Spec();

        Spec() {
            super(
                    BasicPathHandler.INSTANCE,
                    BasicDomainHandler.INSTANCE,
                    BasicSecureHandler.INSTANCE,
                    LaxExpiresHandler.INSTANCE);
        }
    }

    void put(URI uri, String header, Instant now) {
        parse(uri, header, now).ifPresent(stored -> add(uri, stored, now));
    }

    private static Optional<Stored> parse(URI uri, String header, Instant now) {
        List<String> parts = Stream.of(header.split(";", -1)).map(String::strip).toList();
        String pair = parts.get(0).replaceFirst("\\s*=\\s*", "=");
        if (pair.indexOf('=') <= 0) {
            return Optional.empty();
        }
        // The library rejects a whole cookie for an invalid attribute, whereas the RFC ignores only that attribute.
        StringBuilder valid = new StringBuilder(nameOf(pair) + "=");
        Optional<Instant> endOfAge = Optional.empty();
        for (String attribute : parts.subList(1, parts.size())) {
            if (attribute.matches("(?i)max-age\\s*=\\s*-?\\d+")) {
                BigInteger seconds = new BigInteger(attribute.replaceFirst(".*=\\s*", ""));
                endOfAge = Optional.of(now.plusSeconds(seconds.max(BigInteger.ZERO)
                        .min(BigInteger.valueOf(Integer.MAX_VALUE))
                        .longValue()));
            } else if (!attribute.matches("(?i)max-age\\b.*|path\\s*(=(?!\\s*/).*)?")
                    && cookieOf(uri, "a=;" + attribute).isPresent()) {
                valid.append(';').append(attribute);
            }
        }
        Optional<BasicClientCookie> cookie = cookieOf(uri, valid.toString());
        endOfAge.ifPresent(end -> cookie.ifPresent(each -> each.setExpiryDate(end)));
        return cookie.map(each -> new Stored(pair, each));
    }

    private static Optional<BasicClientCookie> cookieOf(URI uri, String header) {
        try {
            return Spec.INSTANCE.parse(new BasicHeader("Set-Cookie", header), originOf(uri)).stream()
                    .map(BasicClientCookie.class::cast)
                    .findFirst();
        } catch (MalformedCookieException e) {
            return Optional.empty();
        }
    }

    private void add(URI uri, Stored stored, Instant now) {
        latest.put(stored.cookie.getName(), stored);
        if (isOfDomain(stored.cookie, uri)) {
            // A new value keeps the position of the old one.
            Predicate<Stored> isSame = old -> CookieIdentityComparator.INSTANCE.compare(old.cookie, stored.cookie) == 0;
            scoped.replaceAll(old -> isSame.test(old) ? stored : old);
            if (scoped.stream().noneMatch(isSame)) {
                scoped.add(stored);
            }
        }
        if (stored.cookie.isExpired(now)) {
            latest.remove(stored.cookie.getName());
        }
    }

    private static boolean isOfDomain(Cookie cookie, URI uri) {
        return BasicDomainHandler.INSTANCE.match(cookie, originOf(uri));
    }

    private static CookieOrigin originOf(URI uri) {
        return new CookieOrigin(uri.getHost(), 0, uri.getRawPath(), Ascii.equalsIgnoreCase("https", uri.getScheme()));
    }

    List<String> get(URI uri, CookieMode mode, Instant now) {
        scoped.removeIf(each -> each.cookie.isExpired(now));
        return switch (mode) {
            case ALL -> all();
            case SCOPED ->
                scoped.stream()
                        .filter(each -> Spec.INSTANCE.match(each.cookie, originOf(uri)))
                        .sorted(Comparator.comparingInt(
                                each -> -each.cookie.getPath().length()))
                        .map(Stored::pair)
                        .toList();
            case NONE -> List.of();
        };
    }

    List<String> all() {
        return latest.values().stream().map(Stored::pair).toList();
    }

    /** Removes the cookies that have the names of the given pairs. */
    void remove(List<String> pairs) {
        List<String> names = pairs.stream().map(CookieJar::nameOf).toList();
        latest.keySet().removeAll(names);
        scoped.removeIf(each -> names.contains(each.cookie.getName()));
    }

    /** Returns the preferred pairs, and those of the other pairs that have different names. */
    static List<String> merge(List<String> preferred, List<String> others) {
        List<String> names = preferred.stream().map(CookieJar::nameOf).toList();
        return Stream.concat(preferred.stream(), others.stream().filter(pair -> !names.contains(nameOf(pair))))
                .toList();
    }

    private static String nameOf(String pair) {
        return pair.replaceFirst("=.*", "").strip();
    }
}
