package dev.ariadne.kvstore.internal.http;

import com.google.common.base.Ascii;
import com.google.common.net.HostAndPort;
import com.google.common.net.InetAddresses;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Rejects the requests that a web page can make a browser send. A page can send a write to any address, but the browser
 * then adds an {@code Origin} header. A page can also read responses if it makes its own host name resolve to loopback
 * (DNS rebinding), but the browser then sends that name in {@code Host}. Thread-safe.
 */
public final class BrowserGuard {
    /** Checks only the origin, for a server whose names are unknown or are verified by TLS. */
    public static final BrowserGuard ANY_HOST = new BrowserGuard(null);

    /** The name at which the server listens, or null if every host is accepted. */
    private final @Nullable String ownName;

    private BrowserGuard(@Nullable String ownName) {
        this.ownName = ownName;
    }

    /** Returns a guard that accepts the given name, and the names and addresses of loopback. */
    public static BrowserGuard onLoopback(String ownName) {
        return new BrowserGuard(ownName);
    }

    /** Returns the error response if one of the origins is not the server's own, and otherwise null. */
    static @Nullable ApiResponse objectionToOrigins(List<String> origins, @Nullable String host, boolean isTls) {
        for (String origin : origins) {
            if (host == null || !origin.equalsIgnoreCase((isTls ? "https://" : "http://") + host)) {
                return ApiResponse.line(
                        403,
                        "requests from web pages are rejected, and this one has the origin '" + origin
                                + "'; send it without an Origin header");
            }
        }
        return null;
    }

    /** Returns the error response if the value of a {@code Host} header does not name this server, and otherwise null. */
    @Nullable
    ApiResponse objectionToHost(String host) {
        return ownName == null || isOurs(host, ownName)
                ? null
                : ApiResponse.line(
                        403,
                        "the host '" + host + "' is not a name of this node; use " + ownName
                                + ", send a token, or start the node with --insecure");
    }

    private static boolean isOurs(String host, String ownName) {
        HostAndPort parsed;
        try {
            parsed = HostAndPort.fromString(host);
        } catch (IllegalArgumentException malformed) {
            return false;
        }
        String name = Ascii.toLowerCase(parsed.getHost());
        if (InetAddresses.isInetAddress(name)) {
            return InetAddresses.forString(name).isLoopbackAddress();
        }
        // Minimal clients send a placeholder such as "x". A page on the Internet always has a dot in its host name.
        boolean isPlaceholder = !parsed.hasPort() && !name.contains(".");
        return isPlaceholder
                || name.equals("localhost")
                || name.endsWith(".localhost")
                || name.equalsIgnoreCase(ownName);
    }
}
