package dev.ariadne.sim.workload.http;

import java.net.URI;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * Keeps the cookies of one session by RFC 6265, and returns them as pairs of the form {@code name=value}. The hooks must be disabled, so the caller passes
 * the simulated time.
 */
final class CookieJar {
    /** In the order of their creation. */
    private final List<Cookie> scoped = new ArrayList<>();

    /** The latest cookie for each name, regardless of its scope and its age. */
    private final Map<String, Cookie> latest = new LinkedHashMap<>();

    void put(URI uri, String header, Instant now) {
        Cookie.parse(header, uri, now).ifPresent(cookie -> add(uri, cookie, now));
    }

    private void add(URI uri, Cookie cookie, Instant now) {
        scoped.removeIf(each -> each.isExpired(now));
        if (cookie.matchesDomain(uri)) {
            // A new value keeps the position of the old one.
            scoped.replaceAll(old -> cookie.replaces(old) ? cookie : old);
            if (scoped.stream().noneMatch(cookie::replaces)) {
                scoped.add(cookie);
            }
        }
        if (cookie.isExpired(now)) {
            latest.remove(cookie.name());
        } else {
            latest.put(cookie.name(), cookie);
        }
    }

    List<String> get(URI uri, CookieMode mode, Instant now) {
        scoped.removeIf(each -> each.isExpired(now));
        return switch (mode) {
            case ALL -> all();
            case SCOPED ->
                scoped.stream()
                        .filter(each -> each.matches(uri))
                        .sorted(Comparator.comparingInt(each -> -each.path().length()))
                        .map(Cookie::pair)
                        .toList();
            case NONE -> List.of();
        };
    }

    List<String> all() {
        return latest.values().stream().map(Cookie::pair).toList();
    }

    /** Removes the cookies that have the names of the given pairs. */
    void remove(List<String> pairs) {
        List<String> names = pairs.stream().map(CookieJar::nameOf).toList();
        latest.keySet().removeAll(names);
        scoped.removeIf(each -> names.contains(each.name()));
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
