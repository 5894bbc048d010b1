package dev.ariadne.sim.workload.http;

import com.google.common.base.Ascii;
import dev.ariadne.sim.thread.SimThread;
import java.io.IOException;
import java.net.CookieManager;
import java.net.HttpCookie;
import java.net.URI;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** The cookies of one session, as pairs of the form {@code name=value}. The JDK's cookie classes run with the hooks enabled, because they read the clock. */
final class CookieJar {
    private final CookieManager scoped = new CookieManager(null, CookieJar::accept);

    /** The latest pair for each name, regardless of its scope. */
    private final Map<String, String> latest = new LinkedHashMap<>();

    void put(URI uri, String header) throws IOException {
        List<HttpCookie> parsed;
        try {
            parsed = HttpCookie.parse(header);
        } catch (IllegalArgumentException e) {
            return; // a browser ignores a malformed cookie too
        }
        for (HttpCookie cookie : parsed) {
            boolean hasExpired = cookie.hasExpired();
            SimThread.simulate(() -> hasExpired
                    ? latest.remove(cookie.getName())
                    : latest.put(cookie.getName(), header.replaceFirst(";.*", "")));
        }
        // The JDK strips one pair of quotes, but the server must get its value back unchanged.
        scoped.put(uri, Map.of("Set-Cookie", List.of(header.replaceFirst("^([^=;]*)=(\"[^;]*\")", "$1='$2'"))));
    }

    List<String> get(URI uri, CookieMode mode) throws IOException {
        return switch (mode) {
            case ALL -> all();
            case SCOPED ->
                scoped.get(URI.create(Redirects.originOf(uri) + uri.getRawPath() + "/"), Map.of())
                        .getOrDefault("Cookie", List.of());
            case NONE -> List.of();
        };
    }

    List<String> all() {
        return SimThread.simulate(() -> List.copyOf(latest.values()));
    }

    /** Removes the cookies that have the names of the given pairs. */
    void remove(List<String> pairs) {
        List<String> names = pairs.stream().map(CookieJar::nameOf).toList();
        SimThread.simulate(() -> latest.keySet().removeAll(names));
        for (HttpCookie cookie : List.copyOf(scoped.getCookieStore().getCookies())) {
            if (names.contains(cookie.getName())) {
                cookie.setMaxAge(0);
            }
        }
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

    /** Adapts a cookie to RFC 6265. The JDK would otherwise send attributes such as $Path, and would match the path /ui with /uix. */
    private static boolean accept(URI uri, HttpCookie cookie) {
        cookie.setVersion(0);
        cookie.setPath(cookie.getPath().replaceFirst("/?$", "/"));
        String host = "." + Ascii.toLowerCase(uri.getHost());
        String domain = Ascii.toLowerCase(cookie.getDomain()).replaceFirst("^\\.?", ".");
        return host.endsWith(domain) || domain.equals(host + ".local");
    }
}
